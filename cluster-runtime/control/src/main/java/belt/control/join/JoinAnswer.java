package belt.control.join;

import belt.api.JoinMessage;
import belt.api.Message;
import belt.pki.Member;
import java.security.PublicKey;

/// The leader's decision on a join request.
public sealed interface JoinAnswer {
    /// What is sent to the node.
    Message message();

    /// The node has a certificate now.
    ///
    /// @param member as the certificate names it
    /// @param key the one that the certificate is for
    record Admitted(JoinMessage.JoinReply message, Member member, PublicKey key)
            implements JoinAnswer {}

    /// The node is refused, or has to ask again.
    record NotAdmitted(Message message) implements JoinAnswer {}
}
