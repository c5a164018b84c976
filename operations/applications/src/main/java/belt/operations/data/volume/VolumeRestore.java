package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.backup.VolumeSnapshot;
import belt.operations.access.api.Apis;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.workspace.invocation.Reporter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses a snapshot and those that were taken at the same moment, and has the leader restore them. An instance runs once.
public final class VolumeRestore {
    private final Apis apis;
    private final Handover.Factory handovers;
    private final BiFunction<BackupJob, NodeSummary, BackupRepository> repositories;
    private final VolumeMover mover;
    private final Reporter out;
    private final BackupJob job;
    private final NodeSummary target;
    private final List<ClaimedVolume> claimed;
    private final ClaimedVolume volume;

    /// The volume, and the others that its tasks use.
    private final List<ClaimedVolume> group;

    /// What to restore from the repository of each job.
    private final Map<BackupJob, List<VolumeSnapshot>> chosen = new LinkedHashMap<>();

    /// The volumes of a lost node that go to the target without a snapshot.
    private final List<ClaimedVolume> recreated = new ArrayList<>();

    /// @param snapshots the beginnings of ids, or `latest`; the first is for the job's volume, the others for volumes that were captured separately
    /// @param allowEmpty whether volumes of a lost node may start without their data if they have no snapshot
    /// @param allowInconsistent whether services may start on files that are from different moments
    public record Request(List<String> snapshots, boolean allowEmpty, boolean allowInconsistent) {}

    /// @param target the node that has the volumes afterwards
    /// @throws BeltException.Refused if a service would not run afterwards
    public VolumeRestore(
            Apis apis,
            Handover.Factory handovers,
            BiFunction<BackupJob, NodeSummary, BackupRepository> repositories,
            VolumeMover mover,
            Reporter out,
            BackupJob job,
            NodeSummary target)
            throws InterruptedException {
        this.apis = apis;
        this.handovers = handovers;
        this.repositories = repositories;
        this.mover = mover;
        this.out = out;

        this.job = job;
        this.target = target;
        ClusterClient manager = apis.manager().client();
        this.claimed = ClaimedVolume.list(manager);
        this.volume =
                findClaimed(job.volume())
                        .orElseGet(() -> ClaimedVolume.unclaimed(manager, job.volume(), target));
        this.group = VolumeMove.ofSameTasks(claimed, volume);
        if (changesNode()) {
            VolumeMove.requireFit(manager, group, target);
        }
        group.forEach(VolumeMove::requireRestarts);
        if (!moved().isEmpty()) {
            VolumeMove.requireFit(manager, moved(), target);
            moved().forEach(VolumeMove::requireRestarts);
        }
    }

    private Optional<ClaimedVolume> findClaimed(String name) {
        return claimed.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    private boolean changesNode() {
        return !target.id().equals(volume.claim().nodeId());
    }

    /// The claimed volumes whose data may be replaced. Which of them are depends on the snapshot.
    public List<String> affected() {
        return claimed.stream()
                .filter(each ->
                        BackupJob.find(each.services(), each.name())
                                .filter(other -> {
                                    boolean sameRepository =
                                            other.settings()
                                                    .repository()
                                                    .equals(job.settings().repository());
                                    // Until the application is deployed, nothing shows which
                                    // volumes belong to one task.
                                    boolean undeployed =
                                            each.services().size() == 1
                                                    && volume.services().size() == 1
                                                    && other.stackLabels()
                                                            .equals(job.stackLabels());
                                    return group.contains(each)
                                            ? sameRepository || (changesNode() && !each.reachable())
                                            : sameRepository && undeployed;
                                })
                                .isPresent())
                .map(ClaimedVolume::name)
                .toList();
    }

    /// The volumes of the same tasks that have no backup and are lost with their node.
    public List<String> lost() {
        return group.stream()
                .filter(this::isLost)
                .map(ClaimedVolume::name)
                .filter(name -> !affected().contains(name))
                .toList();
    }

    /// The volumes that are copied to the target as they are, because the tasks need some that this restore does not replace.
    ///
    /// @throws BeltException.Refused if one cannot be copied
    public List<VolumeMove> plannedMoves() {
        List<VolumeMove> moves =
                moved().stream().map(each -> new VolumeMove(each, target.hostname())).toList();
        moves.forEach(VolumeMove::requireCopyable);
        return moves;
    }

    private List<ClaimedVolume> moved() {
        List<String> affected = affected();
        Predicate<ClaimedVolume> kept =
                each -> !each.equals(volume) && !affected.contains(each.name());
        return changesNode() && volume.reachable() && group.stream().anyMatch(kept)
                ? VolumeMove.together(claimed, volume).stream().filter(kept).toList()
                : List.of();
    }

    private boolean isLost(ClaimedVolume other) {
        return changesNode() && !other.reachable();
    }

    /// What the operator has to accept; empty if the volumes have no data in this cluster yet.
    public Optional<String> findLoss() throws InterruptedException {
        List<ClaimedVolume> leaving = Stream.concat(group.stream(), moved().stream()).toList();
        return affected().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "data written to "
                                + String.join(", ", affected())
                                + " since the snapshot is lost"
                                + (lost().isEmpty()
                                        ? ""
                                        : "; so is everything that containers wrote to "
                                                + String.join(", ", lost())
                                                + ", for which there is no backup")
                                + describeReplaced(leaving)
                                + VolumeMove.findLoss(leaving)
                                        .filter(_ -> changesNode())
                                        .map(loss -> "; " + loss)
                                        .orElse(""));
    }

