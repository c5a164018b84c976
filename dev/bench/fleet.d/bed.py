"""Runs belt inside dev/clouds --simulate, and measures what it costs the operator."""
import collections
import dataclasses
import json
import os
import pathlib
import subprocess
import time

SERVICES = "198.51.100.1"

# TLS and SSH hide requests, so they are counted as the TCP segments that end a write. A repeated SYN is not a new connection.
COUNTERS = f"""
table ip usage {{
    set broken {{ type ipv4_addr; }}
    set contacted {{ type ipv4_addr; flags dynamic; }}
    counter connections {{}}
    counter requests {{}}
    chain leaving {{
        type filter hook output priority filter;
        oifname != "wlan0" accept
        tcp flags & psh == psh counter name requests
        ip daddr != {SERVICES} ip daddr != @broken tcp flags == syn ct status & confirmed == 0 counter name connections \
            add @contacted {{ ip daddr }}
    }}
}}
"""


@dataclasses.dataclass
class Measurement:
    code: int
    seconds: float
    cpu_seconds: float
    resident_mb: int
    sent: int
    received: int
    connections: int  # to healthy machines
    machines: int  # that received these connections
    requests: int
    cloud_calls: int
    ssh_commands: int

    HEADER = "exit  seconds    CPU     MB  sent MB  received  connections  machines  requests  cloud calls  SSH commands"

    def __str__(self) -> str:
        return (f"{self.code:4} {self.seconds:8.1f} {self.cpu_seconds:6.1f} {self.resident_mb:6} {self.sent / 1e6:8.2f}"
                f" {self.received / 1e6:9.2f} {self.connections:12} {self.machines:9} {self.requests:9} {self.cloud_calls:12}"
                f" {self.ssh_commands:13}")


def run(*command: str, text: str = "") -> str:
    return subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True).stdout


def start_counting() -> None:
    run("nft", "-f", "-", text=COUNTERS)


def favor_managers() -> None:
    """The real machines share one control group. By default, it gets no more CPU time than a single thread of the simulator."""
    unified = pathlib.Path("/sys/fs/cgroup/cgroup.controllers").exists()
    setting = pathlib.Path("/sys/fs/cgroup", "belt-local/cpu.weight" if unified else "cpu/belt-local/cpu.shares")
    (setting.parent / "keep").mkdir(parents=True, exist_ok=True)  # belt removes the group when it is empty
    setting.write_text("800" if unified else "8192")


def cloud() -> dict:
    return json.loads(run("ip", "netns", "exec", "internet", "curl", "-sSf", f"http://{SERVICES}/digitalocean"))


def farm(path: str = "") -> dict:
    return json.loads(run("ip", "netns", "exec", "farm", "curl", "-sf", "--retry", "60", "--retry-delay", "1", "--retry-connrefused", f"http://127.0.0.1/{path}"))


def break_workers(dead: list[str], hanging: list[str]) -> None:
    addresses = run("belt", "ip", *dead, *hanging).split()
    run("nft", f"add element ip usage broken {{ {', '.join(addresses)} }}")
    for name in dead + hanging:
        farm(f"{'kill' if name in dead else 'hang'}/{name}")


def node_states() -> collections.Counter:
    return collections.Counter(run("belt", "node", "ls", "--format", "{{.Status}}").split())


def measure(line: str, log: pathlib.Path) -> Measurement:
    run("nft", "flush set ip usage contacted")
    before, start = _counters(), time.monotonic()
    with log.open("w") as output:
        process = subprocess.Popen(["belt", "--yes", *line.split()], stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        _, status, usage = os.wait4(process.pid, 0)
    seconds = time.monotonic() - start
    return Measurement(os.waitstatus_to_exitcode(status), seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1024,
                       **{name: value - before[name] for name, value in _counters().items()})


def _counters() -> dict[str, int]:
    link = pathlib.Path("/sys/class/net/wlan0/statistics")
    listed = json.loads(run("nft", "-j", "list", "table", "ip", "usage"))["nftables"]
    return {"sent": int((link / "tx_bytes").read_text()), "received": int((link / "rx_bytes").read_text()),
            "cloud_calls": cloud()["calls"], "ssh_commands": farm()["commands"],
            "machines": sum(len(each["set"].get("elem", [])) for each in listed if each.get("set", {}).get("name") == "contacted"),
            **{each["counter"]["name"]: each["counter"]["packets"] for each in listed if "counter" in each}}
