package belt.simulator;

import belt.core.Deadline;
import belt.core.RandomId;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Faults in the middle of one large deployment. Each must leave what was acknowledged, and no healthy node may be called down.
final class Drill {
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /// The leader fails after one, two and three of these parts of the tasks have started.
    private static final int PARTS = 4;

    private final Cluster cluster;
    private final PrintStream out;

    /// Ids of services whose creation was acknowledged.
    private final List<String> acknowledged = new ArrayList<>();

    Drill(Cluster cluster, PrintStream out) {
        this.cluster = cluster;
        this.out = out;
    }

    void run(int tasks, Bounds bounds) throws IOException, InterruptedException, SimulationFailed {
        SimulatedNodes nodes = cluster.nodes();
        cluster.awaitQuiet();
        long began = System.nanoTime();
        String service = cluster.leader().api().create(new SimulatedService("drill", tasks));

        ManagerProcess stopped = leaderAfter(tasks / PARTS);
        stopped.signal("STOP");
        awaitSuccessor(stopped, "stopped");
        stopped.signal("CONT");

        ManagerProcess killed = leaderAfter(2 * tasks / PARTS);
        killed.kill();
        awaitSuccessor(killed, "killed");
        killed.restart();

        ManagerProcess full = leaderAfter(3 * tasks / PARTS);
        full.disk().fill();
        writeUntilRefused(full);
        awaitSuccessor(full, "out of disk");
        full.disk().free();
        full.kill();
        full.restart();

        awaitWhole(service, tasks, "all tasks run", began);
        bounds.none("tasks started twice", nodes.started() - tasks);
        bounds.none("healthy nodes called down", cluster.nodesCalledDown());

        long before = cluster.nodesCalledDown();
        int dying = nodes.size() / 3;
        began = System.nanoTime();
        nodes.kill(dying);
        cluster.await(
                "nodes down", before + dying, INTERVAL.multipliedBy(5), cluster::nodesCalledDown);
        awaitWhole(service, tasks, "all tasks run without " + dying + " nodes", began);
        began = System.nanoTime();
        nodes.revive();
        cluster.await("nodes back", nodes.size(), INTERVAL, nodes::connected);
        cluster.await(
                "tasks too many run, negated",
                -tasks,
                INTERVAL,
                () -> -cluster.leader().api().tasks("running"));
        awaitWhole(service, tasks, "these are back, and their old tasks have ended", began);
        bounds.none("further nodes called down", cluster.nodesCalledDown() - before - dying);

        long lost = 0;
        for (String each : acknowledged) {
            lost += cluster.leader().api().running(each) < 0 ? 1 : 0;
        }
        bounds.none("changes lost, of " + acknowledged.size() + " acknowledged", lost);
        out.println(cluster.steadiness());
    }

    /// Changes are made until the moment of the fault.
    private ManagerProcess leaderAfter(long started)
            throws IOException, InterruptedException, SimulationFailed {
        cluster.await(
                "tasks start",
                started,
                INTERVAL,
                () -> findWriting(cluster.managers()).isPresent() ? cluster.nodes().started() : 0);
        for (ManagerProcess each : cluster.managers()) {
            cluster.awaitCatchUp(each);
        }
        return findWriting(cluster.managers())
                .orElseThrow(() -> new SimulationFailed("no manager leads"));
    }

    /// The log has some room of its own, which the deployment may not use up.
    private void writeUntilRefused(ManagerProcess leader) throws InterruptedException {
        Deadline.in(LIMIT)
                .await(Duration.ofMillis(1), () -> findWriting(List.of(leader)).isEmpty());
    }

    private Optional<ManagerProcess> findWriting(List<ManagerProcess> managers) {
        for (ManagerProcess each : managers) {
            try {
                if (each.api().leads()) {
                    acknowledged.add(each.api().create(new SimulatedService(RandomId.next(), 0)));
                    return Optional.of(each);
                }
            } catch (IOException | SimulationFailed _) {
                // not acknowledged
            }
        }
        return Optional.empty();
    }

    private void awaitSuccessor(ManagerProcess former, String fault)
            throws InterruptedException, SimulationFailed {
        long began = System.nanoTime();
        long started = cluster.nodes().started();
        List<ManagerProcess> others =
                cluster.managers().stream().filter(each -> !each.equals(former)).toList();
        if (!Deadline.in(LIMIT).await(INTERVAL, () -> findWriting(others).isPresent())) {
            throw new SimulationFailed("nobody follows a leader that is " + fault);
        }
        out.printf(
                Locale.ROOT,
                "the leader is %s after %,d tasks: another takes changes after %.1f s%n",
                fault,
                started,
                Cluster.seconds(began));
    }

    private void awaitWhole(String service, int tasks, String what, long began)
            throws IOException, InterruptedException, SimulationFailed {
        cluster.await(
                "tasks run",
                tasks,
                INTERVAL.multipliedBy(5),
                () -> {
                    try {
                        return cluster.leader().api().running(service);
                    } catch (SimulationFailed _) {
                        return 0; // an election
                    }
                });
        out.printf(Locale.ROOT, "after %.0f s %s%n", Cluster.seconds(began), what);
    }
}
