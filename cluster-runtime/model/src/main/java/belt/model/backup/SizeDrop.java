package belt.model.backup;

import java.util.ArrayList;
import java.util.List;

/// A volume lost more than half of its size between two backups, and has not grown back since. It may have been emptied or reinitialized.
///
/// @param full the last snapshot before the drop
/// @param reduced the first snapshot after it
public record SizeDrop(VolumeSnapshot full, VolumeSnapshot reduced) {
    /// The share of its former size at which a volume has grown back. It is well above half, which a new database can reach quickly.
    private static final double RECOVERED = 0.9;

    /// @param series the complete snapshots of one volume, oldest first
    /// @return newest first
    public static List<SizeDrop> in(List<VolumeSnapshot> series) {
        var drops = new ArrayList<SizeDrop>();
        long largestSince = 0;
        for (int i = series.size() - 1; i > 0; i--) {
            VolumeSnapshot before = series.get(i - 1);
            largestSince = Math.max(largestSince, series.get(i).bytes());
            if (isSharp(before, series.get(i)) && largestSince < RECOVERED * before.bytes()) {
                drops.add(new SizeDrop(before, series.get(i)));
            }
        }
        return drops;
    }

    public static boolean isSharp(VolumeSnapshot before, VolumeSnapshot after) {
        return after.bytes() >= 0 && 2 * after.bytes() < before.bytes();
    }

    public String describe() {
        return "%s shrank from %d to %d bytes after snapshot %s"
                .formatted(full.volume(), full.bytes(), reduced.bytes(), full.shortId());
    }
}
