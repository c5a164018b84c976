package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.NetworkBed;
import belt.core.Outcome;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.ProviderContext;
import belt.provider.Selection;
import belt.provider.Surroundings;
import belt.provider.Waiting;
import belt.provider.local.LocalType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A bare local machine on a laptop whose firewall drops everything that is forwarded or inbound.
@Tag("slow")
class OutboundIT {
    private static final String GET = "curl -4 -sS -m 30 ";
    private static final String ADDRESS = GET + "https://downloads.test/address";
    private static final String LAPTOP = "198.51.100.2";
    private static final String SETTINGS =
            "nft -s list ruleset; sysctl net.ipv4.conf.all net.ipv4.conf.default; ss -Hltn | sort";
    private static final String DAEMONS =
            "$(find /sys/fs/cgroup -path '*/belt-local/*-*/cgroup.procs' -exec cat {} + | sort -u)";
    private static final String FIREWALL =
            """
            table ip laptop {
                chain passing { type filter hook forward priority 0; policy drop; }
                chain inbound { type filter hook input priority 0; policy drop; iif lo accept; ct state established,related accept; }
            }
            """;

    @TempDir private static Path folder;
    private static NetworkBed bed;
    private static HostState before;
    private static String settings;
    private final List<Process> servers = new ArrayList<>();

    @BeforeAll
    static void createMachine() throws Exception {
        Needs.assumeMet();
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        List.of("slirp4netns", "tinyproxy", "curl", "busybox").forEach(Needs::assumeProgram);
        bed = NetworkBed.start(folder);
        Files.writeString(folder.resolve("firewall"), FIREWALL);
        laptop(
                "nft -f firewall; ssh-keygen -q -t ed25519 -N '' -f key; cp /etc/resolv.conf /etc/hosts .");
        before = HostState.now();
        settings = laptop(SETTINGS);
        MachineProvider provider = provider(Map.of());
        MachineSpec spec = MachineSpec.of("256mb", Files.readString(folder.resolve("key.pub")));
        require(
                provider.create(
                        provider.plan(CreateRequest.of(List.of("node1"), spec))
                                .batches()
                                .getFirst(),
                        _ -> {}));
    }

    @AfterEach
    void restoreTheLaptop() throws Exception {
        for (Process server : servers) {
            server.destroyForcibly().waitFor();
        }
        laptop("cp resolv.conf hosts /etc");
        restart(Map.of("BELT_LOCAL_OUTBOUND", "true"));
    }

    @AfterAll
    static void nothingOutlivesTheLastMachine() throws Exception {
        if (bed == null) {
            return;
        }
        try {
            require(provider(Map.of()).delete(machines()));
            provider(Map.of()).forgetCluster();
            assertThat(HostState.leftSince(before)).isEmpty();
            assertThat(Path.of("/var/lib/belt-local/uplink")).doesNotExist();
        } finally {
            laptop("nft delete table ip laptop");
            bed.close();
        }
    }

    @Test
    void reachesTheInternetWithoutChangingTheLaptop() throws Exception {
        bed.offerDownload("large", new byte[8 << 20]);
        assertThat(machine(ADDRESS)).isEqualTo(LAPTOP);
        assertThat(machine("RES_OPTIONS=use-vc " + ADDRESS)).isEqualTo(LAPTOP);
        assertThat(machine(GET + "http://downloads.test/large | wc -c")).isEqualTo("8388608");
        assertThat(machine(GET + "http://other.test")).contains("Could not resolve");
        assertThat(laptop(SETTINGS)).isEqualTo(settings);
    }

    @Test
    void loopbackServicesStayPrivate() throws Exception {
        Files.writeString(folder.resolve("index.html"), "private");
        serve(8080, "busybox", "httpd", "-f", "-p", "127.0.0.1:8080");
        assertThat(laptop(GET + "127.0.0.1:8080")).isEqualTo("private");
        // By default, slirp4netns maps the second address of its subnet to the loopback interface.
        assertThat(
                        machine(
                                "ip route add 10.77.255.2 via 10.77.0.254 && "
                                        + GET
                                        + "10.77.255.2:8080"))
                .startsWith("curl: (7)");
        useProxy("p%2Dss", "");
        assertThat(machine(GET + "-H 'Host: localhost' 10.77.0.254:8080")).startsWith("curl: (5");
    }

    @Test
    void followsTheLaptopsResolver() throws Exception {
        laptop("echo nameserver 127.0.0.99 >/etc/resolv.conf");
        assertThat(machine("busybox nslookup downloads.test")).contains("SERVFAIL");
        laptop(
                "echo nameserver 2001:db8::1 >>/etc/resolv.conf; echo 198.51.100.1 intranet >>/etc/hosts");
        assertThat(machine(ADDRESS)).isEqualTo(LAPTOP);
        assertThat(machine("getent hosts intranet")).startsWith("198.51.100.1 ");
    }

