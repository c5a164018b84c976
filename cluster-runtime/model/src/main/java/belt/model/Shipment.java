package belt.model;

import java.util.List;

/// The deployment that gave a service its version of a bind mount.
///
/// @param id unique, so that a node can distinguish a rollback from a new deployment of the same files; empty for a read-only bind
/// @param checkout identifies the project directory; it survives a rename, and differs for a copy or a new clone at the same path
/// @param sequence greater than that of the volume's other shipments when this one was planned
/// @param untracked files of a read-only bind that Git does not track, relative to the source
public record Shipment(
        String id, String project, String checkout, long sequence, List<String> untracked) {

    public Shipment {
        untracked = List.copyOf(untracked);
    }

    public Shipment(String id, String project, String checkout) {
        this(id, project, checkout, 0, List.of());
    }

    public Shipment forVolume(long newSequence) {
        return new Shipment(id, project, checkout, newSequence, List.of());
    }

    public Shipment forReadOnly(List<String> files) {
        return new Shipment("", project, checkout, 0, files);
    }
}
