package belt.http.json;

import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.spec.ApiError;
import belt.spec.json.GoJson;
import belt.spec.json.JsonWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/// Parses the bodies of requests and writes those of responses.
public final class JsonBodies {
    private static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                    // half of a pair of surrogates is then escaped, too
                    .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
                    .build();

    private JsonBodies() {}

    /// @throws ApiError 400 if the body is not one JSON object
    public static JsonObject parse(byte[] body) {
        if (body.length == 0) {
            throw ApiError.badRequest("invalid JSON: got EOF while reading request body");
        }
        try {
            return switch (JsonObject.parseAny(body)) {
                case null -> GoJson.request(Map.of());
                case Map<?, ?> members -> GoJson.request(members);
                default -> throw ApiError.badRequest("invalid JSON: expected an object");
            };
        } catch (IOException e) {
            throw ApiError.badRequest("invalid JSON: " + e.getMessage());
        }
    }

    /// The object in a text; empty for anything else, so that the engine can report the error more precisely.
    public static Optional<JsonObject> findObject(byte[] text) {
        try {
            return Optional.of(JsonObject.parse(text));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// A {@link JsonObject}, map or list as a document with Go's trailing line feed.
    public static byte[] document(@Nullable Object tree) {
        return (Json.compact(tree) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /// One document with Go's trailing line feed.
    public static byte[] bytes(Consumer<JsonWriter> body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
        write(bytes, body);
        return bytes.toByteArray();
    }

    /// One document with Go's trailing line feed; the stream stays open.
    public static void write(OutputStream to, Consumer<JsonWriter> body) {
        try (JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), to)) {
            body.accept(new JsonWriter(new JacksonSink(generator)));
            generator.writeRaw('\n');
        } catch (JacksonIOException e) {
            throw new UncheckedIOException(e.getCause());
        }
    }
}
