package belt.simulator;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/// Deploys services, updates and removes them, and measures each of these steps.
final class Deployments {
    private static final Duration OFTEN = Duration.ofMillis(25);
    private static final Duration SELDOM = Duration.ofMillis(250);

    private final Cluster cluster;
    private final Options options;
    private int made;

    Deployments(Cluster cluster, Options options) {
        this.cluster = cluster;
        this.options = options;
    }

    private interface Step {
        void take() throws IOException, InterruptedException, SimulationFailed;
    }

    /// Creates a service with that many tasks, and removes it once all of them run.
    Deployment deploy(int tasks, boolean networks)
            throws IOException, InterruptedException, SimulationFailed {
        var service = new SimulatedService("sim" + ++made, tasks, 1, networks);
        ManagerApi api = cluster.leader().api();
        Phase start = measure(tasks, () -> start(tasks, tasks, () -> api.create(service)));
        Phase update =
                options.mode() == Options.Mode.UPDATE
                        ? measure(
                                tasks, () -> start(tasks, tasks, () -> api.update(service.next())))
                        : null;
        Phase removal =
                measure(
                        tasks,
                        () -> {
                            api.remove(service.name());
                            cluster.await("tasks left, negated", 0, SELDOM, () -> -api.tasks(""));
                            cluster.await(
                                    "tasks on nodes, negated",
                                    0,
                                    SELDOM,
                                    () -> -cluster.nodes().tasks());
                        });
        return new Deployment(start, update, removal);
    }

    /// Sends a request, and waits until so many tasks have started and so many run.
    void start(int started, int running, Probe.Request request)
            throws IOException, InterruptedException, SimulationFailed {
        ManagerApi api = cluster.leader().api();
        long before = cluster.nodes().started();
        request.send();
        // the leader is asked only once the nodes have started all: asking costs the CPU that is
        // being measured
        cluster.await("tasks start", started, OFTEN, () -> cluster.nodes().started() - before);
        cluster.await("tasks run", running, OFTEN, () -> api.tasks("running"));
    }

    private Phase measure(int tasks, Step step)
            throws IOException, InterruptedException, SimulationFailed {
        cluster.awaitQuiet();
        ManagerProcess leader = cluster.leader();
        Meter before = read(leader);
        Instant since = Instant.now();
        long began = System.nanoTime();
        Probe lists = Probe.start("service ls", leader.api()::services);
        Probe writes = Probe.start("a label's write", () -> leader.api().label(leader.name()));
        double seconds;
        try (lists;
                writes) {
            step.take();
            seconds = Cluster.seconds(began);
        }
        Meter after = read(leader);
        double pause = 0;
        for (ManagerProcess each : cluster.managers()) {
            pause = Math.max(pause, each.longestPauseMillis(since));
        }
        return new Phase(
                seconds,
                new Phase.PerTask(
                        (after.leaderCpu() - before.leaderCpu()) / tasks,
                        (after.othersCpu() - before.othersCpu()) / tasks,
                        (after.nodesCpu() - before.nodesCpu()) / tasks,
                        (after.logBytes() - before.logBytes()) / tasks),
                lists.times(),
                writes.times(),
                pause,
                leader.usage().residentBytes() >> 20);
    }

    private record Meter(double leaderCpu, double othersCpu, double nodesCpu, double logBytes) {}

    private Meter read(ManagerProcess leader) throws IOException, SimulationFailed {
        double others = 0;
        for (ManagerProcess each : cluster.managers()) {
            others += each.equals(leader) ? 0 : (double) each.usage().cpuMillis();
        }
        return new Meter(
                (double) leader.usage().cpuMillis(),
                others,
                (double) ProcessUsage.own().cpuMillis(),
                (double) leader.api().log().bytes());
    }
}
