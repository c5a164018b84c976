package belt.daemon.api;

import belt.control.dispatcher.LogBroker;
import belt.core.BeltException;
import belt.daemon.config.DaemonProblem;
import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.LeaderRole;
import belt.daemon.membership.ManagerRole;
import belt.http.swarm.log.LogSource;
import belt.model.LogOrigin;
import belt.model.NodeId;
import belt.model.TaskId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/// The source of the API's logs: tasks' through the dispatcher, the daemons' from their log files or the journal.
public final class DaemonLogs implements LogSource {
    private static final Map<String, String> UNITS = Map.of("beltd", "beltd", "engine", "dockerd");
    private static final Map<String, String> JOURNAL = Map.of("beltd", "beltd", "engine", "docker");

    private final ClusterNode node;
    private final Path folder;

    /// @param folder has the log files, unless the journal has the logs
    public DaemonLogs(ClusterNode node, Path folder) {
        this.folder = folder;
        this.node = node;
    }

    @Override
    public long open(
            Map<NodeId, List<TaskId>> tasks, List<String> missing, Request spec, Sink sink) {
        Optional<LogBroker> broker = broker();
        if (broker.isEmpty()) {
            sink.end(List.of("this manager is no longer the leader"));
            return 0;
        }
        var wanted =
                new LogBroker.Request(
                        spec.follow(),
                        spec.stdout(),
                        spec.stderr(),
                        spec.timestamps(),
                        spec.since(),
                        spec.tail(),
                        spec.retained());
        return broker.get()
                .open(
                        tasks,
                        missing,
                        wanted,
                        new LogBroker.Sink() {
                            @Override
                            public void chunk(LogOrigin origin, int stream, byte[] data) {
                                sink.chunk(origin, stream, data);
                            }

                            @Override
                            public void end(List<String> lost) {
                                sink.end(lost);
                            }

                            @Override
                            public void whenReady(IntConsumer grant) {
                                sink.whenReady(grant);
                            }
                        });
    }

    @Override
    public void cancel(long number) {
        broker().ifPresent(broker -> broker.cancel(number));
    }

    private Optional<LogBroker> broker() {
        return node.manager().flatMap(ManagerRole::leader).map(LeaderRole::logs);
    }

    @Override
    public void copy(String unit, long tail, boolean follow, OutputStream to)
            throws IOException, InterruptedException {
        if (!UNITS.containsKey(unit)) {
            throw new BeltException.NotFound(DaemonProblem.STATE, "unknown log '" + unit + "'")
                    .withDetail(
                            "available logs: "
                                    + String.join(", ", UNITS.keySet().stream().sorted().toList()));
        }
        Process process =
                new ProcessBuilder(command(unit, tail, follow))
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try (var out = process.getInputStream()) {
            out.transferTo(to);
            int code = process.waitFor();
            if (code != 0) {
                throw new BeltException.OperationFailed(
                        DaemonProblem.STATE,
                        "reading the log of " + unit + " failed with exit code " + code);
            }
        } finally {
            process.destroy();
        }
    }

    private List<String> command(String unit, long tail, boolean follow) {
        Path file = folder.resolve(UNITS.getOrDefault(unit, unit) + ".log");
        String lines = tail < 0 ? "+1" : Long.toString(tail);
        var command = new ArrayList<String>();
        if (Files.exists(file)) {
            command.addAll(List.of("tail", "-n", lines));
            if (follow) {
                command.add("-F");
            }
            command.add(file.toString());
        } else {
            command.addAll(
                    List.of(
                            "journalctl",
                            "--no-pager",
                            "-o",
                            "cat",
                            "-u",
                            JOURNAL.getOrDefault(unit, unit)));
            command.addAll(List.of("-n", tail < 0 ? "all" : lines));
            if (follow) {
                command.add("-f");
            }
        }
        return command;
    }
}
