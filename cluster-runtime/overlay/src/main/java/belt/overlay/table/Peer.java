package belt.overlay.table;

import belt.api.NetworkMessage.Backend;
import belt.api.NetworkMessage.Endpoint;

/// Another node, as it is reached through one network.
///
/// @param network its id, or {@link #DIRECT}
/// @param host the node's address
public record Peer(String network, String host) {
    /// In place of a network, for tasks that are reached at a port of their node.
    public static final String DIRECT = "";

    public static Peer of(Endpoint endpoint) {
        return new Peer(endpoint.key().network(), endpoint.host());
    }

    public static Peer of(Backend backend) {
        return new Peer(DIRECT, backend.address());
    }
}
