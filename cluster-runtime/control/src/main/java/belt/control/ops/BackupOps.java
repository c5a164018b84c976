package belt.control.ops;

import belt.api.VolumeMessage;
import belt.core.BeltException;
import belt.core.Sha256;
import belt.model.ClusterRestore;
import belt.model.Mount;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupJobMigration;
import belt.model.backup.BackupPlan;
import belt.model.backup.BackupScope;
import belt.model.backup.BackupStatus;
import belt.model.backup.RepositoryRequest;
import belt.model.setting.BackupSettings;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Answers the nodes that run backup jobs, and stores their results. Runs on the leader; one lock orders all calls.
public final class BackupOps {
    /// A service with this many failed tasks since shortly before a backup is not waited for.
    private static final int MAX_FAILURES = 3;

    private static final Duration FAILURE_WINDOW = Duration.ofMinutes(5);

    private final Store store;
    private final Commit commit;
    private final ReentrantLock lock = new ReentrantLock();

    /// The task that may create each repository.
    private final Map<String, TaskId> creators = new HashMap<>();

    public BackupOps(Store store, Proposer proposer) {
        this.store = store;
        this.commit = new Commit(proposer);
    }

    public VolumeMessage.BackupReply answer(NodeId node, VolumeMessage.BackupCall call) {
        lock.lock();
        try {
            Task task =
                    store.read(view -> view.task(call.task()))
                            .filter(each -> node.equals(each.nodeId()) && isActive(each))
                            .orElse(null);
            if (task == null) {
                return refusal(call, "the task is not running on this node");
            }
            Optional<RepositoryRequest> request =
                    store.read(view -> RepositoryRequests.find(view, task));
            BackupPlan plan = store.read(view -> findPlan(view, node, task, request)).orElse(null);
            if (plan == null) {
                return refusal(call, "the task has neither backup settings nor a request");
            }
            if (call.page() != null && request.isPresent()) {
                commit.of(RepositoryRequests.storing(task.serviceId(), call.page()));
            }
            BackupEvent event = call.event();
            if (event != null && !record(node, plan, event)) {
                return refusal(call, "the backup status was changed concurrently");
            }
            if (event instanceof BackupEvent.Opened) {
                creators.remove(plan.settings().repository(), call.task());
            }
            return new VolumeMessage.BackupReply(
                    call.number(),
                    plan,
                    store.read(view -> lockOwners(view, plan.scope(), call.lockOwners())),
                    "",
                    request.orElse(null));
        } catch (BeltException e) {
            return refusal(call, String.valueOf(e.getMessage()));
        } finally {
            lock.unlock();
        }
    }

    private static VolumeMessage.BackupReply refusal(VolumeMessage.BackupCall call, String error) {
        return new VolumeMessage.BackupReply(call.number(), null, Map.of(), error, null);
    }

    private boolean record(NodeId node, BackupPlan plan, BackupEvent event) {
        Action[] actions =
                store.read(view ->
                        affected(view, node, plan, event).entrySet().stream()
                                .filter(each -> view.claim(each.getKey()).isPresent())
                                .map(each ->
                                        put(
                                                view,
                                                each.getKey(),
                                                each.getValue().after(each.getKey(), event)))
                                .toArray(Action[]::new));
        return actions.length == 0 || commit.of(actions) instanceof TxResult.Committed;
    }

    private static Action put(View view, String volume, BackupStatus status) {
        return new Action.PutResource(
                BackupStatus.KIND.encode(volume, status),
                view.resource(BackupStatus.KIND, volume)
                        .map(stored -> stored.meta().version())
                        .orElse(0L));
    }

