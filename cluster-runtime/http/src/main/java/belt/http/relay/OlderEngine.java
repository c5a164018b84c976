package belt.http.relay;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.server.ApiVersion;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Translates requests of clients whose API version is newer than the engine's. Fields that the engine would silently
/// ignore are either translated or refused, so that a container is never created with other settings than requested.
/// The sources are the version histories of Docker's API documentation.
final class OlderEngine {
    static final int BODY_LIMIT_BYTES = 8 << 20;

    /// The request for the engine.
    ///
    /// @param body replaces the client's; null if that is forwarded unchanged
    /// @param networks further networks of a new container
    record Request(String rawQuery, @Nullable ByteBuffer body, FurtherNetworks networks) {
        static Request asSent(String rawQuery) {
            return new Request(rawQuery, null, FurtherNetworks.NONE);
        }
    }

    /// A translated body.
    record Body(ByteBuffer bytes, FurtherNetworks networks) {}

    /// A body field introduced in some version; `*` in the path matches every key or element.
    private record Field(String method, Pattern path, int sinceMinor, List<String> member) {}

    /// A query parameter introduced in some version.
    private record Parameter(String method, Pattern path, int sinceMinor, String name) {}

    private static final List<Object> ZERO_VALUES = List.of(Map.of(), List.of(), "", 0L, false);

    private static final String CREATE = "/containers/create";
    private static final String MOUNTS = "HostConfig.Mounts.*.";
    private static final String ENDPOINTS = "NetworkingConfig.EndpointsConfig.*.";

    private static final List<Field> FIELDS =
            List.of(
                    field(CREATE, 42, MOUNTS + "BindOptions.CreateMountpoint"),
                    field(CREATE, 43, "HostConfig.Annotations"),
                    field(CREATE, 44, "Healthcheck.StartInterval"),
                    field(CREATE, 44, MOUNTS + "BindOptions.ReadOnlyNonRecursive"),
                    field(CREATE, 44, MOUNTS + "BindOptions.ReadOnlyForceRecursive"),
                    field(CREATE, 44, ENDPOINTS + "MacAddress"),
                    field(CREATE, 45, MOUNTS + "VolumeOptions.Subpath"),
                    field(CREATE, 46, MOUNTS + "TmpfsOptions.Options"),
                    field(CREATE, 48, MOUNTS + "ImageOptions"),
                    field(CREATE, 48, ENDPOINTS + "GwPriority"),
                    field("/networks/[^/]+/connect", 44, "EndpointConfig.MacAddress"),
                    field("/networks/[^/]+/connect", 48, "EndpointConfig.GwPriority"),
                    field("/volumes/create", 42, "ClusterVolumeSpec"));

    private static final List<Parameter> PARAMETERS =
            List.of(
                    parameter("POST", CREATE, 41, "platform"),
                    parameter("POST", "/containers/[^/]+/(stop|restart)", 42, "signal"),
                    parameter("POST", "/images/.+/push", 46, "platform"),
                    parameter("GET", "/images/.+/history", 48, "platform"),
                    parameter("GET", "/images/(.+/)?get", 48, "platform"),
                    parameter("POST", "/images/load", 48, "platform"),
                    parameter("GET", "/images/.+/json", 49, "platform"),
                    parameter("DELETE", "/images/.+", 50, "platforms"),
                    parameter("POST", "/build/prune", 48, "max-used-space"),
                    parameter("POST", "/build/prune", 48, "min-free-space"));

    private static Field field(String path, int since, String member) {
        return new Field("POST", Pattern.compile(path), since, List.of(member.split("\\.")));
    }

    private static Parameter parameter(String method, String path, int since, String name) {
        return new Parameter(method, Pattern.compile(path), since, name);
    }

