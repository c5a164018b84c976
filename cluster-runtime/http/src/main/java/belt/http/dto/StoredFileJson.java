package belt.http.dto;

import belt.core.Bytes;
import belt.model.FileSpec;
import belt.model.StoredFile;
import belt.spec.json.EchoMarkers;
import belt.spec.json.FileSpecJson;
import belt.spec.json.JsonWriter;
import org.jspecify.annotations.Nullable;

/// Writes secrets and configs.
public final class StoredFileJson {
    private StoredFileJson() {}

    /// @param content a config's; null for a secret, whose content is never shown
    public static void write(JsonWriter out, StoredFile file, @Nullable Bytes content) {
        out.object(o -> {
            MetaJson.members(o, file.id(), file.meta());
            o.object(
                    "Spec",
                    s ->
                            FileSpecJson.members(
                                    s,
                                    new FileSpec(
                                            file.kind(),
                                            file.name(),
                                            EchoMarkers.mark(file.labels()),
                                            file.template(),
                                            content == null ? Bytes.empty() : content)));
        });
    }
}
