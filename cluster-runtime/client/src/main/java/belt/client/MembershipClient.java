package belt.client;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.Words;
import belt.core.json.JsonObject;
import belt.model.Availability;
import belt.model.NodeSpec;
import belt.spec.json.SpecCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Creates a cluster, and lets nodes join and leave it.
public final class MembershipClient {
    private final ApiRequests api;

    MembershipClient(ApiRequests api) {
        this.api = api;
    }

    /// Initialises a cluster on this node.
    ///
    /// @param advertise the address by which other nodes reach it; empty = as configured on the node
    /// @param pool the ranges that networks get their subnets from; empty = the node's default
    /// @param maskLength the prefix length of a new network
    /// @param expectedNodes the number of nodes to size the ingress network for; 0 if unknown
    /// @return the node's id
    public String init(String advertise, List<String> pool, int maskLength, int expectedNodes) {
        var body =
                JsonObject.empty()
                        .put("0.0.0.0:2377", "ListenAddr")
                        .put(advertise, "AdvertiseAddr")
                        .put(pool, "DefaultAddrPool")
                        .put((long) maskLength, "SubnetSize")
                        .put((long) expectedNodes, "BeltExpectedNodes")
                        .put(JsonObject.empty(), "Spec");
        try {
            return String.valueOf(JsonObject.parseAny(api.post("/swarm/init", body)));
        } catch (IOException e) {
            throw api.notUnderstood(e);
        }
    }

    /// Joins this node to a cluster.
    ///
    /// @param managers their addresses with the cluster port
    /// @return false if the join takes longer than the request, and continues in the background
    public boolean join(List<String> managers, Secret token, String advertise) {
        return join(managers, token, advertise, Availability.ACTIVE);
    }

    /// The same for a node that starts with this availability.
    public boolean join(
            List<String> managers, Secret token, String advertise, Availability availability) {
        try {
            api.post(
                    "/swarm/join",
                    JsonObject.empty()
                            .put("0.0.0.0:2377", "ListenAddr")
                            .put(advertise, "AdvertiseAddr")
                            .put(managers, "RemoteAddrs")
                            .put(Words.lower(availability), "Availability")
                            .put(token.reveal(), "JoinToken"));
            return true;
        } catch (BeltException e) {
            if (ApiFailure.isJoinPending(e)) {
                return false;
            }
            throw e;
        }
    }

    /// Tells a node that has lost its managers where they answer now. One that has a session ignores it.
    ///
    /// @param managers their addresses with the cluster port, as this node reaches them
    public void suggestManagers(List<String> managers) {
        api.post("/belt/v1/managers", JsonObject.empty().put(managers, "Addresses"));
    }

    /// Frees the port on which a new worker passes its node bundle on.
    public void stopServingBundle() {
        api.delete("/belt/v1/bundle-server");
    }

    public void leave(boolean force) {
        api.post("/swarm/leave" + (force ? "?force=1" : ""));
    }

    /// Creates a join ticket, or changes its machines and expiry.
    ///
    /// @param id the digest of its text: {@code JoinToken.id()}
    /// @param role `worker` or `manager`
    /// @param batch identifies the group of machines
    /// @param names the machines that may join, once each
    /// @param valid how long it is valid from now on
    /// @param specs the initial labels and availability, by machine name
    public void putTicket(
            String id,
            String role,
            String batch,
            List<String> names,
            Duration valid,
            Map<String, NodeSpec> specs) {
        var nodes =
                names.stream()
                        .filter(specs::containsKey)
                        .map(name ->
                                Map.of(
                                        "Name",
                                        name,
                                        "Spec",
                                        SpecCodec.NODE.encode(
                                                Objects.requireNonNull(specs.get(name)))))
                        .toList();
        api.put(
                "/belt/v1/tickets/" + id,
                JsonObject.empty()
                        .put(role, "Role")
                        .put(batch, "Batch")
                        .put(names, "Names")
                        .put(nodes, "Nodes")
                        .put(valid.toSeconds(), "Seconds"));
    }

    /// Revokes a ticket; has no effect if there is none.
    public void removeTicket(String id) {
        api.delete("/belt/v1/tickets/" + id);
    }

    /// Nodes that joined with a manager's ticket and wait to be accepted.
    public List<WaitingNode> waiting() {
        return api.getList("/belt/v1/waiting").stream().map(WaitingNode::of).toList();
    }

    /// Accepts a waiting node.
    public void accept(String node) {
        api.post("/belt/v1/nodes/" + node + "/accept");
    }
}
