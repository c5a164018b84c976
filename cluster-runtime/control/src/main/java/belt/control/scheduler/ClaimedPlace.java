package belt.control.scheduler;

import belt.model.VolumeClaim;
import belt.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Where a task's volumes are.
///
/// @param claim one of theirs; null if none of them is claimed yet
/// @param obstacle why the task has to wait whatever that node can do; empty if it need not
record ClaimedPlace(@Nullable VolumeClaim claim, String obstacle) {
    static ClaimedPlace of(View view, List<String> volumes) {
        List<VolumeClaim> claims =
                volumes.stream().flatMap(volume -> view.claim(volume).stream()).toList();
        if (claims.isEmpty()) {
            return new ClaimedPlace(null, "");
        }
        VolumeClaim first = claims.getFirst();
        for (VolumeClaim claim : claims) {
            if (claim.moving()) {
                return new ClaimedPlace(claim, "volume " + claim.volume() + " is being moved");
            }
            if (view.node(claim.node()).isEmpty()) {
                return new ClaimedPlace(claim, text(claim) + ", which has left the cluster");
            }
            if (!claim.node().equals(first.node())) {
                return new ClaimedPlace(first, text(first) + ", and " + text(claim));
            }
        }
        return new ClaimedPlace(first, "");
    }

    /// `volume data is on node2`.
    static String text(VolumeClaim claim) {
        return "volume " + claim.volume() + " is on " + claim.hostname();
    }
}
