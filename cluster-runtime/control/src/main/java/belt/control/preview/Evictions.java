package belt.control.preview;

import belt.control.volume.VolumeLocations;
import belt.model.Availability;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.placement.Candidate;
import belt.model.placement.Requirements;
import belt.model.preview.Preview;
import belt.model.preview.Preview.Cause;
import belt.model.route.ProxyLabels;
import belt.store.Action;
import belt.store.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Replaces the tasks that have to leave their nodes, and collects those for which the scheduler finds no other.
final class Evictions {
    private static final String NO_NODE = "no other node is active";

    /// @param next its replacement; null if it gets none
    private record Evicted(Task task, Service service, Node from, @Nullable TaskId next) {}

    /// @param staysWithData whether the tasks wait for their node, so that no other one starts without its data
    private record Reason(Cause cause, String text, boolean staysWithData) {
        static Reason of(String text) {
            return new Reason(Cause.OTHER, text, false);
        }
    }

    private record Group(String service, NodeId from, Reason reason) {}

    private final ClusterCopy copy;
    private final View view;
    private final LeftData data;
    private final List<Preview.Stranded> stranded = new ArrayList<>();

    Evictions(ClusterCopy copy, LeftData data) {
        this.copy = copy;
        this.view = copy.view();
        this.data = data;
    }

    List<Preview.Stranded> stranded() {
        return stranded;
    }

    /// A node that leaves may be the only place for services that have no task there now.
    void abandon(Node node, List<Node> remaining) {
        for (Service service : view.services()) {
            ServiceSpec spec = service.spec();
            if (copy.isPinned(spec, node, remaining)
                    && spec.replicas() > 0
                    && !spec.stopped()
                    && data.exists(spec)
                    && live(node).noneMatch(task -> task.serviceId().equals(service.id()))) {
                strand(service, node, List.of(), exclusion(spec, remaining));
            }
        }
    }

    /// @param nodes those whose tasks may have to leave
    /// @param displaced the numbers of the tasks that the scheduler has already told to stop
    void move(List<Node> nodes, List<Long> displaced, Stage stage) {
        var requirements = new HashMap<ServiceId, Requirements>();
        view.services().forEach(each -> requirements.put(each.id(), Requirements.of(each.spec())));
        var leaving = new ArrayList<Task>();
        displaced.forEach(number -> view.taskByNumber(number).ifPresent(leaving::add));
        for (Node node : nodes) {
            Candidate candidate = copy.candidate(copy.node(node.id()));
            strandProxy(node, stage);
            live(node)
                    .filter(task -> {
                        Requirements own = requirements.get(task.serviceId());
                        return own != null && (stage.evacuates(node) || !own.permits(candidate));
                    })
                    .sorted(Comparator.comparingLong(Task::slot))
                    .forEach(leaving::add);
        }
        var evicted = new ArrayList<>(replace(leaving));
        nodes.stream()
                .filter(stage::removes)
                .forEach(node -> copy.apply(new Action.RemoveNode(node.id())));
        for (List<Long> followers = copy.scheduler().run();
                !followers.isEmpty();
                followers = copy.scheduler().run()) {
            List<Task> tasks =
                    followers.stream()
                            .flatMap(number -> view.taskByNumber(number).stream())
                            .toList();
            // Each slot moves once, so this ends even if groups displace each other.
            evicted.addAll(
                    replace(
                            tasks.stream()
                                    .filter(task ->
                                            evicted.stream()
                                                    .noneMatch(
                                                            each -> task.id().equals(each.next())))
                                    .toList()));
        }
        collect(evicted, stage);
        copy.delete(
                evicted.stream()
                        .filter(each ->
                                each.next() != null && ClusterCopy.isPlain(each.service().spec()))
                        .map(Evicted::next)
                        .distinct()
                        .flatMap(id -> view.task(id).stream())
                        .toList());
    }

    private Stream<Task> live(Node node) {
        return view.tasksOn(node.id()).stream().filter(VolumeLocations::isLive);
    }

    /// The tasks of a global service only end, and one replacement stands for all tasks of a plain service.
    private List<Evicted> replace(List<Task> tasks) {
        copy.stop(tasks);
        var evicted = new ArrayList<Evicted>();
        var byService =
                new TreeMap<Service, List<Task>>(Comparator.comparing(each -> each.spec().name()));
        tasks.forEach(task ->
                byService
                        .computeIfAbsent(
                                view.service(task.serviceId()).orElseThrow(),
                                _ -> new ArrayList<>())
                        .add(task));
        byService.keySet().removeIf(service -> service.spec().mode().isPerNode());
        byService.forEach((service, own) -> {
            boolean plain = ClusterCopy.isPlain(service.spec());
            TaskId next = null;
            for (Task task : own) {
                if (!neverRestarts(service) && (next == null || !plain)) {
                    next = copy.addTask(service, task.slot(), null);
                }
                evicted.add(
                        new Evicted(
                                task,
                                service,
                                copy.node(Objects.requireNonNull(task.nodeId())),
                                next));
            }
        });
        return evicted;
    }

    static boolean neverRestarts(Service service) {
        return service.spec().replicated() && service.spec().task().restart().isNever();
    }

