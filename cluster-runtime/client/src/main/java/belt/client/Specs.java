package belt.client;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.spec.ApiError;
import belt.spec.json.EchoMarkers;
import belt.spec.json.SpecCodec;
import java.util.function.UnaryOperator;

/// Connects {@link SpecCodec} to the client's JSON objects and exceptions.
final class Specs {
    private Specs() {}

    static <T> T decode(SpecCodec<T> codec, JsonObject json) {
        try {
            return codec.decode(json.members());
        } catch (ApiError e) {
            throw new BeltException.OperationFailed(
                            ClientProblem.NOT_UNDERSTOOD,
                            "cannot read the spec of '" + json.text("Name") + "': " + e.text(),
                            e)
                    .withRemedy("belt version --nodes");
        }
    }

    static <T> JsonObject encode(SpecCodec<T> codec, T spec) {
        return JsonObject.of(codec.encode(spec));
    }

    /// The body of an update that removes whatever the spec omits. The member stands for both markers.
    static JsonObject complete(JsonObject spec) {
        return JsonObject.of(spec.members())
                .remove("Labels", EchoMarkers.LABEL)
                .put(true, EchoMarkers.MEMBER);
    }

    static <T> JsonObject update(SpecCodec<T> codec, JsonObject stored, UnaryOperator<T> change) {
        return JsonObject.of(codec.update(stored.members(), change));
    }
}
