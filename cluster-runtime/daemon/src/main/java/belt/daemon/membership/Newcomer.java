package belt.daemon.membership;

import belt.core.Bytes;
import belt.pki.Challenge;
import belt.pki.Member;
import java.security.PublicKey;
import java.util.Optional;

/// A node that was accepted a moment ago.
///
/// @param member as its new certificate names it
/// @param key of that certificate
/// @param challenge sent with the certificate
record Newcomer(Member member, PublicKey key, Challenge challenge) {
    /// The node, if the answer to the challenge shows that it holds the certificate's key.
    Optional<Member> prove(Bytes answer) {
        return challenge.isAnsweredBy(key, answer) ? Optional.of(member) : Optional.empty();
    }
}
