package belt.api;

import belt.api.SessionMessage.Hello;
import belt.api.SessionMessage.ManagerAddress;
import belt.core.Bytes;
import belt.core.Secret;
import belt.model.Availability;
import belt.model.ClusterId;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.Role;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Joining a cluster, on a stream without a client certificate.
public sealed interface JoinMessage extends Message {

    /// ↑ Asks for the cluster's root certificate, to be compared with the token's digest before any other message.
    record RootRequest() implements JoinMessage {}

    /// ↓ The root certificate in PEM.
    record RootReply(String rootCertificate) implements JoinMessage {}

    /// ↑ Asks to join.
    ///
    /// @param oldest oldest supported protocol version
    /// @param newest newest supported protocol version
    /// @param token the join token; decides the role
    /// @param request certificate request in PEM; only its public key is used
    /// @param hostname the node's name
    /// @param address its advertised address, without a port
    /// @param availability the desired availability
    /// @param former the certificate that it had in this cluster before it left, for the same key; empty if it had none
    /// @param description what the first {@link Hello} is going to report, except for the certificate: the leader then
    ///     stores the node once and not twice; null from outdated nodes
    record JoinRequest(
            int oldest,
            int newest,
            Secret token,
            String request,
            String hostname,
            String address,
            Availability availability,
            String former,
            @Nullable NodeDescription description)
            implements JoinMessage {}

    /// ↓ The node was accepted.
    ///
    /// @param certificate chain in PEM
    /// @param logKey encrypts the log of managers; empty for workers, and if the log is not encrypted
    /// @param challenge answered by a {@link KeyProof}; empty if the manager knows none
    record JoinReply(
            NodeId nodeId,
            ClusterId clusterId,
            Role role,
            String certificate,
            String rootCertificate,
            List<ManagerAddress> managers,
            Secret logKey,
            String challenge)
            implements JoinMessage {
        public JoinReply {
            managers = List.copyOf(managers);
        }

        public JoinReply(
                NodeId nodeId,
                ClusterId clusterId,
                Role role,
                String certificate,
                String rootCertificate,
                List<ManagerAddress> managers,
                Secret logKey) {
            this(nodeId, clusterId, role, certificate, rootCertificate, managers, logKey, "");
        }

        public JoinReply withChallenge(String text) {
            return new JoinReply(
                    nodeId, clusterId, role, certificate, rootCertificate, managers, logKey, text);
        }
    }

    /// ↓ Answers {@link JoinRequest}: the joining node is registered and waits for an operator's approval. It repeats
    /// the request, with the same key, until it is admitted or refused.
    ///
    /// @param again when to repeat the request
    record JoinWaiting(NodeId nodeId, Duration again) implements JoinMessage {}

    /// ↑ The node holds the key of the certificate in the {@link JoinReply}. What follows on this stream is its session, as
    /// if it had connected with that certificate.
    ///
    /// @param signature of the challenge
    record KeyProof(Bytes signature) implements JoinMessage {}
}
