package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.model.ProjectMount;
import belt.model.backup.SnapshotListing;
import belt.model.backup.VolumeSnapshot;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The volumes whose snapshots are restored somewhere else. Nothing about them is changed.
///
/// @param job can open the repository; its settings name the first volume
/// @param claim that of the first volume; empty if it is in another cluster or was removed
public record SnapshotSource(List<String> volumes, BackupJob job, Optional<ClaimSummary> claim) {
    /// @param snapshot the beginning of the id of the first volume's snapshot, or `latest`
    /// @param allowInconsistent whether the files may be from different moments, or lack a volume that was captured with them
    /// @param to the directory, or the target volumes after commas, as the operator has written it
    public record Request(String snapshot, boolean allowInconsistent, String to) {
        public boolean isToDirectory() {
            return to.contains("/");
        }

        /// Empty for a directory.
        public List<String> targets() {
            return isToDirectory() ? List.of() : List.of(to.split(",", -1));
        }
    }

    /// Without a backup job of its own in this cluster, a source is looked for in the repository of a target.
    ///
    /// @throws BeltException.NotFound if neither has a job
    public static SnapshotSource of(
            ClusterClient manager, List<String> volumes, List<String> targets) {
        String first = volumes.getFirst();
        List<ServiceSummary> services = manager.services().list();
        Optional<ClaimSummary> claim =
                manager.volumes().claims().stream()
                        .filter(each -> each.volume().equals(first))
                        .findFirst();
        BackupJob job =
                Stream.concat(Stream.of(first), targets.stream())
                        .flatMap(volume -> BackupJob.find(services, volume).stream())
                        .findFirst()
                        .orElseGet(() -> BackupJob.require(manager, first));
        return new SnapshotSource(
                volumes, new BackupJob(job.service(), job.settings().withVolume(first)), claim);
    }

    /// The snapshots of one capture, in the order of the volumes.
    ///
    /// @throws BeltException.Refused if they are inconsistent, or the capture has further volumes
    List<VolumeSnapshot> choose(SnapshotListing listing, Request request, Reporter out) {
        SnapshotChoice choice = SnapshotChoice.of(listing, job.volume(), claim);
        VolumeSnapshot first = choice.require(request.snapshot());
        List<VolumeSnapshot> capture = listing.capturedWith(first);
        List<VolumeSnapshot> chosen =
                volumes.stream().map(volume -> requireCaptured(capture, volume)).toList();
        List<String> left =
                capture.stream()
                        .map(VolumeSnapshot::volume)
                        .filter(volume -> !volumes.contains(volume))
                        .distinct()
                        .sorted()
                        .toList();
        if (!left.isEmpty()) {
            requireConsent(
                    request,
                    "%s was captured together with %s, and may be unusable alone"
                            .formatted(String.join(", ", volumes), String.join(", ", left)),
                    "name all of these volumes, or pass --allow-inconsistent to restore only some",
                    command(request, left),
                    out);
        }
        for (VolumeSnapshot each : chosen) {
            each.findInconsistency(job.settings())
                    .ifPresent(reason ->
                            requireConsent(
                                    request,
                                    "snapshot %s of %s %s, so its files may be inconsistent"
                                            .formatted(each.shortId(), each.volume(), reason),
                                    "choose another snapshot, or restore these files and load the dump in them",
                                    command(request, List.of()) + " --allow-inconsistent",
                                    out));
        }
        SnapshotChoice.warnAboutOldDumps(chosen, out);
        out.say(
                "fetching the snapshot %s of %s for %s: it is %s"
                        .formatted(
                                request.snapshot(),
                                job.volume(),
                                request.to(),
                                choice.describe(first)));
        return chosen;
    }

    private VolumeSnapshot requireCaptured(List<VolumeSnapshot> capture, String volume) {
        return capture.stream()
                .filter(each -> each.volume().equals(volume))
                .findFirst()
                .orElseThrow(() ->
                        new BeltException.OperationFailed(
                                        VolumeProblem.COPY_FAILED,
                                        "%s was not captured together with %s"
                                                .formatted(volume, job.volume()))
                                .withDetail(
                                        "nothing was changed; restore it with its own command"));
    }

    private static void requireConsent(
            Request request, String problem, String advice, String remedy, Reporter out) {
        if (!request.allowInconsistent()) {
            throw new BeltException.Refused(VolumeProblem.INCONSISTENT_SNAPSHOT, problem)
                    .withDetail("nothing was changed; " + advice)
                    .withRemedy(remedy);
        }
        out.warn(problem);
    }

    /// The same restore with further volumes.
    private String command(Request request, List<String> further) {
        String to =
                request.isToDirectory()
                        ? request.to()
                        : Stream.concat(
                                        request.targets().stream(),
                                        further.stream()
                                                .map(each ->
                                                        guessTarget(
                                                                each,
                                                                request.targets().getFirst())))
                                .collect(Collectors.joining(","));
        return "belt volume restore "
                + Stream.concat(volumes.stream(), further.stream()).collect(Collectors.joining(","))
                + " --to "
                + ShellWords.quote(to)
                + (request.snapshot().equals(SnapshotChoice.LATEST)
                        ? ""
                        : " --snapshot " + request.snapshot());
    }

    /// If `shop_data` goes to `staging_data`, `shop_wal` probably goes to `staging_wal`. Otherwise a placeholder.
    private String guessTarget(String other, String firstTarget) {
        String first = job.volume();
        for (int at = first.indexOf('_'); at > 0; at = first.indexOf('_', at + 1)) {
            if (firstTarget.endsWith(first.substring(at))
                    && other.startsWith(first.substring(0, at + 1))
                    && !ProjectMount.isNodePath(other)) {
                return firstTarget.substring(0, firstTarget.length() - (first.length() - at))
                        + other.substring(at);
            }
        }
        return "VOLUME";
    }
}
