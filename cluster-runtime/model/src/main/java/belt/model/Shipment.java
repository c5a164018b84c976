package belt.model;

/// The deployment that gave a service its version of a writable bind mount.
///
/// @param id unique, so that a node can distinguish a rollback from a new deployment of the same files
/// @param checkout identifies the project directory; it survives a rename, and differs for a copy or a new clone at the same path
public record Shipment(String id, String project, String checkout) {}
