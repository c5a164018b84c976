package belt.control.scheduler;

import belt.control.volume.BindVolumes;
import belt.control.volume.VolumeLocations;
import belt.model.Node;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.TaskVolume;
import belt.model.VolumeClaim;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Where the claimed volumes of a task are.
///
/// @param volumes those that have a claim, or get one when the task is placed
/// @param claims stored ones, and future ones for volumes that already have data on a node
/// @param obstacle why the task has to wait whatever the nodes can do; empty if it need not
record ClaimedPlace(List<String> volumes, List<VolumeClaim> claims, String obstacle) {
    static ClaimedPlace of(View view, ServiceSpec spec, long slot) {
        List<String> volumes =
                new ServiceVolumes(spec)
                        .inSlot(slot).stream()
                                .filter(each ->
                                        each.requestsClaim() || view.claim(each.name()).isPresent())
                                .map(TaskVolume::name)
                                .toList();
        var claims = new ArrayList<VolumeClaim>();
        for (String volume : volumes) {
            Optional<VolumeClaim> stored = view.claim(volume);
            stored.filter(claim -> !BindVolumes.isAbandoned(view, claim)).ifPresent(claims::add);
            List<Node> holders =
                    stored.isPresent() ? List.of() : VolumeLocations.holders(view, volume);
            if (holders.size() > 1) {
                return new ClaimedPlace(
                        volumes, List.of(), VolumeLocations.severalCopies(volume, holders));
            }
            holders.forEach(node -> claims.add(VolumeClaim.of(volume, node)));
        }
        return new ClaimedPlace(
                volumes,
                claims,
                claims.stream()
                        .flatMap(claim -> findObstacle(view, claim, claims.getFirst()).stream())
                        .findFirst()
                        .orElse(""));
    }

    private static Optional<String> findObstacle(View view, VolumeClaim claim, VolumeClaim first) {
        if (claim.moving()) {
            return Optional.of("volume " + claim.volume() + " is being moved");
        }
        Optional<String> conflict = VolumeLocations.findConflict(view, claim);
        if (conflict.isPresent()) {
            return conflict;
        }
        if (view.node(claim.node()).isEmpty()) {
            return Optional.of(text(claim) + ", which has left the cluster");
        }
        return claim.node().equals(first.node())
                ? Optional.empty()
                : Optional.of(text(first) + ", and " + text(claim));
    }

    /// `volume data is on node2`.
    static String text(VolumeClaim claim) {
        return "volume " + claim.volume() + " is on " + claim.hostname();
    }
}
