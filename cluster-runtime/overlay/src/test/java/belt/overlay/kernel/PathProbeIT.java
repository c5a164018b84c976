package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Fanout;
import belt.core.Outcome;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.overlay.diagnosis.PathProbe;
import belt.overlay.diagnosis.ProbeOrder;
import belt.overlay.diagnosis.ProbeOrder.Peer;
import belt.overlay.diagnosis.ProbeReport;
import belt.overlay.diagnosis.ProbeReport.Heard;
import belt.overlay.diagnosis.ProbeReport.Tunnel;
import belt.overlay.host.Host;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Nodes on one switch, each with another fault, all in one examination.
@Tag("full")
class PathProbeIT {
    private static final int GOOD = 1;
    private static final int ALSO_GOOD = 2;
    private static final int DROPS_FRAMES = 3;
    private static final int CLOSES_PROBES = 4;
    private static final int SMALL_HOP = 5;
    private static final int PORT_TAKEN = 6;
    private static final int NODES = 6;

    private Lab lab;
    private final List<String> hosts = new ArrayList<>();

    @BeforeEach
    void open() throws InterruptedException {
        Lab.assumeAvailable();
        lab = new Lab();
        for (int node = 1; node <= NODES; node++) {
            hosts.add(lab.host("p" + node, "10.9.0." + node));
        }
    }

    @AfterEach
    void leavesNothingBehind() throws Exception {
        if (lab != null) {
            try {
                assertThat(Command.of("ip", "netns").output()).doesNotContain("-probe");
                for (String host : hosts) {
                    assertThat(Command.of("ip", "-n", host, "-br", "link").output())
                            .doesNotContain("beltprobe");
                }
            } finally {
                lab.remove();
            }
        }
    }

    private void run(int node, String command) throws InterruptedException {
        Lab.command(hosts.get(node - 1), command.split(" ")).output();
    }

    private static Fanout.Job<ProbeReport> probe(int node) {
        String prefix = Lab.prefix("p" + node);
        var host =
                new Host(
                        "p" + node,
                        prefix,
                        () -> "10.9.0." + node,
                        NetNamespace.named(prefix.replace("-", "")));
        List<Peer> peers =
                IntStream.rangeClosed(1, NODES)
                        .filter(each -> each != node)
                        .mapToObj(each -> new Peer(each, "10.9.0." + each))
                        .toList();
        var order =
                new ProbeOrder(
                        7,
                        node,
                        4789,
                        1500,
                        Duration.ofSeconds(5),
                        peers,
                        List.of(InetSocketAddress.createUnresolved("10.9.0.1", 2377)));
        return new Fanout.Job<>("p" + node, () -> new PathProbe(host).run(order));
    }

    @Test
    void eachFaultShowsWhereItIs() throws Exception {
        run(DROPS_FRAMES, "iptables -A INPUT -p udp --dport 4789 -j DROP");
        run(CLOSES_PROBES, "iptables -A INPUT -p udp --dport 7946 -j DROP");
        run(CLOSES_PROBES, "iptables -A INPUT -p tcp --dport 7946 -j DROP");
        lab.limit("p" + SMALL_HOP, 1430);
        lab.serve(hosts.getFirst(), 2377);
        List<ProbeReport> reports;
        try (DatagramSocket _ = Lab.in(hosts.get(PORT_TAKEN - 1), () -> new DatagramSocket(4789))) {
            reports =
                    new Fanout(NODES)
                                    .run(
                                            IntStream.rangeClosed(1, NODES)
                                                    .mapToObj(PathProbeIT::probe)
                                                    .toList())
                                    .stream()
                                    .map(outcome -> ((Outcome.Done<ProbeReport>) outcome).value())
                                    .toList();
        }

        assertThat(reports)
                .extracting(ProbeReport::tunnel)
                .containsExactly(
                        Tunnel.OPEN,
                        Tunnel.OPEN,
                        Tunnel.OPEN,
                        Tunnel.OPEN,
                        Tunnel.OPEN,
                        Tunnel.PORT_TAKEN);
        assertThat(reports).allMatch(report -> report.managers().size() == 1);
        assertThat(reports.get(GOOD - 1).peers().getFirst())
                .matches(each -> each.sent() > 0 && each.arrived() == each.sent());
        assertThat(reports.get(GOOD - 1).peers())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("sent", "arrived")
                .containsExactly(
                        seen(ALSO_GOOD, true, 1500, true, true),
                        seen(DROPS_FRAMES, true, 1500, false, true),
                        seen(CLOSES_PROBES, true, 1500, true, false),
                        seen(SMALL_HOP, true, 1420, true, true),
                        seen(PORT_TAKEN, true, 0, false, true));
        assertThat(reports.get(DROPS_FRAMES - 1).peers())
                .allMatch(heard -> heard.datagram() && heard.frame() == 0);
        assertThat(reports.get(CLOSES_PROBES - 1).peers())
                .noneMatch(Heard::datagram)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("sent", "arrived")
                .contains(seen(GOOD, false, 1500, true, true));
    }

    private static Heard seen(int node, boolean datagram, int frame, boolean echo, boolean stream) {
        return new Heard(node, datagram, frame, echo, stream, null, 0, 0);
    }
}
