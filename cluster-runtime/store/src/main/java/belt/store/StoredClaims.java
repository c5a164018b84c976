package belt.store;

import belt.model.Meta;
import belt.model.NodeId;
import belt.model.VolumeClaim;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The rules of claims on volumes, applied identically on every manager.
final class StoredClaims {
    private final Tables tables;

    StoredClaims(Tables tables) {
        this.tables = tables;
    }

    /// Why a task that needs a volume may not be placed on a node; empty if it may.
    Optional<String> refusal(String volume, NodeId node) {
        if (tables.node(node).isEmpty()) {
            return Optional.of("node " + node + " is gone");
        }
        return tables.claim(volume)
                .filter(claim -> claim.moving() || !claim.node().equals(node))
                .map(claim -> "volume " + volume + " is claimed on " + claim.hostname());
    }

    void claim(String volume, NodeId node, Instant at, List<Change> changes) {
        if (tables.claim(volume).isEmpty()) {
            tables.node(node).ifPresent(there -> put(VolumeClaim.of(volume, there), at, changes));
        }
    }

    void put(VolumeClaim claim, Instant at, List<Change> changes) {
        VolumeClaim before = tables.claim(claim.volume()).orElse(null);
        VolumeClaim after =
                claim.withMeta(
                        (before == null ? Meta.NEW : before.meta()).next(tables.version, at));
        tables.put(after);
        changes.add(new Change.OfClaim(before, after));
    }

    void remove(String volume, List<Change> changes) {
        tables.claim(volume)
                .ifPresent(before -> {
                    tables.removeClaim(volume);
                    changes.add(new Change.OfClaim(before, null));
                });
    }
}
