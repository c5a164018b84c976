package belt.overlay.diagnosis;

import belt.core.BeltException;
import belt.core.probe.Header;
import belt.core.probe.RequestProbe;
import belt.core.probe.TestRequest;
import belt.core.shell.ShellScript;
import belt.overlay.host.Host;
import belt.overlay.host.OverlayProblem;
import belt.overlay.kernel.KernelNetworks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs one {@link RequestSession} at a time, and ends one that its client has abandoned. Guarded by its own monitor.
final class NodeRequestProbe implements RequestProbe {
    private static final Duration DRAIN_INTERVAL = Duration.ofMillis(50);

    private final Host host;
    private final KernelNetworks kernel;
    private volatile @Nullable RequestSession session;

    NodeRequestProbe(Host host, KernelNetworks kernel) {
        this.host = host;
        this.kernel = kernel;
    }

    @Override
    public synchronized Endpoints open(Round round) throws InterruptedException {
        if (session != null) {
            throw new BeltException.Conflict(
                    OverlayProblem.PROBE_RUNNING,
                    "node " + host.name() + " is being examined by another belt doctor");
        }
        var opened = new RequestSession(host, round);
        session = opened;
        Thread.startVirtualThread(() -> supervise(opened));
        return opened.open(kernel.destinations());
    }

    private void supervise(RequestSession opened) {
        try {
            while (opened.equals(session) && opened.end().pause(DRAIN_INTERVAL)) {
                opened.drain();
            }
            end(opened);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void end(RequestSession ending) throws InterruptedException {
        if (ending.equals(session)) {
            session = null;
            ending.close();
        }
    }

    private RequestSession require(int run) {
        RequestSession current = session;
        if (current == null || current.run() != run) {
            throw new BeltException.OperationFailed(
                    OverlayProblem.PROBE_RUNNING,
                    "round " + run + " of test requests has ended on node " + host.name());
        }
        return current;
    }

    @Override
    public synchronized List<TestRequest.Result> send(
            int run, List<TestRequest> requests, Duration timeout) throws InterruptedException {
        return require(run).send(requests, timeout);
    }

    @Override
    public synchronized Evidence close(int run) throws InterruptedException {
        RequestSession current = require(run);
        try {
            return current.evidence();
        } finally {
            end(current);
        }
    }

    @Override
    public String lookUp(RouteQuery query) throws InterruptedException {
        Header packet = query.header();
        var arguments =
                new ArrayList<>(
                        List.of(
                                packet.destination(),
                                "from",
                                packet.source(),
                                "mark",
                                Long.toString(query.mark()),
                                "ipproto",
                                packet.protocol(),
                                "sport",
                                Integer.toString(packet.sourcePort()),
                                "dport",
                                Integer.toString(packet.port())));
        if (!query.device().isEmpty()) {
            arguments.addAll(List.of("iif", query.device()));
        }
        String script =
                ShellScript.load(NodeRequestProbe.class, "look-up-route.sh")
                        .withArguments(arguments)
                        .text();
        return host.command(Host.NODE, "sh", "-c", script).run().out();
    }
}
