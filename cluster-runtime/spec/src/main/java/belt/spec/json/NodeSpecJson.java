package belt.spec.json;

import belt.core.json.JsonObject;
import belt.model.Availability;
import belt.model.NodeSpec;
import belt.model.Role;

/// Reads and writes a node's spec.

public final class NodeSpecJson {
    private NodeSpecJson() {}

    /// Reads a node's spec. Role and availability are mandatory, as in Docker.
    ///
    /// @throws belt.spec.ApiError 400 if one of them is missing or unknown
    public static NodeSpec read(JsonObject spec) {
        Availability availability = Words.availability(spec, "Availability");
        Role role = Words.role(spec, "Role");
        return new NodeSpec(
                spec.text("Name"), EchoMarkers.unmark(spec.textMap("Labels")), role, availability);
    }

    /// Writes the members of a spec.
    public static void members(JsonWriter o, NodeSpec spec) {
        o.textIfAny("Name", spec.name());
        o.texts("Labels", o.isRequest() ? spec.labels() : EchoMarkers.mark(spec.labels()));
        o.text("Role", Words.of(spec.role()));
        o.text("Availability", Words.of(spec.availability()));
    }
}
