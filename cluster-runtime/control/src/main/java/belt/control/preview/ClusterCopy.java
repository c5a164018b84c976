package belt.control.preview;

import belt.control.allocator.PortAllocator;
import belt.control.deploy.ObjectWrites;
import belt.control.image.ImagePlatforms;
import belt.control.ops.NetworkOps;
import belt.control.ops.ServiceOps;
import belt.control.scheduler.TrialScheduler;
import belt.control.volume.VolumeLocations;
import belt.model.Availability;
import belt.model.EngineDescription;
import belt.model.Membership;
import belt.model.Meta;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.NodeVolumes;
import belt.model.Platform;
import belt.model.Resources;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.model.VolumeClaim;
import belt.model.placement.Candidate;
import belt.model.placement.Demand;
import belt.model.placement.HostFacts;
import belt.model.placement.HostGroups;
import belt.model.placement.LocalMount;
import belt.model.placement.Requirements;
import belt.model.preview.Proposal;
import belt.model.preview.Proposal.Step;
import belt.store.Action;
import belt.store.Entry;
import belt.store.Proposer;
import belt.store.SoftChange;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A copy of the store with a scheduler of its own, used by one thread. It has only the tasks that can matter to a proposal.
final class ClusterCopy implements AutoCloseable {
    /// Of one service. They only compete for room that a proposal adds.
    private static final int MAX_PENDING = 10_000;

    private final Store store;
    private final Instant now;
    private final ImagePlatforms platforms;
    private final Function<Node, Candidate> candidates;
    private final Map<NodeId, HostFacts> joining = new HashMap<>();
    private final TrialScheduler scheduler;
    private final Set<TaskId> added = new HashSet<>();

    /// Nothing else reads or writes this store, so the view may be kept.
    private final View view;

    ClusterCopy(
            Store original,
            Proposal proposal,
            ImagePlatforms platforms,
            Function<Node, Candidate> candidates,
            Instant now) {
        this.candidates = candidates;
        this.platforms = platforms;
        this.now = now;
        store = original.copy(live -> relevantTasks(live, proposal));
        view = store.read(tables -> tables);
        // After an election, nodes are unknown until their next heartbeat.
        List.copyOf(view.nodes()).stream()
                .filter(node -> node.status().state() == NodeState.UNKNOWN)
                .filter(node ->
                        node.membership() == Membership.ACCEPTED
                                && !node.description().hostname().isEmpty())
                .forEach(node -> put(node, NodeState.READY));
        scheduler = new TrialScheduler(store, now, this::candidate);
    }

    private static Stream<Task> relevantTasks(View view, Proposal proposal) {
        if (!mayMoveTasks(proposal)
                && proposal.specs()
                        .noneMatch(spec ->
                                proposal.dryRun() ? !isPlain(spec) : HostGroups.appliesTo(spec))) {
            return Stream.empty();
        }
        var nodes = new HashSet<NodeId>();
        var changed = new HashSet<ServiceId>();
        for (Step step : proposal.steps()) {
            switch (step) {
                case Step.SetNode(var id, _) -> nodes.add(id);
                case Step.Evacuate(var id, _) -> nodes.add(id);
                default -> {}
            }
        }
        proposal.specs()
                .forEach(spec ->
                        view.serviceByName(spec.name())
                                .filter(each ->
                                        !isPlain(spec)
                                                || !each.spec()
                                                        .task()
                                                        .placement()
                                                        .equals(spec.task().placement()))
                                .ifPresent(each -> changed.add(each.id())));
        Stream<Task> ofServices =
                view.services().stream()
                        .filter(each -> changed.contains(each.id()) || !isPlain(each.spec()))
                        .flatMap(each -> {
                            Collection<Task> all = view.tasksOf(each.id());
                            return Stream.concat(
                                    all.stream().filter(task -> task.number() != 0),
                                    all.stream()
                                            .filter(task -> task.number() == 0)
                                            .limit(MAX_PENDING));
                        });
        return Stream.concat(ofServices, nodes.stream().flatMap(id -> view.tasksOn(id).stream()));
    }