    /// The unrelated volumes of the same names on the target, each after a semicolon.
    private String describeReplaced(List<ClaimedVolume> leaving) throws InterruptedException {
        if (!changesNode()) {
            return "";
        }
        NodeVolumes there =
                apis.manager()
                        .client()
                        .volumes()
                        .reported()
                        .getOrDefault(target.id(), NodeVolumes.NONE);
        return leaving.stream()
                .distinct()
                .filter(each ->
                        there.find(each.name())
                                .filter(copy ->
                                        !copy.empty()
                                                && !copy.hasOnlyShippedFiles()
                                                && !each.supersedes(copy))
                                .isPresent())
                .map(each ->
                        "; "
                                + GroupMove.describeOtherData(
                                        target.hostname(),
                                        each.name(),
                                        !lost().contains(each.name())))
                .collect(Collectors.joining());
    }

    /// @return the restored volumes
    public List<String> run(Request request) throws InterruptedException {
        String snapshot = request.snapshots().getFirst();
        List<ClaimedVolume> moved = plannedMoves().stream().map(VolumeMove::volume).toList();

        choose(job, list(job, snapshot), snapshot);
        for (ClaimedVolume other : group) {
            if (!chosenVolumes().contains(other.name()) && !moved.contains(other)) {
                handleUncaptured(other, request);
            }
        }
        requireChosen(request.snapshots());
        chosen.forEach((source, snapshots) -> {
            for (VolumeSnapshot each : snapshots) {
                each.findInconsistency(source.settings())
                        .ifPresent(reason ->
                                requireConsent(
                                        request,
                                        "snapshot %s of %s %s"
                                                .formatted(each.shortId(), each.volume(), reason)));
            }
        });
        ClusterClient manager = apis.manager().client();
        List<ClaimedVolume> restored =
                chosenVolumes().stream()
                        .map(name ->
                                findClaimed(name)
                                        .orElseGet(() ->
                                                ClaimedVolume.unclaimed(manager, name, target)))
                        .toList();
        List<String> laterJobs =
                LaterJobs.warnings(
                        manager,
                        job.stackLabels().getOrDefault(StackLabel.NAME, ""),
                        oldestSnapshotTime());
        var handover =
                handovers.create(
                        Stream.of(restored, recreated, moved)
                                .flatMap(List::stream)
                                .distinct()
                                .toList(),
                        target);
        chosen.forEach((source, snapshots) ->
                snapshots.forEach(each -> handover.useSnapshot(each, source)));
        if (moved.isEmpty()) {
            handover.run();
        } else {
            mover.copy(handover, moved, target);
        }
        laterJobs.forEach(out::warn); // first, because a service may not start without them
        handover.awaitServices();
        return chosenVolumes();
    }

    private void requireConsent(Request request, String fact) {
        String problem = fact + ", so its files may be inconsistent";
        if (!request.allowInconsistent()) {
            throw new BeltException.Refused(VolumeProblem.INCONSISTENT_SNAPSHOT, problem)
                    .withDetail(
                            "nothing was changed; choose another snapshot, or stop the service, restore these files, and load the dump in them")
                    .withRemedy(
                            "belt volume restore --allow-inconsistent "
                                    + (request.allowEmpty() ? "--allow-empty " : "")
                                    + "--snapshot "
                                    + String.join(",", request.snapshots())
                                    + " "
                                    + job.volume()
                                    + " "
                                    + target.hostname());
        }
        out.warn(problem);
    }

    private void requireChosen(List<String> ids) {
        for (String id : ids) {
            if (!id.equals(SnapshotChoice.LATEST)
                    && chosen.values().stream()
                            .flatMap(List::stream)
                            .noneMatch(each -> each.id().startsWith(id))) {
                throw new BeltException.OperationFailed(
                                VolumeProblem.COPY_FAILED,
                                "snapshot "
                                        + id
                                        + " belongs to no other volume that this restore can replace")
                        .withRemedy("belt volume snapshots " + job.volume());
            }
        }
    }

