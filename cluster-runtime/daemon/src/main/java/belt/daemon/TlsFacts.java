package belt.daemon;

import belt.model.NodeDescription.TlsInfo;
import belt.pki.NodeIdentity;
import belt.pki.Pem;
import belt.pki.tls.CurrentIdentity;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The certificate data of a node for `node inspect`, by which the leader also sees whether the node follows a rotation
/// of the CA. Derived once for each identity.
public final class TlsFacts implements Supplier<TlsInfo> {
    private record Known(NodeIdentity identity, TlsInfo info) {}

    private static final TlsInfo NONE = new TlsInfo("", "", "");

    private final CurrentIdentity identity;
    private final AtomicReference<@Nullable Known> last = new AtomicReference<>();

    public TlsFacts(CurrentIdentity identity) {
        this.identity = identity;
    }

    /// Empty values while the node belongs to no cluster.
    @Override
    public TlsInfo get() {
        return identity.find().map(this::of).orElse(NONE);
    }

    private TlsInfo of(NodeIdentity current) {
        Known known = last.get();
        if (known != null && known.identity().equals(current)) {
            return known.info();
        }
        // while a root is replaced, the cluster's is still the former one, which comes first
        TlsInfo info = TlsInfo.of(Pem.of(current.roots().getFirst()), current.issuer());
        last.set(new Known(current, info));
        return info;
    }
}