    /// A change of services alone moves tasks only for their data.
    static boolean mayMoveTasks(Proposal proposal) {
        return proposal.intent() == Proposal.Intent.PLACEMENT
                || proposal.reassignsClaims()
                || proposal.specs().anyMatch(spec -> new ServiceVolumes(spec).keepsData())
                || proposal.steps().stream()
                        .anyMatch(step ->
                                switch (step) {
                                    case Step.PutService _,
                                            Step.RemoveService _,
                                            Step.Deploy _,
                                            Step.MoveVolume _ ->
                                            false;
                                    default -> true;
                                });
    }

    /// Whether the tasks of a service are in nobody's way and tied to nothing: where one fits, all do.
    static boolean isPlain(ServiceSpec spec) {
        return !Demand.of(spec.name(), spec).needsRoom()
                && !new ServiceVolumes(spec).isClaimable()
                && !HostGroups.appliesTo(spec);
    }

    /// Its collections change with the copy.
    View view() {
        return view;
    }

    TrialScheduler scheduler() {
        return scheduler;
    }

    Node node(NodeId id) {
        return view.node(id).orElseThrow();
    }

    List<Node> usableNodes() {
        return view.nodes().stream().filter(Node::usable).toList();
    }

    boolean isJoining(Node node) {
        return joining.containsKey(node.id());
    }

    /// Whether the cluster has this task too.
    boolean isOriginal(Task task) {
        return !added.contains(task.id());
    }

    Candidate candidate(Node node) {
        HostFacts host = joining.get(node.id());
        return host == null
                ? candidates.apply(node)
                : new Candidate(
                        "",
                        node.description().hostname(),
                        "",
                        node.role(),
                        node.spec().labels(),
                        node.usable(),
                        host);
    }

    /// A conflict is ignored: the real request will be refused for it.
    void apply(Action... actions) {
        var _ = commit(List.of(actions));
    }

    private TxResult commit(List<Action> actions) {
        return store.apply(new Entry(now, List.of(actions))).getFirst();
    }

    Proposer log() {
        return actions -> CompletableFuture.completedFuture(commit(actions));
    }

    /// The leader's rules for requests, applied to the copy.
    ObjectWrites objects() {
        return new ObjectWrites(
                store, new ServiceOps(store, log(), PortAllocator::choose, () -> now), platforms);
    }

    NetworkOps networks() {
        return new NetworkOps(store, log());
    }

    void claim(String volume, NodeId id) {
        view.node(id)
                .ifPresent(node ->
                        apply(
                                new Action.PutClaim(
                                        VolumeClaim.of(volume, node)
                                                .adoptingAs(
                                                        VolumeLocations.newIdentity(view, volume)),
                                        Action.ANY_VERSION)));
    }

    List<Task> liveTasks(Service service) {
        return view.tasksOf(service.id()).stream().filter(VolumeLocations::isLive).toList();
    }

    void put(Node node, NodeState state) {
        apply(
                new Action.PutNode(
                        node.withStatus(new NodeStatus(state, "", node.status().address())),
                        Action.ANY_VERSION));
    }

    NodeId join(Step.Join machine) {
        var id = new NodeId("joining " + machine.name());
        joining.put(id, machine.host());
        var description =
                new NodeDescription(
                        machine.name(),
                        new Platform("", ""),
                        Resources.NONE,
                        new EngineDescription("", Map.of(), List.of()),
                        new NodeDescription.TlsInfo("", "", ""),
                        "");
        put(
                new Node(
                        id,
                        0,
                        Meta.NEW,
                        new NodeSpec("", machine.labels(), machine.role(), Availability.ACTIVE),
                        machine.role(),
                        Membership.ACCEPTED,
                        description,
                        new NodeStatus(NodeState.READY, "", ""),
                        null),
                NodeState.READY);
        return id;
    }

