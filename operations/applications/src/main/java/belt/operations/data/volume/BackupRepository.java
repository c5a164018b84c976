package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.DiskClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.FileFailure;
import belt.core.RandomId;
import belt.model.Availability;
import belt.model.NodeState;
import belt.model.TaskOption;
import belt.model.TaskState;
import belt.model.TypedResource;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.RepositoryRequest.Operation;
import belt.model.backup.SnapshotListing;
import belt.model.backup.SnapshotPage;
import belt.model.backup.VolumeSnapshot;
import belt.operations.access.api.Apis;
import belt.operations.access.api.OutdatedNodes;
import belt.operations.access.api.Polling;
import belt.operations.applications.copy.NewDirectory;
import belt.operations.workspace.invocation.Reporter;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Works on the repository of a backup job through one-off jobs on a node, because only the cluster has the password.
public final class BackupRepository {
    private static final Duration LEFTOVER_AGE = Duration.ofHours(1);

    private final Apis apis;
    private final Polling polling;
    private final InstantSource clock;
    private final Reporter out;
    private final BackupJob job;
    private final NodeSummary node;

    /// @throws BeltException.Refused if the node cannot run such a job
    public BackupRepository(
            Apis apis,
            Polling polling,
            InstantSource clock,
            Reporter out,
            BackupJob job,
            NodeSummary node) {
        if (!isUsable(node)) {
            throw new BeltException.Refused(
                            VolumeProblem.REPOSITORY,
                            "node "
                                    + node.hostname()
                                    + " cannot open the repository, because the node's status is "
                                    + node.stateText()
                                    + " and its availability is "
                                    + node.availabilityText())
                    .withRemedy("belt node ls");
        }
        this.apis = apis;
        this.polling = polling;
        this.clock = clock;
        this.out = out;

        this.job = job;
        this.node = node;
    }

    private static boolean isUsable(NodeSummary node) {
        return node.ready() && node.availability() == Availability.ACTIVE;
    }

    /// The volume's node if it can run a job, or else another one.
    public static NodeSummary defaultNode(ClusterClient manager, Optional<ClaimSummary> claim) {
        return Collections.max(
                manager.nodes().list(),
                Comparator.comparing(BackupRepository::isUsable)
                        .thenComparing(node -> !node.description().outdated())
                        .thenComparing(node ->
                                claim.filter(each -> each.nodeId().equals(node.id())).isPresent()));
    }

    /// @param wantedId as in {@link RepositoryRequest}
    public SnapshotListing list(String wantedId) throws InterruptedException {
        return withJob(
                new RepositoryRequest(job.settings(), Operation.LIST, List.of(), wantedId),
                (id, name) -> {
                    await(id, name, _ -> false);
                    return SnapshotPage.join(
                                    manager().resources().list(SnapshotPage.KIND, id).stream()
                                            .map(TypedResource::value)
                                            .toList())
                            .orElseThrow(() ->
                                    failure(
                                            "the list of snapshots is incomplete; the node's disk may be full"));
                });
    }

    /// Accepts the repository that is at the job's location now, or creates one.
    public void startNew() throws InterruptedException {
        var request =
                new RepositoryRequest(job.settings(), Operation.NEW_REPOSITORY, List.of(), "");
        withJob(
                request,
                (id, name) -> {
                    await(id, name, _ -> false);
                    return id;
                });
    }

    /// Writes the files of snapshots to a directory; those of several to one subdirectory each.
    void export(List<VolumeSnapshot> snapshots, NewDirectory directory)
            throws InterruptedException {
        DiskClient disk = apis.ofNode(node).disk();
        withJob(
                new RepositoryRequest(job.settings(), Operation.EXPORT, List.of(), "", snapshots),
                (id, name) -> {
                    var offered = new AtomicReference<@Nullable InputStream>();
                    await(
                            id,
                            name,
                            task -> {
                                disk.takeExport(task.id()).ifPresent(offered::set);
                                return offered.get() != null;
                            });
                    try (InputStream archive =
                            Optional.ofNullable(offered.get())
                                    .orElseThrow(
                                            () -> failure("another client has taken the files"))) {
                        directory.fill(archive, out);
                    } catch (IOException e) {
                        throw new BeltException.OperationFailed(
                                VolumeProblem.COPY_FAILED,
                                "nothing was written to %s: %s"
                                        .formatted(directory.path(), FileFailure.reason(e)),
                                e);
                    }
                    return id;
                });
    }

    private interface Use<T> {
        T of(String jobId, String jobName) throws InterruptedException;
    }

    /// The job, its results and its files exist only during the use.
    private <T> T withJob(RepositoryRequest request, Use<T> use) throws InterruptedException {
        OutdatedNodes.requireNone(apis.machineNodes(List.of(node)));
        removeLeftovers();
        String name = "belt-restic-" + RandomId.next().substring(0, 8);
        String id =
                manager()
                        .services()
                        .create(TaskOption.REPOSITORY_REQUEST.addTo(job.oneOff(name, node)));
        try {
            manager().resources().put(RepositoryRequest.KIND, id, request);
            return use.of(id, name);
        } catch (BeltException.StillRunning e) {
            throw failure(
                    e.getMessage() + "; the job was canceled; allow more time with --timeout");
        } finally {
            remove(id);
        }
    }

    /// Returns when the job has completed, or its running task is ready.
    private void await(String id, String name, Predicate<TaskSummary> ready)
            throws InterruptedException {
        polling.require(
                "job " + name + " has finished",
                CoreProblem.DEADLINE,
                () -> {
                    if (manager().nodes().require(node.id()).state() == NodeState.DOWN) {
                        throw failure("the node is down");
                    }
                    for (TaskSummary task : tasks(id)) {
                        if (task.state() == TaskState.COMPLETE
                                || (task.state() == TaskState.RUNNING && ready.test(task))) {
                            return true;
                        }
                        if (task.state().terminal()) {
                            throw failure(
                                    task.status().error().isEmpty()
                                            ? "job " + name + " was stopped"
                                            : task.status().error());
                        }
                    }
                    return false;
                });
    }

    private ClusterClient manager() throws InterruptedException {
        return apis.manager().client();
    }

    private List<TaskSummary> tasks(String service) throws InterruptedException {
        return manager().tasks().list(Map.of("service", List.of(service)));
    }

    /// Removes the jobs of commands that were killed.
    private void removeLeftovers() throws InterruptedException {
        Instant limit = clock.instant().minus(LEFTOVER_AGE);
        for (ServiceSummary service : manager().services().list()) {
            if (RepositoryRequest.isJob(service.spec())
                    && service.createdAt().isBefore(limit)
                    && tasks(service.id()).stream()
                            .anyMatch(task ->
                                    task.state().terminal()
                                            && task.status().at().isBefore(limit))) {
                remove(service.id());
            }
        }
    }

    private void remove(String service) throws InterruptedException {
        try {
            manager().services().remove(service);
        } catch (BeltException e) {
            out.warn("job " + service + " was not removed: " + e.getMessage());
        }
    }

    private BeltException failure(String reason) {
        return new BeltException.OperationFailed(
                        VolumeProblem.REPOSITORY, node.hostname() + ": " + reason)
                .withRemedy("belt why " + job.service().name());
    }
}