    @Test
    void usesALoopbackProxyWithAPassword() throws Exception {
        useProxy("p%2Dss", "registry.test");
        assertThat(machine(ADDRESS)).isNotEmpty().doesNotContain("curl");
        assertThat(machine(GET + "-f http://downloads.test/address?[1-2]")).doesNotContain("curl:");
        assertThat(machine(GET + "https://registry.test/v2/")).contains("UNAUTHORIZED");
        assertThat(folder.resolve("server.log"))
                .content()
                .contains("CONNECT downloads.test:443", "GET http://downloads.test/address?2")
                .doesNotContain("registry.test");
        assertThat(laptop("ps -ewwo args")).doesNotContain("p-ss", "p%2Dss");

        require(provider(Map.of("HTTPS_PROXY", "me:wrong@127.0.0.1:3128")).start(machines()));
        assertThat(machine(ADDRESS)).startsWith("curl: (35)");
        assertThat(laptop("cat /var/lib/belt-local/uplink/proxy-error"))
                .contains("refused downloads.test:443");
    }

    @Test
    void reachesNamesThatOnlyTheProxyResolves() throws Exception {
        useProxy("p-ss", "");
        laptop("echo nameserver 127.0.0.99 >/etc/resolv.conf");
        assertThat(machine(ADDRESS)).isNotEmpty().doesNotContain("curl");
        assertThat(machine("getent hosts db tasks.db db.shop_default")).isEmpty();
    }

    @Test
    void staysOffUntilItIsSwitchedOn() throws Exception {
        restart(Map.of("BELT_LOCAL_OUTBOUND", "false"));
        restart(Map.of());
        assertThat(machine(ADDRESS)).contains("Could not resolve");
        assertThat(machine(GET + "-m 1 198.51.100.1")).startsWith("curl: ");
        restart(Map.of("BELT_LOCAL_OUTBOUND", "true"));
        assertThat(machine(ADDRESS)).isEqualTo(LAPTOP);
    }

    @Test
    void keepsAResolverThatTheUserSet() throws Exception {
        machine("cp /etc/resolv.conf .; echo nameserver 198.51.100.1 >/etc/resolv.conf");
        restart(Map.of());
        assertThat(machine("cat /etc/resolv.conf; " + ADDRESS + "; cp resolv.conf /etc"))
                .isEqualTo("nameserver 198.51.100.1\n" + LAPTOP);
    }

    @Test
    void returnsAfterARebootWithTheProgramsOfTheImage() throws Exception {
        require(provider(Map.of()).kill(machines()));
        laptop(
                "kill -9 "
                        + DAEMONS
                        + "; cd /run/netns; for name in belt-* uplink-*; do ip netns del $name; done");
        String programs = laptop("realpath $(command -v slirp4netns nft)").replace('\n', ' ');
        laptop("for each in " + programs + "; do mount --bind /dev/null $each; done");
        try {
            require(provider(Map.of()).start(machines()));
        } finally {
            laptop("umount " + programs);
        }
        assertThat(machine(ADDRESS)).isEqualTo(LAPTOP);
    }

    /// The proxy has its own resolv.conf, like one on another computer.
    private void useProxy(String password, String exceptions) throws Exception {
        Files.writeString(
                folder.resolve("proxy.conf"),
                "Listen 127.0.0.1\nPort 3128\nTimeout 60\nBasicAuth me p-ss\nConnectPort 443\nLogLevel Connect\n");
        serve(
                3128,
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind resolv.conf /etc/resolv.conf && exec tinyproxy -d -c proxy.conf");
        String url = "http://me:" + password + "@localhost:3128";
        require(
                provider(Map.of("http_proxy", url, "HTTPS_PROXY", url, "no_proxy", exceptions))
                        .start(machines()));
    }

    private void serve(int port, String... command) throws Exception {
        servers.add(
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("server.log").toFile())
                        .start());
        laptop(
                "timeout 60 sh -c 'until ss -Hltn sport = :"
                        + port
                        + " | grep -q .; do sleep 0.05; done'");
    }

    private static MachineProvider provider(Map<String, String> environment) {
        var around = new Surroundings(InstantSource.system(), Waiting.real(), environment, folder);
        return new LocalType().open(ProviderContext.of("demo", folder.resolve("demo"), around));
    }

    private static List<Machine> machines() throws InterruptedException {
        return provider(Map.of()).list(Selection.cluster());
    }

    private static void restart(Map<String, String> environment) throws InterruptedException {
        require(provider(environment).restart(machines()));
    }

    private static void require(List<Outcome<Machine>> outcomes) {
        for (Outcome<Machine> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<Machine> failed) {
                throw new AssertionError(
                        String.valueOf(failed.problem().detail()), failed.problem());
            }
        }
    }

    private static String machine(String script) throws Exception {
        Operator.Result result =
                new Operator(Operator.CLONE, folder)
                        .run(
                                List.of(
                                        "ssh",
                                        "-Fnone",
                                        "-ikey",
                                        "-oLogLevel=ERROR",
                                        "-oStrictHostKeyChecking=accept-new",
                                        "-oUserKnownHostsFile=known",
                                        "root@" + machines().getFirst().addresses().getFirst(),
                                        script));
        assertThat(result.code()).as(result.err()).isNotEqualTo(255);
        return (result.out() + result.err()).strip();
    }

    private static String laptop(String script) throws Exception {
        return new Operator(Operator.CLONE, folder)
                .with(bed.environment())
                .run(List.of("bash", "-ec", script))
                .succeeds()
                .out()
                .strip();
    }
}
