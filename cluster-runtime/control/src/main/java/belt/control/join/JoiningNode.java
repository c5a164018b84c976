package belt.control.join;

import belt.api.JoinMessage;
import belt.model.Cluster;
import belt.model.EngineDescription;
import belt.model.Membership;
import belt.model.Meta;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeDescription.TlsInfo;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Platform;
import belt.model.Resources;
import belt.model.Role;
import java.util.List;
import java.util.Map;

/// The node object of a machine that has just joined, or waits for approval: it holds only what the request contains.
final class JoiningNode {
    private static final String WAITS = "waits for an operator's approval";

    private JoiningNode() {}

    /// @param tls of the certificate that it gets
    static Node accepted(
            NodeId id, Role role, JoinMessage.JoinRequest request, Cluster cluster, TlsInfo tls) {
        Node node = node(id, role, Membership.ACCEPTED, "", request, cluster);
        NodeDescription told = request.description();
        return told != null && told.hostname().equals(request.hostname())
                ? node.withDescription(told.withTls(tls))
                : node;
    }

    /// A pending manager. It counts as a worker until it is accepted, so that it is not counted among the managers.
    static Node pending(NodeId id, JoinMessage.JoinRequest request, Cluster cluster) {
        return node(id, Role.WORKER, Membership.PENDING, WAITS, request, cluster);
    }

    /// A node that was here before, with its labels.
    static Node returning(Node former, Role role, JoinMessage.JoinRequest request) {
        return former.withSpec(
                        former.spec().withRole(role).withAvailability(request.availability()))
                .withRole(role, null)
                .withStatus(new NodeStatus(NodeState.UNKNOWN, "", request.address()));
    }

    private static Node node(
            NodeId id,
            Role role,
            Membership membership,
            String message,
            JoinMessage.JoinRequest request,
            Cluster cluster) {
        var description =
                new NodeDescription(
                        request.hostname(),
                        new Platform("", ""),
                        Resources.NONE,
                        new EngineDescription("", Map.of(), List.of()),
                        new TlsInfo(cluster.rootCertificate(), "", ""),
                        "",
                        List.of());
        return new Node(
                id,
                0,
                Meta.NEW,
                new NodeSpec("", Map.of(), role, request.availability()),
                role,
                membership,
                description,
                new NodeStatus(NodeState.UNKNOWN, message, request.address()),
                null);
    }
}
