package belt.model;

import belt.core.Bytes;
import org.jspecify.annotations.Nullable;

/// A compare-and-set write of one resource.
///
/// @param expectedVersion 0 if the resource must not exist yet
/// @param payload null to remove the resource
/// @param secret the new secret content, not yet encrypted; null to keep the stored content
public record ResourceChange(
        ResourceType<?> type,
        String name,
        long expectedVersion,
        @Nullable Bytes payload,
        @Nullable Bytes secret) {
    public static <T extends Record> ResourceChange put(
            ResourceType<T> type, String name, long expectedVersion, T value) {
        return new ResourceChange(
                type, name, expectedVersion, type.encode(name, value).payload(), null);
    }

    public static ResourceChange remove(ResourceType<?> type, String name, long expectedVersion) {
        return new ResourceChange(type, name, expectedVersion, null, null);
    }

    public ResourceChange withSecret(Bytes content) {
        return new ResourceChange(type, name, expectedVersion, payload, content);
    }
}
