package belt.daemon.join;

import belt.core.RandomId;
import belt.model.Availability;
import belt.model.ClusterId;
import belt.model.ManagerPeer;
import belt.model.Membership;
import belt.model.Meta;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Role;
import belt.pki.CertificateRequest;
import belt.pki.CertificateRole;
import belt.pki.ClusterCa;
import belt.pki.Member;
import belt.pki.NodeIdentity;
import belt.pki.Pem;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The node with which a cluster begins, or continues from a backup.
///
/// @param node its object
/// @param identity its key and certificate
public record FirstManager(Node node, NodeIdentity identity) {
    /// What the machine is.
    ///
    /// @param description as it reports itself
    /// @param address its advertised address
    /// @param peer its addresses as a manager
    public record Machine(NodeDescription description, String address, ManagerPeer peer) {}

    /// Makes a node with a new id, and signs its certificate with the cluster's CA.
    ///
    /// @param validity of the certificate
    public static FirstManager of(
            ClusterCa ca,
            ClusterId cluster,
            Duration validity,
            Machine machine,
            Availability availability) {
        var id = new NodeId(RandomId.next());
        var request = CertificateRequest.create();
        var issued =
                ca.sign(
                        request.pem(),
                        new Member(cluster.value(), CertificateRole.MANAGER, id.value()),
                        List.of(machine.address()),
                        validity);
        var identity = NodeIdentity.of(request.privateKey(), issued.pem(), ca.trustedPem());
        // without it the leader would take its own node for one that has missed a new CA
        var tls =
                NodeDescription.TlsInfo.of(Pem.of(identity.roots().getFirst()), identity.issuer());
        var node =
                new Node(
                        id,
                        0,
                        Meta.NEW,
                        new NodeSpec("", Map.of(), Role.MANAGER, availability),
                        Role.MANAGER,
                        Membership.ACCEPTED,
                        machine.description().withTls(tls),
                        new NodeStatus(NodeState.UNKNOWN, "", machine.address()),
                        machine.peer());
        return new FirstManager(node, identity);
    }
}
