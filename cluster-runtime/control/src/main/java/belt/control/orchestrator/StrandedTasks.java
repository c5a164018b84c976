package belt.control.orchestrator;

import belt.control.slot.OrchestratorState;
import belt.control.volume.BindVolumes;
import belt.model.Availability;
import belt.model.ClusterRestore;
import belt.model.Dialect;
import belt.model.Node;
import belt.model.NodeState;
import belt.model.RestartCondition;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskOption;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.placement.HostGroups;
import belt.model.route.ProxyLabels;
import belt.model.state.GroupPolicy;
import belt.store.Store;
import belt.store.View;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Decides which tasks stay on a node that is down: those that no other node could run. Their containers may well be healthy. A stranded task
/// has no running replacement, and a task that was told to stop never becomes stranded, so clients never return to an outdated copy.
/// The containers of Compose projects also stay on a node that is expected back from a planned shutdown.
final class StrandedTasks {
    private static final Pattern PIN = Pattern.compile("(?i)\\s*node\\.(id|hostname)\\s*==.*");

    private final Store store;
    private final OrchestratorState state;
    private final Set<ServiceId> services = new HashSet<>();
    private final Map<ServiceId, Boolean> movable = new HashMap<>();
    private @Nullable HostGroups groups;

    StrandedTasks(Store store, OrchestratorState state) {
        this.store = store;
        this.state = state;
    }

    /// @param task one that has not been told to stop
    boolean keeps(Service service, Task task) {
        Node node = state.node(task.nodeId());
        boolean kept =
                node != null
                        && (task.state() == TaskState.RUNNING
                                || task.status().unhealthy()
                                || !node.evicts(service.spec()))
                        && isOnlyDown(node)
                        && mayStay(service.spec())
                        && !isTrial()
                        && state.meetsConstraints(service, node)
                        && isBound(service, task, node);
        if (kept) {
            services.add(service.id());
        }
        return kept;
    }

    /// The down nodes of a trial restore belong to the original cluster, whose tasks must not get the trial's connections.
    private boolean isTrial() {
        return store.read(view -> view.find(ClusterRestore.KIND, ClusterRestore.NAME))
                .filter(ClusterRestore::trial)
                .isPresent();
    }

    private static boolean isOnlyDown(Node node) {
        return node.status().state() == NodeState.DOWN
                && node.spec().availability() != Availability.DRAIN
                && !node.description().engine().isDead();
    }

    /// With `on-failure`, a task that exits cleanly while its machine shuts down would never start again, unless its node reports that as a failure,
    /// as it does for the container of a job.
    private static boolean mayStay(ServiceSpec spec) {
        if (spec.job()) {
            return spec.mode() instanceof ServiceMode.ReplicatedJob && !spec.exec();
        }
        return !ProxyLabels.isProxy(spec.labels())
                && (spec.task().restart().conditionOrDefault() != RestartCondition.ON_FAILURE
                        || TaskOption.RESUME.isSet(spec.container()));
    }

    private boolean isBound(Service service, Task task, Node node) {
        var volumes = new ServiceVolumes(service.spec());
        List<String> names = volumes.isClaimable() ? volumes.usedIn(task.slot()) : List.of();
        List<VolumeClaim> claims =
                store.read(view ->
                        names.stream()
                                .flatMap(name -> view.claim(name).stream())
                                .filter(claim -> !BindVolumes.isAbandoned(view, claim))
                                .toList());
        return claims.isEmpty()
                ? !node.evicts(service.spec())
                        || mustRunOnce(service.spec())
                        || !movable.computeIfAbsent(service.id(), _ -> isMovable(service))
                        || isHeldByGroup(service.spec(), node)
                : claims.stream()
                        .allMatch(claim -> !claim.moving() && claim.node().equals(node.id()));
    }

    /// The job of a project, such as a migration, may be running behind a network partition. A second run could damage data.
    private static boolean mustRunOnce(ServiceSpec spec) {
        return spec.job()
                && spec.schedule().isEmpty()
                && spec.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE);
    }

    private boolean isHeldByGroup(ServiceSpec spec, Node node) {
        if (!HostGroups.appliesTo(spec) || spec.replicas() != 1) {
            return false;
        }
        List<VolumeClaim> claims =
                store.read(view ->
                        groups(view).find(spec.name()).stream()
                                .flatMap(group -> group.volumes().stream())
                                .flatMap(volume -> view.claim(volume).stream())
                                .filter(claim -> !BindVolumes.isAbandoned(view, claim))
                                .toList());
        return !claims.isEmpty()
                && claims.stream().allMatch(claim -> claim.node().equals(node.id()));
    }

    private HostGroups groups(View view) {
        if (groups == null) {
            groups = new HostGroups(view.services().stream().map(Service::spec));
        }
        return groups;
    }

    private boolean isMovable(Service service) {
        return mayGetNewNode(service.spec())
                || state.nodes().stream()
                        .anyMatch(node ->
                                node.takesTasks()
                                        && !node.isSilent(service.spec().task().runtime())
                                        && state.meetsConstraints(service, node));
    }

    /// The autoscaler adds machines for pending tasks.
    private boolean mayGetNewNode(ServiceSpec spec) {
        return spec.constraints().stream().noneMatch(PIN.asMatchPredicate())
                && store.read(view -> view.find(GroupPolicy.KIND, GroupPolicy.NAME))
                        .filter(policy -> !policy.groups().isEmpty())
                        .isPresent();
    }

    /// Drops what was computed from the nodes and specs of the previous round.
    void startRound() {
        movable.clear();
        groups = null;
    }

    /// The services to reconcile again after a change of a node or claim.
    List<ServiceId> takeServices() {
        List<ServiceId> taken = List.copyOf(services);
        services.clear();
        return taken;
    }
}