    private void collect(List<Evicted> evicted, Stage stage) {
        var groups = new LinkedHashMap<Group, List<Evicted>>();
        var common = new HashMap<ServiceId, Reason>();
        var elsewhere = new HashMap<ServiceId, List<NodeId>>();
        for (Evicted each : evicted) {
            Service service = each.service();
            Task next = each.next() == null ? null : view.task(each.next()).orElseThrow();
            if (next != null && next.number() != 0) {
                if (!each.from().id().equals(next.nodeId())) {
                    data.leave(each.task(), each.from());
                }
                continue;
            }
            Reason reason =
                    findTie(each, stage)
                            .orElseGet(() ->
                                    common.computeIfAbsent(
                                            service.id(),
                                            _ -> obstacle(service, next, stage.open())));
            groups.computeIfAbsent(
                            new Group(service.spec().name(), each.from().id(), reason),
                            _ -> new ArrayList<>())
                    .add(each);
            // A task that waits goes to whichever node has room first.
            if (!reason.staysWithData()
                    && elsewhere
                            .computeIfAbsent(service.id(), _ -> somePermitted(service, stage))
                            .stream()
                            .anyMatch(node -> !node.equals(each.from().id()))) {
                data.leave(each.task(), each.from());
            }
        }
        groups.forEach((group, own) ->
                strand(
                        own.getFirst().service(),
                        own.getFirst().from(),
                        own.stream().map(Evicted::task).toList(),
                        group.reason()));
    }

    /// Two are enough to include one that a task does not come from.
    private List<NodeId> somePermitted(Service service, Stage stage) {
        var requirements = Requirements.of(service.spec());
        return stage.returning().stream()
                .filter(node -> requirements.permits(copy.candidate(node)))
                .limit(2)
                .map(Node::id)
                .toList();
    }

    /// Why a task has to wait for one particular node.
    private Optional<Reason> findTie(Evicted evicted, Stage stage) {
        Service service = evicted.service();
        if (ClusterCopy.isPlain(service.spec())) {
            return Optional.empty();
        }
        var waits = new Reason(Cause.RETURN, "stops, and starts again when the node is back", true);
        long slot = evicted.task().slot();
        if (copy.scheduler().isClaimedOn(service.spec(), slot, evicted.from().id())) {
            return Optional.of(
                    stage.returns(evicted.from()) && evicted.next() != null
                            ? waits
                            : whyBound(evicted, stage.open()));
        }
        NodeId home =
                evicted.next() == null
                        ? null
                        : copy.scheduler().findHome(service, slot).orElse(null);
        if (home == null) {
            return Optional.empty();
        }
        if (copy.node(home).usable()) {
            return copy.scheduler().findObstacle(service, home).map(Reason::of);
        }
        return Optional.of(
                stage.returns(evicted.from())
                        ? waits
                        : new Reason(
                                Cause.CLAIM,
                                "it shares its host with a service that has claimed volumes",
                                true));
    }

    /// A default claim is not the reason if no other node suits the service either.
    private Reason whyBound(Evicted evicted, List<Node> open) {
        ServiceSpec spec = evicted.service().spec();
        var volumes = new ServiceVolumes(spec);
        var requirements = Requirements.of(spec);
        boolean isClaim =
                evicted.next() != null
                        && (!volumes.listed().stream().allMatch(volumes::listsByDefault)
                                || open.stream()
                                        .map(copy::candidate)
                                        .anyMatch(requirements::permits));
        if (isClaim) {
            return new Reason(Cause.CLAIM, "its volumes are claimed there", true);
        }
        Reason other =
                obstacle(evicted.service(), evicted.next() == null ? null : evicted.task(), open);
        return new Reason(other.cause(), other.text(), true);
    }

    /// @param pending the replacement; null if there is none
    private Reason obstacle(Service service, @Nullable Task pending, List<Node> open) {
        if (pending == null) {
            return Reason.of("its restart condition is none");
        }
        var requirements = Requirements.of(service.spec());
        List<Node> matching =
                open.stream()
                        .filter(node -> requirements.matchesConstraints(copy.candidate(node)))
                        .toList();
        if (matching.isEmpty()) {
            return exclusion(service.spec(), open);
        }
        // The scheduler has rules that are no node's fault, such as a volume with several copies.
        return Reason.of(
                copy.scheduler()
                        .findObstacle(service, matching.getFirst().id())
                        .orElse(pending.status().error()));
    }

    /// The constraint that the fewest of these nodes meet.
    private Reason exclusion(ServiceSpec spec, List<Node> others) {
        return spec.constraints().stream()
                .filter(_ -> !others.isEmpty())
                .min(
                        Comparator.comparingLong(rule ->
                                others.stream()
                                        .filter(node -> copy.candidate(node).mayMeet(rule))
                                        .count()))
                .map(rule -> new Reason(Cause.CONSTRAINT, rule, false))
                .orElseGet(() -> Reason.of(NO_NODE));
    }

    /// When no node is active, applications keep running on paused nodes, but the proxy cannot start there.
    private void strandProxy(Node from, Stage stage) {
        if (stage.open().isEmpty()
                && stage.evacuates(from)
                && stage.remaining().stream()
                        .anyMatch(node ->
                                !stage.evacuates(node)
                                        && node.status().state() == NodeState.READY
                                        && node.spec().availability() == Availability.PAUSE)) {
            live(from)
                    .flatMap(task -> view.service(task.serviceId()).stream())
                    .filter(service -> ProxyLabels.isProxy(service.spec().labels()))
                    .limit(1)
                    .forEach(proxy -> strand(proxy, from, List.of(), Reason.of(NO_NODE)));
        }
    }

    private void strand(Service service, Node node, List<Task> tasks, Reason reason) {
        String name = service.spec().name();
        stranded.add(
                new Preview.Stranded(
                        name,
                        node.description().hostname(),
                        tasks.stream().map(task -> name + "." + task.slot()).toList(),
                        reason.cause(),
                        reason.text(),
                        tasks.stream()
                                .flatMap(task -> copy.mounts(task, node))
                                .distinct()
                                .toList()));
    }
}
