package belt.model;

import belt.core.Bytes;
import belt.core.codec.RecordCodec;

/// Gives the payload of a {@link StoredResource} a type.
///
/// @param name stored with each resource, so it must never change
/// @param type may only change as {@link RecordCodec} allows
public record ResourceType<T extends Record>(String name, Class<T> type, ResourceAccess access) {
    public StoredResource encode(String resourceName, T value) {
        return new StoredResource(
                name, resourceName, Meta.NEW, Bytes.of(RecordCodec.of(type).encode(value)));
    }

    public T decode(StoredResource resource) {
        return RecordCodec.of(type).decode(resource.payload().toArray());
    }

    public TypedResource<T> typed(StoredResource resource) {
        return new TypedResource<>(
                resource.name(), resource.meta(), decode(resource), resource.secretId());
    }
}
