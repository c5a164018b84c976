package belt.pki.tls;

import belt.core.BeltException;
import belt.pki.NodeIdentity;
import belt.pki.PkiProblem;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The current identity. Key managers and checks read it on each handshake, so that a renewed certificate is used
/// without a restart; open connections are not affected.
public final class CurrentIdentity implements Supplier<NodeIdentity> {
    private final AtomicReference<@Nullable NodeIdentity> current = new AtomicReference<>();

    /// No identity yet: the node is in no cluster.
    public CurrentIdentity() {}

    public CurrentIdentity(NodeIdentity identity) {
        current.set(identity);
    }

    /// The identity, if the node is in a cluster.
    public Optional<NodeIdentity> find() {
        return Optional.ofNullable(current.get());
    }

    /// @throws BeltException.MissingCredentials `pki.identity-missing` if the node is in no cluster
    @Override
    public NodeIdentity get() {
        var identity = current.get();
        if (identity == null) {
            throw new BeltException.MissingCredentials(
                    PkiProblem.IDENTITY_MISSING, "this node is not part of a cluster");
        }
        return identity;
    }

    /// Sets the current identity.
    public void replace(NodeIdentity identity) {
        current.set(identity);
    }

    /// Removes the identity after the node has left its cluster.
    public void clear() {
        current.set(null);
    }
}
