package belt.agent.health;

import belt.agent.ingress.TaskSockets;
import belt.agent.task.RunningTask;
import belt.model.health.BackendChecks;
import belt.model.health.NodeWarning;
import belt.model.route.ProxyLabels;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads which backends this node's proxy cannot connect to. Not thread-safe.
final class ProxyProbe {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyProbe.class);
    private static final int TIMEOUT_MILLIS = 2_000;

    private final Supplier<List<RunningTask>> tasks;
    private List<RunningTask> proxies = List.of();
    private List<NodeWarning.Backend> failures = List.of();

    ProxyProbe(Supplier<List<RunningTask>> tasks) {
        this.tasks = tasks;
    }

    /// Whether the node ran a proxy at the last check.
    boolean hasProxy() {
        return !proxies.isEmpty();
    }

    List<NodeWarning.Backend> check() throws InterruptedException {
        proxies =
                tasks.get().stream()
                        .filter(task -> ProxyLabels.isProxy(task.spec().labels()))
                        .sorted(Comparator.comparing(RunningTask::since).reversed())
                        .toList();
        failures = BackendChecks.failures(read(), failures);
        return failures;
    }

    /// Empty if no proxy responds. Replaced proxies no longer listen.
    private String read() throws InterruptedException {
        for (RunningTask proxy : proxies) {
            try {
                TaskSockets sockets = TaskSockets.of(proxy.container());
                if (sockets.sharesNodeNetwork()) {
                    continue;
                }
                try (Socket socket = sockets.connectLoopback(ProxyLabels.PROBE_PORT)) {
                    socket.setSoTimeout(TIMEOUT_MILLIS);
                    socket.getOutputStream()
                            .write(BackendChecks.REQUEST.getBytes(StandardCharsets.US_ASCII));
                    return new String(
                            socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
                }
            } catch (IOException e) {
                LOG.debug("cannot read the checks of proxy {}: {}", proxy.id(), e.toString());
            }
        }
        return "";
    }
}
