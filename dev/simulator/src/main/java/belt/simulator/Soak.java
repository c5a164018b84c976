package belt.simulator;

import belt.core.Deadline;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/// Churn without an end: a service is updated, halved and doubled, and a node reboots. The leader's memory and log must not grow.
final class Soak {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    /// The time is divided into so many parts. The first warms up; the last is compared with the second.
    private static final int PARTS = 4;

    /// Between two snapshots the log grows by so much.
    private static final double LOG_CYCLE_MB = 32;

    private record Sample(int part, double residentMb, double logMb) {}

    private Soak() {}

    static void run(Cluster cluster, Options options, PrintStream out, Bounds bounds)
            throws IOException, InterruptedException, SimulationFailed {
        int tasks = options.tasks();
        var deployments = new Deployments(cluster, options);
        ManagerProcess leader = cluster.leader();
        ManagerApi api = leader.api();
        var first = new SimulatedService("soak", tasks);
        deployments.start(tasks, tasks, () -> api.create(first));
        var samples = new ArrayList<Sample>();
        long began = System.nanoTime();
        SimulatedService service = first;
        for (int part = 0; part < PARTS; part++) {
            do {
                SimulatedService next = service.next();
                deployments.start(tasks, tasks, () -> api.update(next));
                cluster.nodes().kill(1);
                cluster.nodes().revive();
                cluster.awaitQuiet();
                api.update(next.scaled(tasks / 2));
                cluster.await(
                        "tasks run, negated", -(tasks / 2), INTERVAL, () -> -api.tasks("running"));
                deployments.start(0, tasks, () -> api.update(next));
                cluster.awaitQuiet();
                Deadline.in(options.idle()).pause(options.idle());
                samples.add(
                        new Sample(
                                part,
                                (double) (leader.usage().residentBytes() >> 20),
                                api.metrics().getOrDefault("belt_raft_disk_bytes", 0.0)
                                        / (1 << 20)));
                service = next;
            } while (Cluster.seconds(began) < 60.0 * options.rounds() * (part + 1) / PARTS);
            out.printf(
                    Locale.ROOT,
                    "after %.0f min and %,d tasks: at most %.0f MiB resident, %.0f MiB of log and snapshots%n",
                    Cluster.seconds(began) / 60,
                    cluster.nodes().started(),
                    most(samples, part, Sample::residentMb),
                    most(samples, part, Sample::logMb));
        }
        bounds.flat(
                "resident memory",
                most(samples, 1, Sample::residentMb),
                most(samples, PARTS - 1, Sample::residentMb));
        bounds.flat(
                "log and snapshots",
                Math.max(LOG_CYCLE_MB, most(samples, 1, Sample::logMb)),
                most(samples, PARTS - 1, Sample::logMb));
        bounds.none("nodes called down", cluster.nodesCalledDown());
    }

    private static double most(List<Sample> samples, int part, ToDoubleFunction<Sample> figure) {
        return samples.stream()
                .filter(each -> each.part() == part)
                .mapToDouble(figure)
                .max()
                .orElseThrow();
    }
}
