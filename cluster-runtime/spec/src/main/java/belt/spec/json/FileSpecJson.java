package belt.spec.json;

import belt.core.Bytes;
import belt.core.json.JsonObject;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.spec.ApiError;
import belt.spec.Rpc;
import java.util.Base64;

/// Reads and writes the specs of secrets and configs.
public final class FileSpecJson {
    private FileSpecJson() {}

    /// @throws ApiError 400 or 501 for unsupported specs
    public static FileSpec read(FileKind kind, JsonObject body) {
        JsonObject driver = body.object("Driver");
        if (body.has("Driver") && driver.text("Name").isEmpty()) {
            GoJson.rejectRequest(body, Rpc.invalidArgument(kind + " driver must have a name"));
        }
        if (body.has("Driver")) {
            GoJson.rejectRequest(
                    body,
                    Rpc.unimplemented(
                            kind
                                    + " driver "
                                    + driver.text("Name")
                                    + ": secret drivers are not supported"));
        }
        return new FileSpec(
                kind,
                body.text("Name"),
                EchoMarkers.unmark(body.textMap("Labels")),
                body.object("Templating").text("Name"),
                content(body.text("Data")));
    }

    private static Bytes content(String data) {
        try {
            return Bytes.of(Base64.getDecoder().decode(data));
        } catch (IllegalArgumentException e) { // its message may contain the content
            throw ApiError.badRequest("Data is not valid Base64");
        }
    }

    /// Empty content is omitted: the API never returns that of a secret.
    public static void members(JsonWriter o, FileSpec spec) {
        o.text("Name", spec.name());
        o.texts("Labels", spec.labels());
        o.textIfAny("Data", Base64.getEncoder().encodeToString(spec.content().toArray()));
        if (!spec.template().isEmpty()) {
            o.object("Templating", t -> t.text("Name", spec.template()));
        }
    }
}
