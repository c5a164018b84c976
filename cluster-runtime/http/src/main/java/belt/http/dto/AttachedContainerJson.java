package belt.http.dto;

import belt.core.json.JsonObject;
import belt.model.AttachedContainer;
import belt.model.NetworkAttachment;
import belt.model.NodeId;
import belt.spec.json.JsonWriter;

/// Reads and writes a container without a service, as sent between managers.
public final class AttachedContainerJson {
    private AttachedContainerJson() {}

    public static void write(JsonWriter out, AttachedContainer container) {
        out.object(o -> {
            o.text("ID", container.id());
            o.text("NodeID", container.node().value());
            o.text("Container", container.container());
            o.array("Aliases", container.aliases(), JsonWriter::value);
            o.text("NetworkID", container.attachment().network());
            o.array("Addresses", container.attachment().addresses(), JsonWriter::value);
        });
    }

    /// @throws belt.spec.ApiError 400 for malformed input
    public static AttachedContainer read(JsonObject body) {
        return new AttachedContainer(
                body.text("ID"),
                new NodeId(body.text("NodeID")),
                body.text("Container"),
                body.texts("Aliases"),
                new NetworkAttachment(body.text("NetworkID"), body.texts("Addresses")));
    }
}
