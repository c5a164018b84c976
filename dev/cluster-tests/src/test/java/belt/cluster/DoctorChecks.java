package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Faults on real nodes: `belt doctor` names the cause and no other, and nothing once it is mended.
/// Full tables and a kernel without VXLAN are in `DiagnosisTest`: local machines share these with their host.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class DoctorChecks {
    /// -Dbelt.healthy=20 for a long run.
    private static final int HEALTHY_RUNS = Integer.getInteger("belt.healthy", 1);

    private static final String STOP = "/etc/belt/supervise stop beltd\n";
    private static final String START = "\n/etc/belt/supervise start beltd";
    private static final String UNFILTER = "nft delete table inet fault";
    private static final String ADDRESSES = "/var/lib/belt/addresses.yaml";

    /// @param inject a script for the node
    /// @param mend another one; empty if the node mends it on request, and every 30 s by itself
    record Fault(String name, String cause, String node, String inject, String mend) {
        Fault(String name, String cause, String inject, String mend) {
            this(name, cause, "node4", inject, mend);
        }
    }

    private static final List<Fault> FAULTS =
            List.of(
                    new Fault(
                            "4789 one way",
                            "data-port-closed",
                            drop("input", "udp dport 4789"),
                            UNFILTER),
                    new Fault(
                            "4789 both ways",
                            "data-port-closed",
                            drop("input", "udp dport 4789") + drop("output", "udp dport 4789"),
                            UNFILTER),
                    new Fault(
                            "7946",
                            "probe-port-closed",
                            drop("input", "meta l4proto { tcp, udp } th dport 7946"),
                            UNFILTER),
                    new Fault(
                            "2377",
                            "manager-port-closed",
                            "node1",
                            drop("input", "tcp dport 2377 tcp flags == syn"),
                            UNFILTER),
                    new Fault(
                            "a small MTU on the way",
                            "large-packets-lost",
                            drop("input", "ip protocol udp ip length > 1300"),
                            UNFILTER),
                    new Fault(
                            "a subnet in use elsewhere",
                            "subnet-overlap",
                            "ip route add 10.0.9.0/24 dev eth0",
                            "ip route del 10.0.9.0/24"),
                    new Fault(
                            "a rule against forwarding",
                            "forward-blocked",
                            "iptables -I FORWARD -j DROP",
                            "iptables -D FORWARD -j DROP"),
                    new Fault(
                            "FORWARD policy",
                            "forward-dropped",
                            "iptables -P FORWARD DROP; iptables -S FORWARD | grep belt0 | sed s/^-A/-D/ | xargs -L1 iptables",
                            ""),
                    new Fault(
                            "flushed tables",
                            "rule-changed",
                            "nft list tables | grep belt | sed 's/^/flush /' | nft -f -",
                            ""),
                    new Fault("ip_forward", "setting-changed", "sysctl net.ipv4.ip_forward=0", ""),
                    new Fault(
                            "a stale forwarding entry",
                            "entry-changed",
                            """
                            for n in $(ip netns list | cut -d' ' -f1); do
                                bridge -n $n fdb | grep -v ^00:00 | grep ' dst ' | while read mac _ device _; do
                                    bridge -n $n fdb replace $mac dev $device dst ${SSH_CLIENT%% *} self permanent
                                done
                            done
                            """,
                            ""),
                    new Fault(
                            "a wrong address",
                            "address-missing",
                            STOP + dataPath("172.30.9.9") + START,
                            STOP + "rm " + ADDRESSES + START),
                    new Fault(
                            "the wrong interface",
                            "wrong-interface",
                            STOP
                                    + dataPath("172.30.9.9")
                                    + START
                                    + "\nip link add eth1 up type bridge; ip address add 172.30.9.9/24 dev eth1;"
                                    + " sysctl net.ipv4.conf.eth0.arp_ignore=1 net.ipv4.conf.eth0.arp_announce=2",
                            STOP + "ip link del eth1; rm " + ADDRESSES + START),
                    new Fault(
                            "4789 taken",
                            "data-port-taken",
                            STOP
                                    + """
                                    for n in $(ip netns list | cut -d' ' -f1); do
                                        for device in $(ip -n $n -br link show type vxlan | sed 's/[@ ].*//'); do ip -n $n link del $device; done
                                    done
                                    perl -MIO::Socket::INET -e '1 until $s = IO::Socket::INET->new(LocalPort => 4789, Proto => "udp");
                                        if ($pid = fork) { print $pid } else { sleep 600 }' >/tmp/holder 2>&1 </dev/null
                                    """
                                    + START,
                            "kill $(cat /tmp/holder)"),
                    new Fault(
                            "a clock ten minutes ahead",
                            "clock-off",
                            STOP
                                    + """
                                    sed -i '2i export LD_PRELOAD=/tmp/faketime.so FAKETIME=+10m FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0' \\
                                        /opt/belt/current/bin/beltd
                                    """
                                    + START,
                            STOP + "sed -i 2d /opt/belt/current/bin/beltd" + START));

    private final Terminal sh;

    DoctorChecks(Terminal sh) {
        this.sh = sh;
    }

    @BeforeEach
    void needCluster() throws InterruptedException {
        sh.needCluster(1);
        sh.once(
                "faults",
                """
                belt scp /usr/lib/*/faketime/libfaketime.so.1 node4:/tmp/faketime.so
                belt exec 'node[1:3]' -- ip route replace 172.30.9.0/24 dev eth0 # where nobody answers
                """);
    }

    private static String drop(String hook, String packets) {
        return "nft 'table inet fault { chain %s { type filter hook %s priority -10; %s drop; }; }'\n"
                .formatted(hook, hook, packets);
    }

    private static String dataPath(String address) {
        return "(grep -e ^format -e ^advertise-addr /etc/belt/beltd.yaml; echo data-path-addr: "
                + address
                + ") >"
                + ADDRESSES;
    }

    @Test
    void aHealthyClusterIsHealthy() throws Exception {
        sh.awaitNodes();
        for (int i = 0; i < HEALTHY_RUNS; i++) {
            assertThat(sh.ok("belt doctor")).endsWith("healthy: 4 nodes");
        }
    }

    @Test
    void aFullDiskIsFoundAfterBeltdHasEnded() throws Exception {
        sh.ssh("node4", STOP + "mount -t tmpfs -o size=1m tmpfs /var/lib/belt");
        try {
            assertThat(causes(sh.run("belt doctor node4").out())).containsExactly("disk-full");
        } finally {
            sh.ssh("node4", "umount /var/lib/belt" + START);
        }
        sh.awaitNodes();
    }

    static Stream<Named<Fault>> faults() {
        return FAULTS.stream().map(each -> Named.of(each.name(), each));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void eachFaultHasOneCause(Fault fault) throws InterruptedException {
        check(fault);
        sh.await("belt doctor", ".*healthy: 4 nodes");
    }

    @Test
    @SharedCluster.UsesItUp
    void aClonedIdentityIsFound() throws InterruptedException {
        sh.ok(
                "belt ssh node3 -- tar -c -C /var/lib/belt certificates >node3.tar; belt scp node3.tar node4:/tmp/");
        sh.ssh("node4", STOP + "tar -xf /tmp/node3.tar -C /var/lib/belt" + START);
        sh.await("on node4 info -f '{{.Swarm.LocalNodeState}}'", "error");
        assertThat(sh.ok("! belt doctor 2>&1"))
                .contains(
                        "node4: this machine is a clone",
                        "has the identity of node node3",
                        "[node-cloned]");
    }

    private void check(Fault fault) throws InterruptedException {
        if (fault.mend().isEmpty()) {
            repair(); // the node's own next one is then 30 s away
        }
        try {
            String report = examine(fault);
            assertThat(causes(report)).as(report).containsExactly(fault.cause());
            assertThat(report).containsPattern("(?m)^[\\w, ]*" + fault.node() + ": ");
        } finally {
            if (fault.mend().isEmpty()) {
                repair();
            } else {
                sh.ssh(fault.node(), fault.mend());
            }
        }
    }

    private void repair() throws InterruptedException {
        sh.ok(
                "cd $DOCKER_CERT_PATH; curl -fsS -X POST --cacert ca.pem --cert cert.pem --key key.pem"
                        + " https://$node4:2376/belt/v1/diagnosis/repair");
    }

    private String examine(Fault fault) throws InterruptedException {
        sh.ssh(fault.node(), "set -e\n" + fault.inject());
        sh.await("on node4 info -f '{{.Swarm.LocalNodeState}}'", "active");
        return sh.run("belt doctor").out();
    }

    private static List<String> causes(String report) {
        return Pattern.compile("\\[doctor\\.(\\S+)]")
                .matcher(report)
                .results()
                .map(each -> each.group(1))
                .toList();
    }
}
