package belt.simulator;

import belt.core.Deadline;
import belt.core.Secret;
import belt.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The managers, and the simulated nodes that have joined them.
final class Cluster implements AutoCloseable {
    private static final Duration RUNNING = Duration.ofMinutes(10);
    private static final Duration GONE = Duration.ofMinutes(5);

    /// After so long a manager has given its spare memory back.
    private static final Duration SETTLING = Duration.ofSeconds(15);

    private static final Duration QUIET = Duration.ofMillis(500);

    /// So many nodes keep a stream to every manager.
    private static final int STANDBY_NODES = 500;

    /// Managers run no tasks, so that only simulated nodes do.
    private static final String DRAIN = "drain";

    private final Path folder;
    private final boolean keep;
    private final boolean mounted;
    private final List<ManagerProcess> managers = new ArrayList<>();
    private final SimulatedNodes nodes = new SimulatedNodes();

    private Cluster(Path folder, Options options) {
        this.folder = folder;
        this.keep = options.keep();
        this.mounted = options.mode() == Options.Mode.DRILL;
    }

    /// Starts the managers and forms a cluster of them.
    static Cluster start(Options options)
            throws IOException, InterruptedException, SimulationFailed {
        var cluster = new Cluster(Files.createTempDirectory(options.folder(), "belt-sim"), options);
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(cluster::endManagers));
        try {
            cluster.startManagers(options);
            return cluster;
        } catch (IOException | InterruptedException | SimulationFailed | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void startManagers(Options options)
            throws IOException, InterruptedException, SimulationFailed {
        ManagerProcess first = ManagerProcess.start("m1", folder, options);
        managers.add(first);
        first.api().init(first.host(), DRAIN);
        String token = options.managers() > 1 ? first.api().token("Manager") : "";
        for (int i = 2; i <= options.managers(); i++) {
            ManagerProcess next = ManagerProcess.start("m" + i, folder, options);
            managers.add(next);
            next.api().join(next.host(), first.address(), token, DRAIN);
        }
        if (options.networks()) {
            nodes.withNetworks();
            awaitQuiet();
            first.api().createNetworks();
        }
    }

    Path folder() {
        return folder;
    }

    ManagerProcess leader() throws IOException, SimulationFailed {
        for (ManagerProcess each : managers) {
            if (each.alive() && each.api().leads()) {
                return each;
            }
        }
        throw new SimulationFailed("no manager leads");
    }

    /// The cost of something that many nodes do at the same time.
    ///
    /// @param what they did
    /// @param times how often
    /// @param perSecond from the first call to the end of the last one
    /// @param leaderCpuMillis of the leader's process, each time
    /// @param nodeCpuMillis of the process of the nodes, each time
    /// @param entries of the log, each time
    record Cost(
            String what,
            int times,
            double perSecond,
            double leaderCpuMillis,
            double nodeCpuMillis,
            double entries) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%,d %s at %.0f a second, %.2f ms of the leader's CPU each, %.2f ms of their own, %.2f log entries",
                    times,
                    what,
                    perSecond,
                    leaderCpuMillis,
                    nodeCpuMillis,
                    entries);
        }
    }

    private interface Crowd {
        void act(String manager, Secret token) throws InterruptedException, SimulationFailed;
    }

    /// Joins nodes until the cluster has that many.
    Cost grow(int agents) throws IOException, InterruptedException, SimulationFailed {
        return grow(agents, () -> {});
    }

    /// Removes all other simulated nodes from the cluster.
    void shrinkTo(Set<NodeId> kept) throws IOException, SimulationFailed {
        ManagerApi api = leader().api();
        for (NodeId node : nodes.ids()) {
            if (!kept.contains(node)) {
                nodes.end(node);
                api.removeNode(node.value());
            }
        }
    }

    /// Makes the keys of the missing nodes.
    void prepare(int agents) {
        nodes.prepare(agents);
    }

    /// @param joined called when a node has its session
    Cost grow(int agents, Runnable joined)
            throws IOException, InterruptedException, SimulationFailed {
        int missing = Math.max(0, agents - nodes.size());
        nodes.prepare(agents);
        return cost(
                "agents joined",
                missing,
                (manager, token) -> nodes.grow(agents, manager, token, joined));
    }

    /// Opens and closes connections as joining nodes do, and nothing else: what TLS alone costs.
    Cost connect(int times) throws IOException, InterruptedException, SimulationFailed {
        return cost(
                "connections opened and closed",
                times,
                (manager, token) -> nodes.connect(times, manager, token));
    }

    private Cost cost(String what, int times, Crowd crowd)
            throws IOException, InterruptedException, SimulationFailed {
        ManagerProcess leader = leader();
        Secret token = Secret.of(leader.api().token("Worker"));
        long entries = leader.api().log().entries();
        long leaderCpu = leader.usage().cpuMillis();
        long nodeCpu = ProcessUsage.own().cpuMillis();
        long began = System.nanoTime();
        crowd.act(leader.address(), token);
        double seconds = seconds(began);
        double each = Math.max(1, times);
        return new Cost(
                what,
                times,
                times / seconds,
                (leader.usage().cpuMillis() - leaderCpu) / each,
                (ProcessUsage.own().cpuMillis() - nodeCpu) / each,
                (leader.api().log().entries() - entries) / each);
    }

    static double seconds(long sinceNanos) {
        return (System.nanoTime() - sinceNanos) / 1e9;
    }

    /// The leader's CPU usage in percent of one core while the cluster is idle.
    double idleCpu(Duration time) throws IOException, InterruptedException, SimulationFailed {
        Deadline.in(time).pause(SETTLING); // no longer than the measurement
        ManagerProcess leader = leader();
        ProcessUsage before = leader.usage();
        long began = System.nanoTime();
        Deadline over = Deadline.in(time);
        while (over.pause(QUIET)) {
            if (!leader.alive()) {
                throw new SimulationFailed("the leader ended while idle\n" + leader.logTail());
            }
        }
        return (leader.usage().cpuMillis() - before.cpuMillis()) / (10 * seconds(began));
    }

    List<ManagerProcess> managers() {
        return List.copyOf(managers);
    }

    SimulatedNodes nodes() {
        return nodes;
    }

    /// Starts a service that stays.
    void run(int tasks) throws IOException, InterruptedException, SimulationFailed {
        ManagerApi api = leader().api();
        String service = api.create(new SimulatedService("steady", tasks));
        await("tasks run", tasks, QUIET, () -> api.running(service));
    }

    /// Kills the leader, and starts it again once the cluster has recovered without it.
    FailOver failOver() throws IOException, InterruptedException, SimulationFailed {
        awaitQuiet();
        ManagerProcess leader = leader();
        List<ManagerApi> others =
                managers.stream()
                        .filter(each -> !each.equals(leader))
                        .map(ManagerProcess::api)
                        .toList();
        FailOver measured = FailOver.measure(leader, others, nodes);
        leader.restart();
        awaitCatchUp(leader);
        return measured;
    }

    void awaitCatchUp(ManagerProcess leader)
            throws IOException, InterruptedException, SimulationFailed {
        long entries = leader().api().log().entries();
        if (!Deadline.in(GONE).await(QUIET, () -> hasApplied(leader, entries))) {
            throw new SimulationFailed("the former leader does not catch up\n" + leader.logTail());
        }
    }

    private static boolean hasApplied(ManagerProcess manager, long entries) {
        try {
            return manager.api().log().entries() >= entries;
        } catch (IOException | SimulationFailed _) {
            return false; // it is still starting
        }
    }

    long nodesCalledDown() throws IOException {
        long count = 0;
        for (ManagerProcess manager : managers) {
            count += manager.nodesCalledDown();
        }
        return count;
    }

    /// What shows an overload.
    String steadiness() throws IOException, SimulationFailed {
        return "term %d; %d of %d nodes are connected, %d sessions were lost; heartbeats were sent up to %d ms late"
                .formatted(
                        leader().api().term(),
                        nodes.connected(),
                        nodes.size(),
                        nodes.sessions() - nodes.size(),
                        nodes.longestDelay().toMillis());
    }

    interface Count {
        long now() throws IOException, SimulationFailed;
    }

    /// Until a count has reached a number.
    void await(String what, long wanted, Duration every, Count count)
            throws IOException, InterruptedException, SimulationFailed {
        Deadline deadline = Deadline.in(RUNNING);
        long seen = count.now();
        while (seen < wanted) {
            boolean ended = managers.stream().anyMatch(each -> !each.alive());
            if (ended || !deadline.pause(every)) {
                throw new SimulationFailed(
                        "only "
                                + seen
                                + " of "
                                + wanted
                                + " "
                                + what
                                + "\n"
                                + managers.getFirst().logTail());
            }
            seen = count.now();
        }
    }

    /// Waits until the nodes have all their streams and the log is idle, so that one deployment does not affect the measurement of the next.
    void awaitQuiet() throws IOException, InterruptedException, SimulationFailed {
        if (nodes.size() >= STANDBY_NODES) {
            await("streams open", (long) nodes.size() * managers.size(), QUIET, nodes::streams);
        }
        Deadline deadline = Deadline.in(GONE);
        long last = -1;
        for (long now = leader().api().log().bytes();
                now != last;
                now = leader().api().log().bytes()) {
            if (!deadline.pause(QUIET)) {
                throw new SimulationFailed("the log does not come to rest");
            }
            last = now;
        }
    }

    private void endManagers() {
        managers.forEach(ManagerProcess::close);
    }

    @Override
    public void close() {
        nodes.close();
        endManagers();
        if (keep) {
            return;
        }
        for (ManagerProcess each : mounted ? managers : List.<ManagerProcess>of()) {
            try {
                each.disk().unmount();
            } catch (IOException | SimulationFailed e) {
                System.err.println("simulator: " + e.getMessage());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            System.err.println("simulator: " + folder + " could not be removed: " + e.getMessage());
        }
    }
}