    private Instant oldestSnapshotTime() {
        return chosen.values().stream()
                .flatMap(List::stream)
                .map(VolumeSnapshot::time)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private List<String> chosenVolumes() {
        return chosen.values().stream().flatMap(List::stream).map(VolumeSnapshot::volume).toList();
    }

    private SnapshotChoice list(BackupJob source, String wanted) throws InterruptedException {
        try {
            return SnapshotChoice.of(
                    repositories.apply(source, target).list(wanted),
                    source.volume(),
                    findClaimed(source.volume()).map(ClaimedVolume::claim));
        } catch (BeltException.OperationFailed e) {
            throw notFetched(e);
        }
    }

    private void choose(BackupJob source, SnapshotChoice choice, String wanted)
            throws InterruptedException {
        VolumeSnapshot snapshot = choice.require(wanted);
        out.say(
                "fetching the snapshot "
                        + wanted
                        + " of "
                        + source.volume()
                        + " to "
                        + target.hostname()
                        + ": it is "
                        + choice.describe(snapshot));
        List<ServiceSummary> services = apis.manager().client().services().list();
        var snapshots = new ArrayList<VolumeSnapshot>();
        for (VolumeSnapshot each : choice.listing().capturedWith(snapshot)) {
            String name = each.volume();
            boolean allowed =
                    findClaimed(name).isPresent()
                            ? affected().contains(name)
                            : BackupJob.find(services, name).isPresent();
            if (allowed && !chosenVolumes().contains(name)) {
                snapshots.add(each);
            } else {
                out.warn(
                        "snapshot "
                                + each.shortId()
                                + " of "
                                + name
                                + " is from the same moment, and is not restored");
            }
        }
        SnapshotChoice.warnAboutOldDumps(snapshots, out);
        chosen.put(source, snapshots);
    }

    /// Deals with a volume of the same task that was not captured with the snapshot. It must not stay behind on another node.
    private void handleUncaptured(ClaimedVolume other, Request request)
            throws InterruptedException {
        BackupJob own = BackupJob.find(other.services(), other.name()).orElse(null);
        boolean latest = isLost(other) || request.snapshots().contains(SnapshotChoice.LATEST);
        if (own != null
                && affected().contains(other.name())
                && (latest || request.snapshots().size() > 1)) {
            SnapshotChoice choice = list(own, request.snapshots().getLast());
            Optional<String> named =
                    request.snapshots().stream()
                            .filter(id ->
                                    choice.all().stream()
                                            .anyMatch(each -> each.id().startsWith(id)))
                            .findFirst();
            if (named.isPresent()) {
                choose(own, choice, named.get());
                return;
            }
            if (latest
                    && (!isLost(other)
                            || choice.all().stream().anyMatch(VolumeSnapshot::complete))) {
                out.warn(uncaptured(other) + ": it gets its own latest snapshot");
                choose(own, choice, SnapshotChoice.LATEST);
                return;
            }
        }
        if (isLost(other)) {
            recreate(other, request);
        } else {
            leaveUnchanged(other);
        }
    }

    /// The claim moves in the same transaction as the restored ones, so no task starts in between.
    private void recreate(ClaimedVolume other, Request request) throws InterruptedException {
        if (!request.allowEmpty() && !isReproducible(other)) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "volume %s belongs to the same task and has no snapshot, so its data is only on %s"
                                    .formatted(other.name(), other.claim().hostname()))
                    .withDetail("bring that node back, or continue without this volume's data")
                    .withRemedy(
                            "belt volume restore --allow-empty --snapshot "
                                    + String.join(",", request.snapshots())
                                    + " "
                                    + job.volume()
                                    + " "
                                    + target.hostname());
        }
        out.warn(
                "volume %s has no snapshot; it is recreated on %s unless that node has an earlier copy"
                        .formatted(other.name(), target.hostname()));
        recreated.add(other);
    }

    /// Whether the image or the project's files fill the volume again.
    private boolean isReproducible(ClaimedVolume other) throws InterruptedException {
        return AnonymousVolumes.isAnonymous(other.name())
                || apis.manager()
                        .client()
                        .volumes()
                        .reported()
                        .getOrDefault(other.claim().nodeId(), NodeVolumes.NONE)
                        .find(other.name())
                        .filter(local -> local.bind() != null)
                        .map(LocalVolume::hasOnlyShippedFiles)
                        .orElseGet(() ->
                                other.services().stream()
                                        .flatMap(service ->
                                                service.spec().container().projectMounts().stream())
                                        .anyMatch(files ->
                                                files.source().equals(other.name())
                                                        && !files.seedOnly()
                                                        && !files.image().isEmpty()));
    }

    private static String uncaptured(ClaimedVolume other) {
        return "volume "
                + other.name()
                + " belongs to the same task and was not captured with this snapshot";
    }

    private void leaveUnchanged(ClaimedVolume other) {
        String problem = uncaptured(other);
        if (!changesNode()) {
            out.warn(problem + ": it keeps its data");
        } else {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            problem + ", so it would stay on " + other.claim().hostname())
                    .withDetail("move the task's volumes first, then restore")
                    .withRemedy("belt volume move " + other.name() + " " + target.hostname());
        }
    }

    private BeltException notFetched(BeltException cause) {
        return cause.code() != VolumeProblem.REPOSITORY
                ? cause
                : new BeltException.OperationFailed(
                                VolumeProblem.COPY_FAILED,
                                "the snapshot was not fetched, and the volume is unchanged",
                                cause)
                        .withDetail(String.valueOf(cause.getMessage()))
                        .withRemedy("belt volume snapshots " + job.volume());
    }
}
