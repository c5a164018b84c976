package belt.model;

import belt.core.Bytes;

/// A piece of belt's own state in the store. The store does not interpret the payload, so a manager preserves kinds and fields that a
/// later version has added.
///
/// @param kind the name of its {@link ResourceType}
/// @param name unique within its kind
/// @param secretId the id by which a service refers to the secret content; empty if there is none
/// @param sealed the secret content, encrypted with {@link Cluster#dataKey()} like that of a secret. The payload must not contain secrets
public record StoredResource(
        String kind, String name, Meta meta, Bytes payload, String secretId, Bytes sealed) {
    /// A resource without secret content.
    public StoredResource(String kind, String name, Meta meta, Bytes payload) {
        this(kind, name, meta, payload, "", Bytes.empty());
    }

    public StoredResource withMeta(Meta other) {
        return new StoredResource(kind, name, other, payload, secretId, sealed);
    }

    public StoredResource withSecret(String id, Bytes content) {
        return new StoredResource(kind, name, meta, payload, id, content);
    }
}
