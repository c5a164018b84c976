package belt.client;

import belt.core.json.JsonObject;

/// A node that joined with a manager's ticket and waits to be accepted.
///
/// @param id the node's id
/// @param name its host name, as reported by the node
/// @param address its advertised address, as reported by the node
/// @param from the source address of its connection, as the manager saw it; empty if the ticket is gone
/// @param key the SHA-256 of its public key, in hexadecimal digits; empty if the ticket is gone
/// @param since when it first joined
public record WaitingNode(
        String id, String name, String address, String from, String key, String since) {
    static WaitingNode of(JsonObject node) {
        return new WaitingNode(
                node.text("ID"),
                node.text("Name"),
                node.text("Addr"),
                node.text("From"),
                node.text("Key"),
                node.text("Since"));
    }
}
