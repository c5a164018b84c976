"""The life of one cluster. Runs inside dev/clouds --simulate, in the cluster's directory: life.py WORKERS|quick"""
import dataclasses
import json
import math
import os
import pathlib
import re
import sys
import time
from collections.abc import Callable

import bed
import bundles
import catalog

PARTLY_FAILED = 9
NEXT_VERSION, BROKEN_VERSION, SMALL_VERSION = "9.0.0", "9.0.1", "9.0.2"
UP = "up --accept-risk cost,data-loss"

CLUSTER = """cluster: site
provider: digitalocean
machines:
  - {{name: "manager[1:{managers}]", role: manager, availability: drain, size: s-4vcpu-8gb}}
  - {{name: "sim[1:{workers}]", size: s-1vcpu-1gb}}
"""
STACK = """services:
  web:
    image: nginx:1
    environment: {{RELEASE: "{release}"}}
    deploy:
      mode: global
      update_config: {{parallelism: {parallelism}, monitor: 1s}}
"""


def log_of(step: str) -> pathlib.Path:
    return pathlib.Path(re.sub(r"\W+", "-", step) + ".log")


class Life:
    def __init__(self, managers: int, workers: int) -> None:
        self.managers, self.workers = managers, workers
        self.broken: list[int] = []
        self.release = 0
        self.results: dict[str, bed.Measurement] = {}
        self.failures: list[str] = []

    def step(self, line: str, *codes: int, name: str = "") -> bed.Measurement:
        """A failure is recorded, so that one run finds all of them."""
        name = name or line
        log = log_of(name)
        result = self.results[name] = bed.measure(line, log)
        print(result, name, flush=True)
        if result.code not in codes:
            self.require(False, f"'{name}' exited with {result.code}")
            print(log.read_text(errors="replace")[-1500:], flush=True)
        self.save()
        return result

    def require(self, condition: bool, failure: str) -> None:
        if not condition:
            self.failures.append(failure)
            print("FAILED:", failure, flush=True)

    def require_output(self, step: str, pattern: str, count: int = 1) -> None:
        found = len(re.findall(pattern, log_of(step).read_text(errors="replace")))
        self.require(found == count, f"'{step}' printed /{pattern}/ {found} times instead of {count}")

    def keep_median(self, name: str, step: Callable[[], bed.Measurement]) -> None:
        self.results[name] = sorted((step() for _ in range(3)), key=lambda each: each.seconds)[1]

    def save(self) -> None:
        results = {name: dataclasses.asdict(each) for name, each in self.results.items()}
        pathlib.Path("results.json").write_text(json.dumps({"results": results, "failures": self.failures}))

    def healthy(self) -> int:
        return self.workers - sum(number <= self.workers for number in self.broken)

    def up(self, name: str) -> bed.Measurement:
        text = CLUSTER.format(managers=self.managers, workers=self.workers)
        pathlib.Path("belt.yaml").write_text(text + ("stack: compose.yaml\n" if self.release else ""))
        return self.step(UP, 0 if self.healthy() == self.workers else PARTLY_FAILED, name=name)

    def require_ready(self, after: str) -> None:
        states = bed.node_states()
        self.require(states["Ready"] == self.managers + self.healthy() and states.total() == self.managers + self.workers,
                     f"the nodes after {after} are {dict(states)}")

    def change_stack(self) -> None:
        self.release += 1
        pathlib.Path("compose.yaml").write_text(STACK.format(release=self.release, parallelism=math.ceil(self.workers / 10)))

    def deploy(self, name: str) -> bed.Measurement:
        self.change_stack()
        result = self.up(name)
        replicas = bed.run("belt", "service", "ls", "--format", "{{.Replicas}}").strip()
        self.require(replicas == f"{self.healthy()}/{self.healthy()}", f"the service has {replicas} tasks after the {name}")
        service = json.loads(bed.run("belt", "service", "inspect", "site_web"))[0]
        self.require(service["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"] == [f"RELEASE={self.release}"]
                     and (self.release == 1 or service["UpdateStatus"]["State"] == "completed"), f"the {name} has not completed")
        return result

    def create(self) -> None:
        bed.start_counting()
        bed.favor_managers()
        bed.run("registry", "hub", "push", "nginx:1")
        print(bed.Measurement.HEADER)
        self.up("up from nothing")
        self.require_ready("up")

    def break_workers(self) -> None:
        dead, hanging = range(10, self.workers, 100), range(15, self.workers, 100)
        self.broken = [*dead, *hanging]
        bed.break_workers([f"sim{each}" for each in dead], [f"sim{each}" for each in hanging])

    def await_detection(self) -> None:
        deadline = time.monotonic() + 180
        while bed.node_states()["Down"] < len(self.broken) and time.monotonic() < deadline:
            time.sleep(2)
        self.require_ready("the failures")

    def everyday_commands(self) -> dict[str, bed.Measurement]:
        results = {"deployment": self.deploy("deployment"), "unchanged up": self.up("unchanged up"), "doctor": self.step("doctor", 1)}
        self.require_output("doctor", f"between {self.managers + self.healthy()} nodes")
        findings = set(re.findall(r"\[doctor\.([\w-]+)]", log_of("doctor").read_text()))
        self.require(findings == {"node-silent"}, f"doctor found {findings}")
        return results

    def read_logs(self) -> None:
        result = self.step("service logs --tail 1 site_web", 1, name="service logs")
        text = log_of("service logs").read_text()
        self.require(len(set(re.findall(r"@(sim\d+) ", text))) == self.healthy(), "the log lacks healthy workers")
        self.require_output("service logs", "nodes are not available: sim")
        self.require(0 < result.requests < self.workers, f"reading the log of {self.workers} workers took {result.requests} requests")

    def other_commands(self) -> None:
        os.environ.update(BELT_BACKUP_PASSPHRASE="env:PASSPHRASE", PASSPHRASE="fleet benchmark")
        self.read_logs()
        self.change_stack()
        self.step("stack deploy -c compose.yaml site", 0, name="stack deploy")
        for line, codes in catalog.measured():
            self.step(line, *codes)
        for step in ("cert status", "cert verify -p 64"):
            self.require_output(step, r"sim\d+\tserver\t.*\tgood", self.healthy())
        self.require(self.results["ssh -p 64 sim* true"].ssh_commands == self.healthy(), "ssh did not reach each healthy worker once")

    def tune(self) -> None:
        result = self.step("tune --nodes 10000", PARTLY_FAILED, name="tune")
        self.require_output("tune", f"belt: {len(self.broken)} of ")
        self.require(bool(re.search(r"sim\S+\s+\S+gc_thresh3\s+\d+\s+2097152\s", log_of("tune").read_text())), "tune did not raise the limits")
        self.require(result.ssh_commands == 0 and result.machines <= self.managers + 4, f"tune contacted {result.machines} machines")

    def rotate_keys(self) -> None:
        ca = pathlib.Path(".belt/site/certs/ca.pem")
        before = ca.read_text()
        self.step("cluster rotate-keys -p 64", PARTLY_FAILED, name="rotate-keys")
        self.require_output("rotate-keys", f"rotated, except on {len(self.broken)} machines")
        self.require(ca.read_text() != before, "the operator CA is unchanged")
        self.step("cert verify sim1", 0)
        self.step("ssh sim1 true", 0)
        self.require_ready("the rotation")

    def upgrade(self) -> None:
        self.step(f"manager upgrade --version {NEXT_VERSION}", 0, name="manager upgrade")
        self.require_ready("the managers' upgrade")
        self.upgrade_workers("upgrade", NEXT_VERSION)
        self.require_output("upgrade", r"manager\d +is up to date", self.managers)

    def upgrade_workers(self, command: str, version: str) -> None:
        result = self.step(f"{command} -p 64 --version {version}", PARTLY_FAILED, name="upgrade")
        self.require(result.ssh_commands == 0 and result.machines <= self.managers + 4, f"the upgrade contacted {result.machines} machines")
        versions = bed.farm()["versions"]
        self.require(versions == {version: self.healthy()}, f"the workers run {versions} after the upgrade")
        self.require_ready("the upgrade")

    def upgrade_to_broken_daemon(self) -> None:
        bundles.create_small(BROKEN_VERSION, starts=False)
        before = bed.farm()["versions"]
        self.step(f"node upgrade -p 64 --version {BROKEN_VERSION}", PARTLY_FAILED, name="upgrade to a broken daemon")
        after = bed.farm()
        print(f"{after['failedStarts']} of {self.workers} workers received the broken daemon")
        self.require(1 <= after["failedStarts"] <= max(1, self.workers // 100), "the broken daemon reached no worker, or more than 1%")
        self.require(after["versions"] == before, f"the workers run {after['versions']} after the failed upgrade")
        self.require_ready("the failed upgrade")

    def halve(self) -> None:
        self.workers //= 2
        self.up("halving")
        self.require_ready("halving")
        self.require(bed.cloud()["droplets"] == self.managers + self.workers, "halving left machines")

    def remove(self) -> None:
        self.step("down --accept-risk data-loss", 0, name="down")
        self.require(bed.cloud()["droplets"] == 0, "down left machines")


def whole(life: Life) -> None:
    bed.run("sh", str(catalog.HERE / "slow-link.sh"))
    life.create()
    life.deploy("first deployment")
    life.deploy("deployment without broken nodes")
    life.break_workers()
    life.await_detection()
    life.everyday_commands()
    life.keep_median("unchanged up", lambda: life.up("unchanged up"))
    life.keep_median("node ls", lambda: life.step("node ls", 0))
    life.other_commands()
    life.tune()
    life.upgrade()
    life.upgrade_to_broken_daemon()
    life.rotate_keys()
    life.halve()
    life.remove()


def quick(life: Life) -> None:
    """Compares counts before and after halving. Both sizes exceed the sample of workers that doctor contacts."""
    life.create()
    life.deploy("first deployment")
    life.break_workers()
    large = life.everyday_commands()  # starts before the managers have noticed the failures
    life.read_logs()
    life.tune()
    life.upgrade_to_broken_daemon()
    bundles.create_small(SMALL_VERSION, starts=True)
    life.upgrade_workers("node upgrade --canary 16", SMALL_VERSION)
    life.halve()
    for name, after in life.everyday_commands().items():
        before = large[name]
        # A worker that responds late to the leader is contacted directly.
        life.require(0 < before.machines <= after.machines + 4,
                     f"'{name}' contacts {before.machines} machines, but {after.machines} with half the workers")
        # If a probe is lost, doctor repeats it and traces the firewall at the same time, over one more connection to each machine.
        tracing = before.machines if name == "doctor" else 0
        life.require(0 < before.connections <= after.connections + tracing + 8,
                     f"'{name}' needs {before.connections} connections, but {after.connections} with half the workers")
        life.require(before.ssh_commands == 0, "an everyday command logged in to healthy workers")
    life.remove()


if __name__ == "__main__":
    cluster, sequence = (Life(1, 80), quick) if sys.argv[1] == "quick" else (Life(3, int(sys.argv[1])), whole)
    sequence(cluster)
    cluster.save()
