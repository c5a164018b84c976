package belt.agent.backup;

import belt.model.backup.VolumeSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// Decides which snapshots a successful backup replaces.
final class Retention {
    private Retention() {}

    /// Only considers captures by the same job, in the same cluster, of data sets that the new capture also contains.
    ///
    /// @param all oldest first
    /// @param saved the snapshots of the backup that has just succeeded
    /// @param keep the number of complete captures to keep; 0 keeps all
    static List<VolumeSnapshot> expired(
            List<VolumeSnapshot> all, List<VolumeSnapshot> saved, long keep) {
        VolumeSnapshot current = saved.getFirst();
        List<List<VolumeSnapshot>> newestFirst =
                all.reversed().stream()
                        .filter(each -> !each.capture().equals(current.capture()))
                        .collect(
                                Collectors.groupingBy(
                                        VolumeSnapshot::capture,
                                        LinkedHashMap::new,
                                        Collectors.toList()))
                        .values()
                        .stream()
                        .filter(capture ->
                                capture.stream()
                                        .allMatch(old ->
                                                saved.stream()
                                                        .anyMatch(each -> continues(each, old))))
                        .toList();
        var withData = new HashSet<>(volumesWithData(saved));
        var expired = new ArrayList<VolumeSnapshot>();
        long kept = 1;
        for (List<VolumeSnapshot> capture : newestFirst) {
            VolumeSnapshot first = capture.getFirst();
            boolean wanted = first.pass() != VolumeSnapshot.Pass.LIVE && (keep <= 0 || kept < keep);
            if (!wanted && withData.containsAll(volumesWithData(capture))) {
                expired.addAll(capture);
            } else if (first.complete()) {
                kept++;
                withData.addAll(volumesWithData(capture));
            }
        }
        return expired;
    }

    private static boolean continues(VolumeSnapshot current, VolumeSnapshot old) {
        return !old.dataSet().isEmpty()
                && old.dataSet().equals(current.dataSet())
                && old.scope().equals(current.scope())
                && old.volume().equals(current.volume())
                && old.job().equals(current.job());
    }

    private static List<String> volumesWithData(List<VolumeSnapshot> capture) {
        return capture.stream()
                .filter(each -> !each.isEmpty())
                .map(VolumeSnapshot::volume)
                .toList();
    }
}
