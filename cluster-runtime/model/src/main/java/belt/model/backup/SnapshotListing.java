package belt.model.backup;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The snapshots of a volume and of the volumes that were captured with it, oldest first.
///
/// @param scope that of the cluster that asked
public record SnapshotListing(BackupScope scope, List<VolumeSnapshot> snapshots) {

    public List<VolumeSnapshot> of(String volume) {
        return snapshots.stream().filter(each -> each.volume().equals(volume)).toList();
    }

    /// The snapshot and those that were taken at the same moment.
    public List<VolumeSnapshot> capturedWith(VolumeSnapshot snapshot) {
        return snapshots.stream()
                .filter(each -> each.capture().equals(snapshot.capture()))
                .toList();
    }

    /// The snapshot that `latest` means: the newest complete one of the closest origin.
    ///
    /// @param dataSet the id of the volume's identity; empty if the volume has no data in this cluster yet
    /// @return empty if there is none, or the choice would be a guess
    public Optional<VolumeSnapshot> findLatest(String volume, String dataSet) {
        List<VolumeSnapshot> complete =
                of(volume).stream().filter(VolumeSnapshot::complete).toList();
        List<Predicate<VolumeSnapshot>> origins =
                List.of(
                        each ->
                                !dataSet.isEmpty()
                                        && each.dataSet().equals(dataSet)
                                        && each.scope().equals(scope),
                        each -> !dataSet.isEmpty() && each.dataSet().equals(dataSet),
                        each ->
                                !each.dataSet().isEmpty()
                                        && each.scope().cluster().equals(scope.cluster()),
                        _ -> true);
        List<VolumeSnapshot> closest =
                origins.stream()
                        .map(origin -> complete.stream().filter(origin).toList())
                        .filter(found -> !found.isEmpty())
                        .findFirst()
                        .orElse(List.of());
        if (closest.stream().map(each -> List.of(each.scope(), each.dataSet())).distinct().count()
                != 1) {
            return Optional.empty();
        }
        VolumeSnapshot newest = closest.getLast();
        boolean emptied =
                capturedWith(newest).stream().allMatch(VolumeSnapshot::isEmpty)
                        && !complete.stream().allMatch(VolumeSnapshot::isEmpty);
        // A later snapshot without a data set may have newer data of this volume.
        boolean overtaken =
                !newest.dataSet().equals(dataSet)
                        && complete.stream()
                                .anyMatch(each ->
                                        each.dataSet().isEmpty()
                                                && each.time().isAfter(newest.time()));
        return emptied
                        || !dropsBefore(newest).isEmpty()
                        || overtaken
                        || (isForeign(newest) && !dataSet.isEmpty())
                ? Optional.empty()
                : Optional.of(newest);
    }

    /// The drops in size that a restore of the snapshot would keep. Earlier volumes of the same name in its cluster count too.
    public List<SizeDrop> dropsBefore(VolumeSnapshot snapshot) {
        return capturedWith(snapshot).stream()
                .flatMap(last ->
                        SizeDrop.in(
                                of(last.volume()).stream()
                                        .filter(each ->
                                                each.complete()
                                                        && !each.time().isAfter(last.time())
                                                        && each.scope()
                                                                .cluster()
                                                                .equals(last.scope().cluster()))
                                        .toList())
                                .stream())
                .toList();
    }

    /// Whether another cluster is known to have taken the snapshot.
    public boolean isForeign(VolumeSnapshot snapshot) {
        return !snapshot.scope().equals(BackupScope.UNKNOWN)
                && !snapshot.scope().cluster().equals(scope.cluster());
    }
}
