package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.time.Instant;

/// The certificate that a node last reported. Earlier ones cannot be recovered after they expire. A node that still has its first
/// certificate has no record.
///
/// @param notBefore the start of its validity period
public record NodeCertificate(Instant notBefore) {
    /// Stored under the node's id.
    public static final ResourceType<NodeCertificate> KIND =
            new ResourceType<>("node-certificate", NodeCertificate.class, ResourceAccess.INTERNAL);
}
