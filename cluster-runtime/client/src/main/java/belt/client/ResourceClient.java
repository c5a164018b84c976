package belt.client;

import static belt.client.ApiRequests.retried;
import static belt.client.ApiRequests.word;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Secret;
import belt.core.codec.MalformedException;
import belt.core.json.JsonObject;
import belt.model.Meta;
import belt.model.ResourceType;
import belt.model.StoredResource;
import belt.model.TypedResource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// belt's own state in the cluster.
public final class ResourceClient {
    private final ApiRequests api;

    ResourceClient(ApiRequests api) {
        this.api = api;
    }

    /// Sorted by name. Empty if the leader does not know the kind.
    public <T extends Record> List<TypedResource<T>> list(ResourceType<T> type) {
        return list(type, "");
    }

    public <T extends Record> List<TypedResource<T>> list(ResourceType<T> type, String namePrefix) {
        try {
            return api.getList(Read.resources(type, namePrefix).target()).stream()
                    .map(json -> decode(type, json))
                    .toList();
        } catch (BeltException.NotFound _) {
            return List.of();
        }
    }

    public <T extends Record> Optional<T> find(ResourceType<T> type, String name) {
        return named(list(type, name), name).map(TypedResource::value);
    }

    /// Reads a resource, applies a function and writes the result, and starts over if another client wrote in between.
    ///
    /// @param change receives and returns an empty value for a resource that does not exist
    /// @return the value that is now stored
    public <T extends Record> Optional<T> change(
            ResourceType<T> type, String name, UnaryOperator<Optional<T>> change) {
        return retried(() -> {
            Optional<TypedResource<T>> seen = named(list(type, name), name);
            Optional<T> before = seen.map(TypedResource::value);
            Optional<T> after = change.apply(before);
            if (!after.equals(before)) {
                long version = seen.map(each -> each.meta().version()).orElse(0L);
                after.ifPresentOrElse(
                        value -> write(type, name, version, body(type.encode(name, value))),
                        () -> api.delete(path(type, name, version)));
            }
            return after;
        });
    }

    /// Creates or replaces a resource, whatever its current value.
    public <T extends Record> void put(ResourceType<T> type, String name, T value) {
        change(type, name, _ -> Optional.of(value));
    }

    /// Has no effect if the resource does not exist.
    public <T extends Record> void remove(ResourceType<T> type, String name) {
        change(type, name, _ -> Optional.empty());
    }

    /// Creates or replaces a resource and its secret content.
    public <T extends Record> void put(ResourceType<T> type, String name, T value, Secret content) {
        JsonObject body =
                body(type.encode(name, value))
                        .put(
                                Base64.getEncoder()
                                        .encodeToString(
                                                content.reveal().getBytes(StandardCharsets.UTF_8)),
                                "Secret");
        retried(() -> {
            long version =
                    named(list(type, name), name).map(each -> each.meta().version()).orElse(0L);
            return write(type, name, version, body);
        });
    }

    /// Creates a resource with secret content, unless one of this name exists.
    ///
    /// @return the id by which a service mounts the content
    public <T extends Record> String ensureSecret(
            ResourceType<T> type, String name, T value, Secret content) {
        String data =
                Base64.getEncoder()
                        .encodeToString(content.reveal().getBytes(StandardCharsets.UTF_8));
        StoredResource resource = type.encode(name, value);
        if (find(type, name).isEmpty()) {
            write(type, name, 0, body(resource).put(data, "Secret"));
        }
        return named(list(type, name), name)
                .orElseThrow(() ->
                        new BeltException.Conflict(
                                ClientProblem.CONFLICT,
                                type.name() + " " + name + " was removed by another client"))
                .secretId();
    }

    private byte[] write(ResourceType<?> type, String name, long version, JsonObject body) {
        try {
            return api.put(path(type, name, version), body);
        } catch (BeltException.NotFound _) {
            throw new BeltException.Refused(
                            ClientProblem.NOT_UNDERSTOOD,
                            "a manager's beltd is too old to store " + type.name() + " resources")
                    .withRemedy("belt upgrade");
        }
    }

    private <T extends Record> TypedResource<T> decode(ResourceType<T> type, JsonObject json) {
        try {
            var meta =
                    new Meta(
                            json.number("Version"),
                            Instant.parse(json.text("CreatedAt")),
                            Instant.parse(json.text("UpdatedAt")));
            return type.typed(
                    new StoredResource(
                            type.name(),
                            json.text("Name"),
                            meta,
                            Bytes.of(Base64.getDecoder().decode(json.text("Payload"))),
                            json.text("SecretID"),
                            Bytes.empty()));
        } catch (MalformedException | IllegalArgumentException | DateTimeException e) {
            throw api.notUnderstood(new IOException(type.name() + ": " + e.getMessage(), e));
        }
    }

    private static <T extends Record> Optional<TypedResource<T>> named(
            List<TypedResource<T>> all, String name) {
        return all.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    private static JsonObject body(StoredResource resource) {
        return JsonObject.empty()
                .put(Base64.getEncoder().encodeToString(resource.payload().toArray()), "Payload");
    }

    static String path(ResourceType<?> type) {
        return "/belt/v1/resources/" + type.name();
    }

    private static String path(ResourceType<?> type, String name, long version) {
        return path(type) + "/" + word(name) + "?version=" + version;
    }
}
