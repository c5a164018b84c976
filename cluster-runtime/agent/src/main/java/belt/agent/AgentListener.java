package belt.agent;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.api.NetworkMessage;
import belt.api.NetworkMessage.Subscriptions;
import belt.api.RoleMessage;
import belt.api.SessionMessage;
import belt.model.Role;

/// Receives the agent's events for the daemon. Called on the transport's threads; it must not block.
public interface AgentListener {
    /// The session is open.
    default void connected(SessionMessage.Welcome welcome) {}

    /// The session is lost; the agent reconnects automatically.
    default void disconnected(String why) {}

    /// The desired role of this node: sent with every welcome, and when it changes.
    default void roleWanted(Role role) {}

    /// The node was removed from the cluster: its tasks are being stopped, and the agent does not reconnect.
    default void removed(String text) {}

    /// A message for the daemon: {@link CertificateMessage.RenewReply}, {@link RoleMessage.RaftJoined}, {@link RoleMessage.RaftLeft},
    /// {@link Message.Refusal}.
    default void received(Message message) {}

    /// Changes to the cluster's networks. They arrive before the tasks that need them.
    default void networks(NetworkMessage.NetworkUpdate update) {}

    /// The published ports of the whole cluster; for the forwarder.
    default void ingress(NetworkMessage.IngressTable table) {}

    /// The node's subscriptions on on-demand networks, for the first message of a session.
    default Subscriptions subscriptions() {
        return Subscriptions.NONE;
    }

    /// Whether this machine may act as the node. Only the original resumes its tasks without a session.
    default SessionMessage.Origin origin() {
        return SessionMessage.Origin.ORIGINAL;
    }
}
