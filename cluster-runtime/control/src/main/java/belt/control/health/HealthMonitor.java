package belt.control.health;

import belt.api.KernelMessage;
import belt.control.alert.Notifier;
import belt.core.Loop;
import belt.model.ClusterRestore;
import belt.model.Membership;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.dns.DnsStatus;
import belt.model.health.ClusterProblem;
import belt.model.health.NodeWarning;
import belt.model.health.ProblemKind;
import belt.model.health.ServiceFacts;
import belt.model.health.ServiceVerdict;
import belt.model.route.Route;
import belt.model.state.GroupPolicy;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the leader's list of problems and passes it to the {@link Notifier}. An evaluation takes time in proportion to the number of
/// services and nodes, not tasks. The monitor of this object guards the index and the tracker. One instance per term.
public final class HealthMonitor implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

    /// Writes to the store wait while a batch is processed.
    private static final int BATCH = 1_000;

    /// A refused machine tries again every few seconds, so it is gone after this time.
    private static final Duration CLONE_SILENCE = Duration.ofSeconds(45);

    private record Clone(String address, Instant seen) {}

    private final Loop loop = new Loop("health", LOG::error);
    private final Map<NodeId, Clone> clones = new ConcurrentHashMap<>();
    private final Store store;
    private final Supplier<Map<NodeId, Boolean>> managers;
    private final Notifier notifier;
    private final InstantSource clock;
    private final TaskIndex tasks = new TaskIndex();
    private final ProblemTracker tracker = new ProblemTracker();
    private final Map<NodeId, List<NodeWarning>> warnings = new ConcurrentHashMap<>();
    private final Map<NodeId, KernelMessage.Troubles> kernels = new ConcurrentHashMap<>();
    private final Map<ServiceId, ServiceVerdict> verdicts = new HashMap<>();
    private final Watch watch;

    /// @param managers the members of the Raft group, each with whether it is reachable
    public HealthMonitor(
            Store store,
            Supplier<Map<NodeId, Boolean>> managers,
            Notifier notifier,
            InstantSource clock) {
        this.store = store;
        this.managers = managers;
        this.notifier = notifier;
        this.clock = clock;
        this.watch =
                store.watch(
                        tasks::load,
                        Change.OfTask.class,
                        Change.OfNode.class,
                        Change.OfService.class);
        notifier.announced().forEach(problem -> tracker.inherit(problem, clock.instant()));
    }

    public void start() {
        Thread.ofVirtual().name("health").start(Loop.vital(this::run));
    }

    private void run() {
        long due = System.nanoTime() + INTERVAL.toNanos();
        while (true) {
            try {
                List<Change> changes = watch.next(Duration.ofNanos(due - System.nanoTime()));
                if (changes == null) {
                    return;
                }
                boolean isDue = System.nanoTime() - due >= 0;
                if (isDue) {
                    due = System.nanoTime() + INTERVAL.toNanos();
                }
                loop.attempt(() -> {
                    observe(changes);
                    if (isDue) {
                        tick();
                    }
                });
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private synchronized void observe(List<Change> changes) {
        for (int from = 0; from < changes.size(); from += BATCH) {
            List<Change> batch = changes.subList(from, Math.min(changes.size(), from + BATCH));
            store.read(view -> {
                batch.forEach(change -> tasks.observe(view, change));
                return true;
            });
        }
    }

    /// Evaluates once and starts the requests that are due. Tests call it instead of {@link #start}.
    synchronized void tick() {
        List<Change> changes = watch.poll();
        if (changes != null) {
            observe(changes);
            problems();
            notifier.update(ClusterProblem.summarize(tracker.alerts()), clock.instant());
        }
    }

    /// Replaces the warnings of a node. Does not block.
    public void reported(NodeId node, List<NodeWarning> current) {
        if (current.isEmpty()) {
            warnings.remove(node);
        } else {
            warnings.put(node, current);
        }
    }

    /// Replaces what is wrong with a node's kernel settings. Does not block.
    public void reported(NodeId node, KernelMessage.Troubles current) {
        if (current.equals(KernelMessage.Troubles.NONE)) {
            kernels.remove(node);
        } else {
            kernels.put(node, current);
        }
    }

    /// Notes that a second machine has tried to connect as a node. Does not block.
    public void refused(NodeId node, String address) {
        if (clones.put(node, new Clone(address, clock.instant())) == null) {
            LOG.warn(
                    "refusing the machine at {}: it has a copy of the identity of node {}",
                    address,
                    node);
        }
    }

    /// The problems at this moment.
    public synchronized List<ClusterProblem> problems() {
        Instant now = clock.instant();
        Map<NodeId, Boolean> reachable = managers.get();
        var found = new ArrayList<Condition>();
        store.read(view -> {
            checkNodes(view, reachable, now, found::add);
            checkServices(view, now, found::add);
            checkDns(view, found::add);
            new RecoveryRules(view, now, found::add).check();
            view.previews()
                    .forEach(preview -> found.removeIf(condition -> condition.concerns(preview)));
            return true;
        });
        notifier.errors()
                .forEach((name, error) ->
                        found.add(
                                Condition.of(
                                                ProblemKind.WEBHOOK_FAILING,
                                                name,
                                                "",
                                                "requests to webhook "
                                                        + name
                                                        + " are failing: "
                                                        + error)
                                        .withCommand("belt alert test")
                                        .after(Condition.SLOW)));
        return tracker.update(found, now);
    }

    /// The verdicts behind the latest {@link #problems}. Suspended services and one-off jobs have none.
    public synchronized Map<ServiceId, ServiceVerdict> verdicts() {
        return Map.copyOf(verdicts);
    }

    private void checkNodes(
            View view, Map<NodeId, Boolean> reachable, Instant now, Consumer<Condition> found) {
        warnings.keySet().removeIf(id -> view.node(id).isEmpty());
        var rules = new NodeRules(view, now, found);
        clones.values().removeIf(each -> each.seen().plus(CLONE_SILENCE).isBefore(now));
        clones.forEach((id, clone) ->
                view.node(id).ifPresent(node -> rules.cloned(node, clone.address())));
        for (Node node : view.nodes()) {
            if (node.membership() == Membership.ACCEPTED) {
                rules.check(
                        node,
                        reachable.getOrDefault(node.id(), true),
                        warnings.getOrDefault(node.id(), List.of()));
            }
        }
        ImpairmentRules.of(view.nodes(), reachable).forEach(found);
        TunnelRules.of(view.nodes()).forEach(found);
        kernels.keySet().removeIf(id -> view.node(id).isEmpty());
        KernelRules.of(view, kernels).forEach(found);
        if (view.restore().filter(ClusterRestore::trial).isEmpty()) {
            view.find(GroupPolicy.KIND, GroupPolicy.NAME).ifPresent(rules::checkAutoscaler);
        }
    }

    private static void checkDns(View view, Consumer<Condition> found) {
        for (DnsStatus.Host host :
                view.find(DnsStatus.KIND, DnsStatus.NAME).orElse(DnsStatus.EMPTY).hosts()) {
            if (!host.problem().isEmpty()) {
                found.accept(
                        Condition.of(
                                        ProblemKind.DNS_FAILING,
                                        host.name(),
                                        "",
                                        host.describeProblem())
                                .withCommand("belt help dns"));
            }
        }
    }

    private void checkServices(View view, Instant now, Consumer<Condition> found) {
        tasks.refresh(view);
        verdicts.clear();
        var services =
                new ServiceRules(view, tasks, new BackendFailures(view, warnings), now, found);
        Optional<Duration> proxyOutage = services.findProxyOutage();
        var jobs = new JobRules(view, tasks, now, found);
        var httpsHosts = new HashMap<String, String>();
        ClusterRestore restore = view.restore().orElse(null);
        for (Service service : view.services()) {
            if (restore != null
                    && (restore.suspendsTasks(service) || restore.suspendsSchedule(service))) {
                continue;
            }
            if (service.spec().stopped() || (service.spec().job() && JobRules.isOneOff(service))) {
                continue;
            }
            ServiceFacts facts = tasks.facts(view, service, now);
            ServiceVerdict verdict = facts.verdict(now);
            verdicts.put(service.id(), verdict);
            if (service.spec().job()) {
                jobs.check(service, verdict);
                continue;
            }
            services.check(service, facts, verdict);
            for (Route route : service.spec().routes()) {
                services.checkRoute(service, route, proxyOutage);
                if (route.https()) {
                    httpsHosts.putIfAbsent(route.host(), service.spec().name());
                }
            }
        }
        var certificates = new CertificateRules(view, now, found);
        certificates.checkHosts(httpsHosts);
        Optional.ofNullable(view.cluster()).ifPresent(certificates::checkCluster);
    }

    public Loop loop() {
        return loop;
    }

    @Override
    public void close() {
        watch.close();
    }
}