    /// The statuses that an event changes, by volume. A check concerns every volume in the repository.
    private static Map<String, BackupStatus> affected(
            View view, NodeId node, BackupPlan plan, BackupEvent event) {
        var statuses = new TreeMap<>(Map.of(plan.settings().volume(), plan.status()));
        if (event instanceof BackupEvent.Opened || event instanceof BackupEvent.Saved) {
            plan.members()
                    .forEach(each ->
                            statuses.put(each.volume(), status(view, node, each.settings())));
        } else if (event instanceof BackupEvent.Checked) {
            for (StoredResource stored : view.resources(BackupStatus.KIND)) {
                BackupStatus other = BackupStatus.KIND.decode(stored);
                if (other.repositoryId().equals(plan.status().repositoryId())) {
                    statuses.put(stored.name(), other);
                }
            }
        }
        return statuses;
    }

    /// A volume that has not opened its repository yet inherits what others know about it. A directory may differ between nodes.
    private static BackupStatus status(View view, NodeId node, BackupSettings settings) {
        String repository = settings.repository();
        Predicate<BackupStatus> opened =
                status ->
                        status.repository().equals(repository) && !status.repositoryId().isEmpty();
        return view.find(BackupStatus.KIND, settings.volume())
                .filter(opened)
                .or(() ->
                        view.resources(BackupStatus.KIND).stream()
                                .filter(stored ->
                                        !repository.startsWith("/")
                                                || isClaimedBy(view, node, stored.name()))
                                .sorted(
                                        Comparator.comparingLong(
                                                stored -> -stored.meta().version()))
                                .map(BackupStatus.KIND::decode)
                                .filter(opened)
                                .findFirst()
                                .map(other ->
                                        BackupStatus.of(
                                                repository, other.repositoryId(), other.check())))
                .orElse(BackupStatus.initial(repository));
    }

    /// Nodes do not report volumes of plugins and network file systems, so their claim stands in for an identity.
    private static @Nullable VolumeIdentity identity(View view, VolumeClaim claim) {
        boolean remote =
                claim.identity() == null
                        && view.find(NodeVolumes.KIND, claim.node().value())
                                .filter(report -> report.find(claim.volume()).isEmpty())
                                .isPresent();
        return remote
                ? new VolumeIdentity(
                        Sha256.ofText(
                                claim.volume() + " " + claim.meta().createdAt().getEpochSecond()),
                        "",
                        0)
                : claim.identity();
    }

    private Optional<BackupPlan> findPlan(
            View view, NodeId node, Task task, Optional<RepositoryRequest> request) {
        return request.map(RepositoryRequest::settings)
                .or(() -> findSettings(view, task))
                .map(settings -> plan(view, node, task, settings));
    }

    /// A task keeps the spec that it was created with, even if that predates the migration of its job.
    private static Optional<BackupSettings> findSettings(View view, Task task) {
        return view.spec(task.serviceId(), task.specVersion())
                .map(BackupJobMigration::apply)
                .flatMap(ServiceSpec::backup);
    }

    private static boolean isActive(Task task) {
        return !task.state().terminal() && !task.desired().after(TaskState.COMPLETE);
    }

    private BackupPlan plan(View view, NodeId node, Task task, BackupSettings own) {
        SortedSet<String> related = related(view, node, own.volume());
        var members = new LinkedHashMap<String, BackupPlan.Member>();
        Stream.concat(
                        Stream.of(own),
                        view.services().stream()
                                .flatMap(service -> service.spec().backup().stream())
                                .filter(other ->
                                        related.contains(other.volume()) && own.combinesWith(other))
                                .sorted(Comparator.comparing(BackupSettings::volume)))
                .forEach(each ->
                        members.putIfAbsent(
                                each.volume(),
                                new BackupPlan.Member(
                                        each,
                                        view.claim(each.volume())
                                                .map(claim -> identity(view, claim))
                                                .orElse(null),
                                        skipsHook(view, each))));
        Optional<ClusterRestore> restore = view.find(ClusterRestore.KIND, ClusterRestore.NAME);
        var scope =
                new BackupScope(
                        Objects.requireNonNull(view.cluster()).id().toString(),
                        restore.map(ClusterRestore::incarnation).orElse(""));
        BackupStatus status = status(view, node, own);
        creators.values()
                .removeIf(creator -> view.task(creator).filter(BackupOps::isActive).isEmpty());
        return new BackupPlan(
                scope,
                restore.filter(ClusterRestore::trial).isPresent(),
                List.copyOf(members.values()),
                related.first(),
                status,
                !status.repositoryId().isEmpty() || wasUsed(view, task, own.repository()),
                creators.computeIfAbsent(own.repository(), _ -> task.id()).equals(task.id()),
                members.values().stream()
                        .anyMatch(member -> isStarting(view, task, member.settings())));
    }

