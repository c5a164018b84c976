package belt.simulator;

import belt.core.Deadline;
import belt.model.NodeId;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Gatherers;

/// Measures many small services on one network. Each service calls three others, and every tenth publishes a port. Updates are measured on
/// all nodes and then on a tenth of them, with the same services. In this order, JVM warm-up cannot improve the ratio.
final class ManyServices {
    private static final int REPLICAS = 10;
    private static final int CALLS = 3;
    private static final int PUBLISHED_EVERY = 10;

    /// Updates that run concurrently. A single one costs less than the heartbeats that arrive meanwhile, and many would share their messages.
    private static final int UPDATES = 4;

    private static final int WARM_UP_SERVICES = 200;
    private static final int CLIENTS = 8;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration QUIET = Duration.ofMillis(600);

    /// @param leaderCpu in milliseconds, as is `nodesCpu`; without the JIT compiler, which would penalize the earlier steps
    private record Cost(
            double seconds,
            double leaderCpu,
            double nodesCpu,
            double updates,
            double endpoints,
            double requests) {
        Cost minus(Cost other) {
            return new Cost(
                    seconds - other.seconds,
                    leaderCpu - other.leaderCpu,
                    nodesCpu - other.nodesCpu,
                    updates - other.updates,
                    endpoints - other.endpoints,
                    requests - other.requests);
        }
    }

    /// The leader's median CPU time for one update in milliseconds, including the heartbeats that arrive meanwhile.
    private record UpdateCost(double unpublished, double published) {}

    private interface Request {
        void send(SimulatedService service) throws IOException, SimulationFailed;
    }

    private final Cluster cluster;
    private final Options options;
    private final PrintStream out;
    private final ManagerProcess leader;
    private final SimulatedNodes nodes;
    private final int count;
    private List<SimulatedService> deployed = List.of();

    ManyServices(Cluster cluster, Options options, PrintStream out)
            throws IOException, SimulationFailed {
        this.cluster = cluster;
        this.options = options;
        this.out = out;
        this.leader = cluster.leader();
        this.nodes = cluster.nodes();
        this.count = Math.max(2, options.tasks() / REPLICAS);
    }

    void run(Bounds bounds) throws IOException, InterruptedException, SimulationFailed {
        out.printf(
                "%,d services of %d tasks; each calls %d others; published ports have clients on %d nodes%n",
                count, REPLICAS, CALLS, SimulatedNodes.ENTRY_NODES);
        out.println("Nodes program no kernel. Leader CPU excludes the JIT compiler.");
        out.println(
                "| nodes | step | time | leader CPU | nodes' CPU | network updates | endpoints sent | subscriptions | leader RSS |");
        out.println("|---|---|---|---|---|---|---|---|---|");
        cluster.grow(Math.max(1, options.agents() / 10));
        Set<NodeId> tenth = nodes.ids();
        cluster.grow(options.agents());
        if (options.warmups() > 0) {
            warmUp();
        }
        Cost without = deploy("deploy without networks", services(false));
        remove();
        Cost with = deploy("deploy with networks", services(true));
        UpdateCost many = measureUpdates();
        String steadiness = cluster.steadiness();
        remove();
        cluster.shrinkTo(tenth);
        deploy("deploy with networks", services(true));
        UpdateCost few = measureUpdates();
        out.println(steadiness);
        bounds.aim("time, against that without networks", with.seconds() / without.seconds(), 3);
        bounds.bound(
                "leader CPU, against that without networks",
                with.leaderCpu() / without.leaderCpu(),
                3);
        bounds.bound(
                "leader CPU for an update, against a tenth of the nodes",
                many.unpublished() / few.unpublished(),
                2);
        bounds.bound("the same with a published port", many.published() / few.published(), 2);
        bounds.none("lookups that failed", nodes.traffic().missing().get());
        bounds.none("nodes called down", cluster.nodesCalledDown());
    }

    /// A service calls only services of earlier batches, which exist when it starts.
    private List<SimulatedService> services(boolean networks) {
        var random = new SplittableRandom(1);
        var services = new ArrayList<SimulatedService>();
        for (int i = 0; i < count; i++) {
            int earlier = i - i % CLIENTS;
            List<String> calls =
                    networks && earlier > 0
                            ? random.ints(0, earlier)
                                    .distinct()
                                    .limit(CALLS)
                                    .mapToObj(each -> "s" + each)
                                    .toList()
                            : List.of();
            services.add(
                    new SimulatedService(
                            "s" + i,
                            REPLICAS,
                            1,
                            networks,
                            networks && i % PUBLISHED_EVERY == 0,
                            calls));
        }
        return services;
    }

    private void warmUp() throws IOException, InterruptedException, SimulationFailed {
        deploy("deploy, warm-up", services(true).stream().limit(WARM_UP_SERVICES).toList());
        start("update, warm-up", next(deployed), leader.api()::update);
        remove();
    }

