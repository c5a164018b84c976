package belt.overlay.diagnosis;

import belt.core.Deadline;
import belt.core.probe.RequestProbe;
import belt.core.probe.Sighting;
import belt.core.shell.ShellScript;
import belt.overlay.host.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Has nftables trace some test requests through all tables of the node, and reads the kernel's drop counters before and after.
final class RequestTrace {
    private static final Pattern INGRESS_DEVICE =
            Pattern.compile("hook ingress devices? (?:= \\{ )?\"?([\\w.-]+)");
    private static final String REMOVE =
            """
            add table inet belt_requests; delete table inet belt_requests
            add table netdev belt_requests; delete table netdev belt_requests
            """;

    /// The offset in bits of the inner TCP header from the outer UDP header.
    private static final int INNER_TCP = 400;

    private final Host host;
    private final Path folder;
    private final FutureTask<String> monitor;
    private String before = "";

    RequestTrace(Host host, Duration limit) throws IOException {
        this.host = host;
        this.folder = Files.createTempDirectory("belt-trace");
        String script =
                ShellScript.load(RequestTrace.class, "trace-requests.sh")
                        .with("folder", folder.toString())
                        .with("seconds", limit.toSeconds())
                        .text();
        this.monitor =
                new FutureTask<>(() ->
                        host.command(Host.NODE, "sh", "-c", script)
                                .within(limit.plusSeconds(10))
                                .run()
                                .out());
    }

    /// Returns when packets are being traced.
    void start(List<Integer> ids, int dataPort) throws InterruptedException {
        String rules =
                ids.stream()
                        .map(id -> rules(id, false, dataPort) + rules(id, true, dataPort))
                        .collect(Collectors.joining());
        String chain = "chain %s { type filter hook %s priority -2000; jump requests; }\n";
        String table = "table %s belt_requests {\nchain requests {\n%s}\n%s}\n";
        String ingress =
                INGRESS_DEVICE
                        .matcher(host.output(Host.NODE, "nft", "list", "chains"))
                        .results()
                        .map(each -> each.group(1))
                        .distinct()
                        .map(device ->
                                chain.formatted(
                                        "in_" + device, "ingress device \"" + device + "\""))
                        .collect(Collectors.joining());
        host.filter(
                Host.NODE,
                REMOVE
                        + table.formatted(
                                "inet",
                                rules,
                                chain.formatted("in", "prerouting")
                                        + chain.formatted("out", "output"))
                        + (ingress.isEmpty() ? "" : table.formatted("netdev", rules, ingress)));
        Thread.startVirtualThread(monitor);
        before = counters();
        Deadline.in(Duration.ofSeconds(5))
                .await(
                        Duration.ofMillis(20),
                        () -> monitor.isDone() || Files.exists(folder.resolve("ready")));
    }

    /// The trace prints each rule's comment, which identifies the request even inside VXLAN. Resets are not traced.
    private static String rules(int id, boolean reply, int dataPort) {
        String trace =
                " meta nftrace set 1 comment \"%s %d\"\n"
                        .formatted(reply ? "reply" : "request", id);
        return "tcp %s %d tcp flags & rst == 0".formatted(reply ? "dport" : "sport", id)
                + trace
                + "udp dport %d @th,%d,16 %d @th,%d,8 & 4 == 0"
                        .formatted(dataPort, INNER_TCP + (reply ? 16 : 0), id, INNER_TCP + 104)
                + trace;
    }

    private String counters() throws InterruptedException {
        return host.command(
                        Host.NODE,
                        "sh",
                        "-c",
                        ShellScript.load(RequestTrace.class, "read-counters.sh").text())
                .run()
                .out();
    }

    RequestProbe.Evidence finish(List<Sighting> sightings) throws InterruptedException {
        String after = counters();
        try {
            stopMonitor();
            return new RequestProbe.Evidence(sightings, monitor.get(), before, after);
        } catch (IOException | ExecutionException _) {
            return new RequestProbe.Evidence(sightings, "", before, after);
        }
    }

    private void stopMonitor() throws IOException {
        Files.deleteIfExists(folder.resolve("ready"));
        Files.deleteIfExists(folder);
    }

    void remove() throws IOException, InterruptedException {
        stopMonitor();
        host.filter(Host.NODE, REMOVE);
    }
}
