package belt.model;

import belt.core.Bytes;

/// A piece of belt's own state in the store. The store does not interpret the payload, so a manager preserves kinds and fields that a
/// later version has added.
///
/// @param kind the name of its {@link ResourceType}
/// @param name unique within its kind
public record StoredResource(String kind, String name, Meta meta, Bytes payload) {
    public StoredResource withMeta(Meta other) {
        return new StoredResource(kind, name, other, payload);
    }
}
