package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import java.time.Instant;

/// The certificate that a node last reported. Earlier ones cannot be recovered after they expire.
///
/// @param notBefore the start of its validity period
/// @param digest its SHA-256, which identifies a worker whose CA is no longer trusted; empty if an older node reported it
public record NodeCertificate(Instant notBefore, String digest) {
    /// Stored under the node's id.
    public static final ResourceType<NodeCertificate> KIND =
            new ResourceType<>(
                    "node-certificate",
                    NodeCertificate.class,
                    ResourceAccess.of(Level.ADMIN, Level.ADMIN));
}
