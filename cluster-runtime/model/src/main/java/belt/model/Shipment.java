package belt.model;

/// The deployment that gave a service its version of a writable bind mount.
///
/// @param id unique, so that a node can distinguish a rollback from a new deployment of the same files
/// @param checkout identifies the project directory; it survives a rename, and differs for a copy or a new clone at the same path
/// @param fingerprint a digest of the metadata of the local files; empty unless the source is large
public record Shipment(String id, String project, String checkout, String fingerprint) {
    public Shipment(String id, String project, String checkout) {
        this(id, project, checkout, "");
    }

    public Shipment withFingerprint(String other) {
        return new Shipment(id, project, checkout, other);
    }
}
