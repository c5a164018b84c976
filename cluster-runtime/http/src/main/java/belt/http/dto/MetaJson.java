package belt.http.dto;

import belt.model.Meta;
import belt.spec.json.JsonWriter;

/// Writes the members common to all objects.
final class MetaJson {
    private MetaJson() {}

    static void members(JsonWriter o, String id, Meta meta) {
        o.text("ID", id);
        o.object("Version", v -> v.numberIfAny("Index", meta.version()));
        o.time("CreatedAt", meta.createdAt());
        o.time("UpdatedAt", meta.updatedAt());
    }
}
