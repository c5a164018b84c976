package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.VolumeIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How the volume on a claim's node differs from the claim. No task starts on such a volume, and no move copies it.
public enum ClaimMismatch {
    MISSING("is missing"),
    DIFFERENT("is not the copy that was claimed"),
    OUTDATED("is an outdated copy"),
    AMBIGUOUS("is one of several copies");

    private final String description;

    ClaimMismatch(String description) {
        this.description = description;
    }

    /// @param reports by node id. Nothing is found if the claim's node has none
    public static Optional<ClaimMismatch> find(
            ClaimSummary claim, Map<String, NodeVolumes> reports) {
        NodeVolumes report = reports.get(claim.nodeId());
        if (report == null || claim.adopting()) {
            return Optional.empty();
        }
        LocalVolume own = report.find(claim.volume()).orElse(null);
        List<LocalVolume> all =
                reports.values().stream()
                        .flatMap(each -> each.find(claim.volume()).stream())
                        .toList();
        VolumeIdentity claimed = claim.identity();
        if (own != null && own.superseded()) {
            return Optional.of(OUTDATED);
        }
        if (claimed == null) {
            if (all.stream().filter(LocalVolume::hasCurrentData).count() > 1) {
                return Optional.of(AMBIGUOUS);
            }
            boolean elsewhere =
                    (own == null && report.retained().contains(claim.volume()))
                            || all.stream().anyMatch(LocalVolume::hasCurrentData);
            return (own == null || own.empty()) && elsewhere
                    ? Optional.of(MISSING)
                    : Optional.empty();
        }
        if (own == null) {
            return Optional.of(MISSING);
        }
        if (!claimed.equals(own.identity())) {
            return Optional.of(DIFFERENT);
        }
        return all.stream()
                        .anyMatch(each ->
                                !each.superseded()
                                        && each.identity() != null
                                        && each.identity().generation() > claimed.generation())
                ? Optional.of(OUTDATED)
                : Optional.empty();
    }

    /// The same with what the claim's node has now, instead of its last report.
    public static Optional<ClaimMismatch> findNow(
            ClaimSummary claim, ClusterClient manager, ClusterClient node) {
        var reports = new HashMap<>(manager.volumes().reported());
        reports.remove(claim.nodeId());
        node.disk().volumes().ifPresent(live -> reports.put(claim.nodeId(), live));
        return find(claim, reports);
    }

    BeltException refusal(ClaimSummary claim) {
        return new BeltException.Refused(
                        VolumeProblem.CANNOT_MOVE,
                        "volume " + claim.volume() + " on " + claim.hostname() + " " + description)
                .withDetail(
                        "restore it, bring back a retained copy, or choose a node's content with: belt volume move --no-copy "
                                + claim.volume()
                                + " NODE")
                .withRemedy("belt volume ls --retained");
    }
}
