package belt.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node of the cluster.
///
/// @param id its id
/// @param version of the object, for updates
/// @param hostname as the node reports it
/// @param role desired: `manager` or `worker`
/// @param availability `active`, `pause`, `drain`
/// @param state observed: `ready`, `down`, `unknown`, `disconnected`
/// @param address as the managers see it
/// @param engineVersion empty if unknown
/// @param standing null unless it is a manager
/// @param document the API's whole object
public record NodeSummary(
        String id,
        long version,
        String hostname,
        String role,
        String availability,
        String state,
        String address,
        String engineVersion,
        @Nullable Standing standing,
        JsonObject document) {
    private static final List<String> SHARED_IN_DESCRIPTION =
            List.of("Platform", "Resources", "Engine", "TLSInfo");

    /// A manager's status among the managers.
    ///
    /// @param reachability `reachable` or `unreachable`
    public record Standing(boolean leader, String reachability) {}

    /// A node has the members that it lacks from the one before it.
    static List<NodeSummary> ofCompact(List<JsonObject> nodes) {
        var whole = new ArrayList<NodeSummary>(nodes.size());
        JsonObject before = JsonObject.empty();
        for (JsonObject node : nodes) {
            JsonObject description = node.object("Description");
            for (String name : SHARED_IN_DESCRIPTION) {
                inherit(description, name, before.find("Description", name));
            }
            inherit(node, "Spec", before.find("Spec"));
            before = node.put(description, "Description");
            whole.add(of(node));
        }
        return Collections.unmodifiableList(whole);
    }

    private static void inherit(JsonObject heir, String name, @Nullable Object value) {
        if (value != null) {
            heir.members().putIfAbsent(name, value);
        }
    }

    static NodeSummary of(JsonObject node) {
        return new NodeSummary(
                node.text("ID"),
                node.number("Version", "Index"),
                node.text("Description", "Hostname"),
                node.text("Spec", "Role"),
                node.text("Spec", "Availability"),
                node.text("Status", "State"),
                node.text("Status", "Addr"),
                node.text("Description", "Engine", "EngineVersion"),
                node.has("ManagerStatus")
                        ? new Standing(
                                node.flag("ManagerStatus", "Leader"),
                                node.text("ManagerStatus", "Reachability"))
                        : null,
                node);
    }

    public boolean leader() {
        return standing != null && standing.leader();
    }

    public boolean manager() {
        return standing != null;
    }

    public boolean ready() {
        return state.equals("ready");
    }

    /// The leader's reason for that state; may be empty.
    public String message() {
        return document.text("Status", "Message");
    }

    /// Whether it joined with a manager's ticket and waits to be accepted.
    public boolean waits() {
        return document.text("Membership").equals("pending");
    }

    /// The name of its site; empty for the default site.
    public String site() {
        return document.text("Description", "BeltSite");
    }

    /// The address at which other sites reach it; empty if it has none.
    public String publicAddress() {
        return document.text("Description", "BeltPublicAddr");
    }

    /// Whether its beltd supports clusters of several sites.
    public boolean knowsSites() {
        return document.has("Description", "BeltMTU");
    }

    /// Whether its beltd serves routes when it leads.
    public boolean knowsRoutes() {
        return document.flag("Description", "BeltRoutes");
    }

    /// Whether it has an engine, and a beltd that keeps the cluster's own images.
    public boolean keepsImages() {
        return document.flag("Description", "BeltImages");
    }

    /// The spec, for changes that are sent back.
    public JsonObject spec() {
        return document.object("Spec");
    }

    /// Whether the node supports volume identities. Always false while the leader does not.
    public boolean knowsVolumes() {
        return document.flag("Description", "BeltVolumes");
    }
}