    /// Adds a task for the scheduler to place.
    ///
    /// @param node only for a global service
    TaskId addTask(Service service, long slot, @Nullable NodeId node) {
        var task =
                new Task(
                        new TaskId("proposed " + added.size()),
                        0,
                        new Meta(0, now, now),
                        service.id(),
                        service.specVersion(),
                        slot,
                        node,
                        TaskStatus.of(TaskState.PENDING, now),
                        TaskState.RUNNING,
                        service.jobIteration());
        added.add(task.id());
        store.soft(List.of(new SoftChange.PutTask(task)));
        return task.id();
    }

    /// Stops tasks, as the orchestrator and their nodes would.
    void stop(Collection<Task> tasks) {
        List<Long> numbers = dropUnplaced(tasks);
        apply(
                new Action.DesireTasks(numbers, TaskState.SHUTDOWN),
                new Action.ReportTasks(
                        numbers.stream()
                                .map(number ->
                                        new Action.TaskReport(
                                                number,
                                                TaskState.SHUTDOWN,
                                                now,
                                                "",
                                                "",
                                                null,
                                                List.of()))
                                .toList()));
    }

    void delete(Collection<Task> tasks) {
        apply(new Action.RemoveTasks(dropUnplaced(tasks)));
    }

    /// @return the numbers of the others
    private List<Long> dropUnplaced(Collection<Task> tasks) {
        List<Long> placed = tasks.stream().map(Task::number).filter(number -> number != 0).toList();
        store.soft(
                tasks.stream()
                        .filter(task -> task.number() == 0)
                        .map(task -> new SoftChange.DropTask(task.id()))
                        .toList());
        return placed;
    }

    /// Lets the scheduler treat a volume like a new one, because its content comes with a move or a restore.
    void forget(VolumeClaim claim) {
        apply(new Action.RemoveClaim(claim.volume(), Action.ANY_VERSION));
        var holders = new HashSet<>(view.copies(claim.volume()).keySet());
        holders.add(claim.node());
        // A copy that an earlier move has left on a node does not keep the volume from returning.
        Set<NodeId> former =
                usableNodes().stream()
                        .map(Node::id)
                        .filter(id -> report(id).retained().contains(claim.volume()))
                        .collect(Collectors.toSet());
        holders.addAll(former);
        for (NodeId holder : holders) {
            NodeVolumes report = report(holder);
            var rest =
                    new NodeVolumes(
                            report.volumes().stream()
                                    .filter(each -> !each.name().equals(claim.volume()))
                                    .toList(),
                            report.retained().stream()
                                    .filter(name ->
                                            !former.contains(holder)
                                                    || !name.equals(claim.volume()))
                                    .toList(),
                            report.paths());
            apply(
                    new Action.PutResource(
                            NodeVolumes.KIND.encode(holder.value(), rest), Action.ANY_VERSION));
        }
    }

    NodeVolumes report(NodeId node) {
        return view.find(NodeVolumes.KIND, node.value()).orElse(NodeVolumes.NONE);
    }

    /// The local mounts of a task, with the names that they have on its node.
    Stream<LocalMount> mounts(Task task, Node node) {
        String slot = task.slot() == 0 ? node.id().value() : Long.toString(task.slot());
        return view.spec(task.serviceId(), task.specVersion()).stream()
                .flatMap(spec ->
                        LocalMount.in(spec.task()).stream()
                                .map(mount ->
                                        mount.with(".Service.Name", spec.name())
                                                .with(".Task.Slot", slot)
                                                .with(
                                                        ".Node.Hostname",
                                                        node.description().hostname())));
    }

    /// Whether a service is replicated, and its constraints match one node but none of the others.
    boolean isPinned(ServiceSpec spec, Node node, List<Node> others) {
        if (!spec.replicated() || spec.constraints().isEmpty()) {
            return false;
        }
        var requirements = Requirements.of(spec);
        return requirements.matchesConstraints(candidate(node))
                && others.stream().map(this::candidate).noneMatch(requirements::matchesConstraints);
    }

    @Override
    public void close() {
        scheduler.close();
    }
}