    /// Whether the service is about to create the volume, or the container for the `before` command.
    private static boolean isStarting(View view, Task backup, BackupSettings settings) {
        List<Task> tasks =
                view.serviceByName(settings.service()).stream()
                        .flatMap(service -> view.tasksOf(service.id()).stream())
                        .toList();
        List<Task> active = tasks.stream().filter(BackupOps::isActive).toList();
        Instant recently = backup.meta().createdAt().minus(FAILURE_WINDOW);
        long failures =
                tasks.stream()
                        .filter(task ->
                                task.state() == TaskState.FAILED
                                        || task.state() == TaskState.REJECTED)
                        .filter(task -> task.status().at().isAfter(recently))
                        .count();
        boolean created =
                view.claim(settings.volume())
                        .filter(claim -> claim.identity() != null && !claim.adopting())
                        .isPresent();
        return (!created || !settings.before().isEmpty())
                && !active.isEmpty()
                && active.stream().noneMatch(task -> task.state() == TaskState.RUNNING)
                && failures < MAX_FAILURES;
    }

    /// A service that has crashed still fails its backup.
    private static boolean skipsHook(View view, BackupSettings settings) {
        return !settings.before().isEmpty()
                && view.serviceByName(settings.service())
                        .map(service -> service.spec().stopped())
                        .orElse(true);
    }

    /// Whether an earlier run of the job has used the repository, even if it stored no status.
    private static boolean wasUsed(View view, Task task, String repository) {
        return view.tasksOf(task.serviceId()).stream()
                .filter(past -> past.state() == TaskState.COMPLETE)
                .flatMap(past -> findSettings(view, past).stream())
                .anyMatch(past -> past.repository().equals(repository));
    }

    private static boolean isClaimedBy(View view, NodeId node, String volume) {
        return view.claim(volume).filter(claim -> claim.node().equals(node)).isPresent();
    }

    /// The node's claimed volumes that share a service with the volume, directly or through other volumes.
    private static SortedSet<String> related(View view, NodeId node, String volume) {
        List<List<String>> mounts =
                view.services().stream()
                        .map(service ->
                                Stream.concat(
                                                service.spec().task().container().mounts().stream()
                                                        .map(Mount::source),
                                                service.spec().claims().volumes().stream()
                                                        .filter(ProjectMount::isNodePath))
                                        .filter(source -> isClaimedBy(view, node, source))
                                        .toList())
                        .toList();
        var related = new TreeSet<>(Set.of(volume));
        int known;
        do {
            known = related.size();
            for (List<String> ofService : mounts) {
                if (!Collections.disjoint(ofService, related)) {
                    related.addAll(ofService);
                }
            }
        } while (related.size() > known);
        return related;
    }

    /// Nothing is known about other clusters, or about a node that is not connected: it may still reach the repository.
    private static Map<String, Boolean> lockOwners(
            View view, BackupScope scope, List<String> owners) {
        var running = new HashMap<String, Boolean>();
        for (String owner : owners) {
            int dash = owner.lastIndexOf('-');
            if (owner.startsWith(scope.lockPrefix())
                    && dash > scope.lockPrefix().length()
                    && view.node(new NodeId(owner.substring(scope.lockPrefix().length(), dash)))
                            .filter(node -> node.status().state() == NodeState.READY)
                            .isPresent()) {
                running.put(
                        owner,
                        view.task(new TaskId(owner.substring(dash + 1)))
                                .filter(task -> !task.state().terminal())
                                .isPresent());
            }
        }
        return running;
    }
}
