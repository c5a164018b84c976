package belt.client;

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
    /// A manager's status among the managers.
    ///
    /// @param reachability `reachable` or `unreachable`
    public record Standing(boolean leader, String reachability) {}

    /// A node without `TLSInfo` has that of the one before it.
    static List<NodeSummary> ofCompact(List<JsonObject> nodes) {
        Object last = null;
        for (JsonObject node : nodes) {
            Object own = node.find("Description", "TLSInfo");
            if (own != null) {
                last = own;
            } else if (last != null) {
                node.put(last, "Description", "TLSInfo");
            }
        }
        return nodes.stream().map(NodeSummary::of).toList();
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
}
