package belt.client;

import belt.core.json.JsonObject;
import java.util.List;

/// A node's information about itself (`GET /belt/v1/node`).
///
/// @param version of its beltd
/// @param id empty while it is in no cluster
/// @param address by which other nodes reach it
/// @param state `inactive`, `pending`, `active`, `error`, `locked`
/// @param role "manager", "worker"; empty outside a cluster
/// @param leader whether it is the leader
/// @param error the reason for the state `error`; empty otherwise
/// @param managers addresses of the managers it knows, with the cluster port
/// @param ranges outside a cluster, its host's routes, addresses and name servers
/// @param caller outside a cluster, the address that this request came from; empty if unknown
public record NodeInfo(
        String version,
        String id,
        String address,
        String state,
        String role,
        boolean leader,
        String error,
        List<String> managers,
        List<String> ranges,
        String caller) {
    public NodeInfo {
        managers = List.copyOf(managers);
        ranges = List.copyOf(ranges);
    }

    static NodeInfo of(JsonObject node) {
        return new NodeInfo(
                node.text("Version"),
                node.text("NodeID"),
                node.text("Addr"),
                node.text("State"),
                node.text("Role"),
                node.flag("Leader"),
                node.text("Error"),
                node.objects("Managers").stream().map(each -> each.text("Addr")).toList(),
                node.texts("Ranges"),
                node.text("Caller"));
    }

    public boolean manager() {
        return role.equals("manager");
    }

    /// Whether it is in a cluster, or joining one.
    public boolean member() {
        return !state.isEmpty() && !state.equals("inactive");
    }

    public boolean locked() {
        return state.equals("locked");
    }

    public boolean failed() {
        return state.equals("error");
    }
}