    private static List<SimulatedService> next(List<SimulatedService> services) {
        return services.stream().map(SimulatedService::next).toList();
    }

    private Cost deploy(String step, List<SimulatedService> services)
            throws IOException, InterruptedException, SimulationFailed {
        deployed = services;
        return start(step, services, leader.api()::create);
    }

    private void remove() throws IOException, InterruptedException, SimulationFailed {
        Cost before = read();
        send(deployed, service -> leader.api().remove(service.name()));
        cluster.await("tasks on nodes, negated", 0, POLL, () -> -nodes.tasks());
        cluster.await("tasks left, negated", 0, POLL, () -> -leader.api().tasks(""));
        print("remove", awaitDelivery().minus(before));
    }

    private UpdateCost measureUpdates() throws IOException, InterruptedException, SimulationFailed {
        List<SimulatedService> unpublished = sample(false);
        List<SimulatedService> published = sample(true);
        // The leader collects its whole heap some seconds after a deployment, which is not the cost
        // of an update.
        start("update after the deployment, not counted", unpublished, leader.api()::update);
        unpublished = next(unpublished);
        var first = new ArrayList<Cost>();
        var second = new ArrayList<Cost>();
        for (int round = 0; round < options.rounds(); round++) {
            first.add(
                    start(
                            "update " + unpublished.size() + " unpublished",
                            unpublished,
                            leader.api()::update));
            second.add(
                    start(
                            "update " + published.size() + " published",
                            published,
                            leader.api()::update));
            unpublished = next(unpublished);
            published = next(published);
        }
        if (!options.idle().isZero()) {
            Cost before = read();
            Deadline.in(options.idle()).pause(options.idle());
            print("idle", read().minus(before));
        }
        return new UpdateCost(
                Bounds.median(first, Cost::leaderCpu) / unpublished.size(),
                Bounds.median(second, Cost::leaderCpu) / published.size());
    }

    private List<SimulatedService> sample(boolean published) {
        var all = new ArrayList<>(services(true));
        Collections.shuffle(all, new SplittableRandom(2));
        return all.stream()
                .filter(each -> each.published() == published)
                .limit(UPDATES)
                .map(SimulatedService::next)
                .toList();
    }

    /// Lasts until all tasks run, all lookups are answered and the nodes have received all changes.
    private Cost start(String step, List<SimulatedService> services, Request request)
            throws IOException, InterruptedException, SimulationFailed {
        cluster.awaitQuiet();
        long started = nodes.started();
        Cost before = read();
        send(services, request);
        cluster.await(
                "tasks start",
                (long) services.size() * REPLICAS,
                POLL,
                () -> nodes.started() - started);
        cluster.await(
                "tasks run",
                (long) deployed.size() * REPLICAS,
                POLL,
                () -> leader.api().tasks("running"));
        cluster.await(
                "open lookups, negated",
                0,
                POLL,
                () -> nodes.traffic().replies().get() - nodes.traffic().requests().get());
        Cost cost = awaitDelivery().minus(before);
        print(step, cost);
        return cost;
    }

    /// @return the reading after the last network update
    private Cost awaitDelivery() throws IOException, InterruptedException {
        Cost last = read();
        for (Deadline quiet = Deadline.in(QUIET); quiet.pause(POLL); ) {
            if (nodes.traffic().updates().doubleValue() > last.updates()) {
                last = read();
                quiet = Deadline.in(QUIET);
            }
        }
        return last;
    }

    private static void send(List<SimulatedService> services, Request request)
            throws InterruptedException, SimulationFailed {
        for (List<SimulatedService> batch :
                services.stream().gather(Gatherers.windowFixed(CLIENTS)).toList()) {
            SimulatedNodes.all(
                    batch.stream()
                            .<Callable<Boolean>>map(service ->
                                    () -> {
                                        request.send(service);
                                        return true;
                                    })
                            .toList());
        }
    }

    private Cost read() throws IOException {
        return new Cost(
                System.nanoTime() / 1e9,
                (double) (leader.usage().cpuMillis() - leader.compilerMillis()),
                (double) ProcessUsage.own().cpuMillis(),
                nodes.traffic().updates().doubleValue(),
                (double) nodes.endpoints(),
                nodes.traffic().requests().doubleValue());
    }

    private void print(String step, Cost cost) throws IOException {
        out.printf(
                Locale.ROOT,
                "| %d | %s | %.1f s | %,.0f ms | %,.0f ms | %,.0f | %,.0f | %,.0f | %d MiB |%n",
                nodes.size(),
                step,
                cost.seconds(),
                cost.leaderCpu(),
                cost.nodesCpu(),
                cost.updates(),
                cost.endpoints(),
                cost.requests(),
                leader.usage().residentBytes() >> 20);
        out.flush();
    }
}