    /// Translates a request for the engine.
    ///
    /// @throws ApiError 400 for a field that cannot be translated
    Request translate(Exchange exchange, ApiVersion engine)
            throws IOException, InterruptedException {
        for (Parameter each : PARAMETERS) {
            if (engine.before(each.sinceMinor())
                    && each.method().equals(exchange.method())
                    && each.path().matcher(exchange.path()).matches()
                    && !exchange.query().text(each.name()).isEmpty()) {
                throw unknown(engine, each.sinceMinor(), "the parameter " + each.name());
            }
        }
        String query = OlderEngineQuery.translate(exchange, engine);
        if (!exchange.method().equals("POST") || !hasRules(exchange.path())) {
            return Request.asSent(query);
        }
        Body body = translateBody(exchange.path(), exchange.body(BODY_LIMIT_BYTES), engine);
        return new Request(query, body.bytes(), body.networks());
    }

    private static boolean hasRules(String path) {
        return path.equals("/networks/create")
                || FIELDS.stream().anyMatch(each -> each.path().matcher(path).matches());
    }

    static Body translateBody(String path, byte[] sent, ApiVersion engine) {
        JsonObject body = JsonBodies.findObject(sent).orElse(null);
        if (body == null) {
            return new Body(ByteBuffer.wrap(sent), FurtherNetworks.NONE);
        }
        boolean changed = false;
        FurtherNetworks networks = FurtherNetworks.NONE;
        if (path.equals(CREATE) && engine.before(44)) {
            networks = FurtherNetworks.takeFrom(body);
            changed = moveMacAddress(body) || !networks.isEmpty();
        }
        if (path.equals("/networks/create")) {
            changed = translateNetwork(body, engine);
        }
        refuseUnknown(path, body, engine);
        for (JsonObject endpoint : networks.endpoints().values()) {
            refuseUnknown("/networks/x/connect", FurtherNetworks.connect("", endpoint), engine);
        }
        return new Body(ByteBuffer.wrap(changed ? JsonBodies.document(body) : sent), networks);
    }

    private static void refuseUnknown(String path, JsonObject body, ApiVersion engine) {
        for (Field each : FIELDS) {
            if (engine.before(each.sinceMinor())
                    && each.path().matcher(path).matches()
                    && says(body.members(), each.member())) {
                throw unknown(engine, each.sinceMinor(), String.join(".", each.member()));
            }
        }
    }

    private static ApiError unknown(ApiVersion engine, int since, String what) {
        return ApiError.badRequest(
                "the engine of this node uses API "
                        + engine
                        + " and does not support "
                        + what
                        + ", which requires API 1."
                        + since);
    }

    /// Whether the member is set to anything but a zero value.
    private static boolean says(@Nullable Object value, List<String> member) {
        if (member.isEmpty()) {
            return value != null && !ZERO_VALUES.contains(value);
        }
        String first = member.getFirst();
        List<String> rest = member.subList(1, member.size());
        if (value instanceof List<?> elements) {
            return first.equals("*") && elements.stream().anyMatch(each -> says(each, rest));
        }
        return value instanceof Map<?, ?> members
                && members.entrySet().stream()
                        .filter(each ->
                                first.equals("*")
                                        || first.equalsIgnoreCase(String.valueOf(each.getKey())))
                        .anyMatch(each -> says(each.getValue(), rest));
    }

    /// Since 1.44 the MAC address belongs to an endpoint; before, the container had one, for its first network.
    private static boolean moveMacAddress(JsonObject body) {
        JsonObject endpoints = body.object("NetworkingConfig", "EndpointsConfig");
        List<String> names = endpoints.names();
        String address = names.size() == 1 ? endpoints.text(names.getFirst(), "MacAddress") : "";
        if (address.isEmpty()) {
            return false;
        }
        body.remove("NetworkingConfig", "EndpointsConfig", names.getFirst(), "MacAddress")
                .put(address, "MacAddress");
        return true;
    }

    private static boolean translateNetwork(JsonObject body, ApiVersion engine) {
        if (engine.before(48) && Boolean.FALSE.equals(body.find("EnableIPv4"))) {
            throw unknown(engine, 48, "networks without IPv4");
        }
        if (!engine.before(44)) {
            return false;
        }
        // since 1.44 names are always unique and clients no longer set this; older engines would
        // create a duplicate
        body.put(true, "CheckDuplicate");
        return true;
    }
}
