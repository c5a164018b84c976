package belt.client;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.NodeDescription;
import belt.spec.ApiError;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.function.Function;

/// Reads values that a newer or older manager may spell differently or omit.
final class ApiValues {
    private ApiValues() {}

    /// The constant with this name, or the fallback if this version does not have one.
    static <E extends Enum<E>> E constant(String name, E fallback) {
        for (E each : fallback.getDeclaringClass().getEnumConstants()) {
            if (each.name().equalsIgnoreCase(name)) {
                return each;
            }
        }
        return fallback;
    }

    /// The epoch if the text is not a timestamp.
    static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }

    static NodeDescription.TlsInfo tls(JsonObject info) {
        return new NodeDescription.TlsInfo(
                info.text("TrustRoot"),
                info.text("CertIssuerSubject"),
                info.text("CertIssuerPublicKey"));
    }

    /// Reads a part of a response with the shared codec.
    static <T> T read(JsonObject json, Function<JsonObject, T> reader) {
        try {
            return reader.apply(json);
        } catch (ApiError e) {
            throw new BeltException.OperationFailed(
                            ClientProblem.NOT_UNDERSTOOD,
                            "cannot read the manager's response: " + e.text(),
                            e)
                    .withRemedy("belt version --nodes");
        }
    }
}
