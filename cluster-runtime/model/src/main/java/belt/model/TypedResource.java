package belt.model;

/// A {@link StoredResource} with its payload decoded.
///
/// @param secretId the id by which a service refers to the secret content; empty if there is none
public record TypedResource<T extends Record>(String name, Meta meta, T value, String secretId) {}
