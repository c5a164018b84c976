package belt.raft;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;

/// Decides where gRPC calls a manager. The log has one address for each, which holds within its site; from another
/// site it is called at its public one. Ratis has no place for that, so this takes the place of gRPC's name resolver,
/// for the whole process. gRPC asks again whenever a connection has failed.
final class PeerResolver extends NameResolverProvider implements AutoCloseable {
    private static final String SCHEME = "belt-manager";

    /// Above that of DNS, so that addresses without a scheme come here.
    private static final int PRIORITY = 8;

    private final UnaryOperator<String> reach;

    private PeerResolver(UnaryOperator<String> reach) {
        this.reach = reach;
    }

    static PeerResolver register(UnaryOperator<String> reach) {
        var resolver = new PeerResolver(reach);
        NameResolverRegistry.getDefaultRegistry().register(resolver);
        return resolver;
    }

    /// Resolves `host:port`, with or without brackets around the host.
    static InetSocketAddress resolve(String address) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon).replaceAll("[\\[\\]]", "");
        return new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1)));
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return SCHEME.equals(target.getScheme()) ? new Lookup(target.getPath().substring(1)) : null;
    }

    @Override
    public void close() {
        NameResolverRegistry.getDefaultRegistry().deregister(this);
    }

    private final class Lookup extends NameResolver {
        private final String stored;
        private volatile @Nullable Listener2 listener;

        Lookup(String stored) {
            this.stored = stored;
        }

        @Override
        public String getServiceAuthority() {
            return stored;
        }

        @Override
        public void start(Listener2 given) {
            listener = given;
            refresh();
        }

        @Override
        public void refresh() {
            Listener2 told = listener;
            if (told != null) { // a host name takes its time
                Thread.ofVirtual().name("resolve " + stored).start(() -> answer(told));
            }
        }

        private void answer(Listener2 told) {
            InetSocketAddress address = resolve(reach.apply(stored));
            if (address.isUnresolved()) {
                told.onError(
                        Status.UNAVAILABLE.withDescription(
                                "unknown host " + address.getHostString()));
                return;
            }
            var found = List.of(new EquivalentAddressGroup(address));
            told.onResult(
                    ResolutionResult.newBuilder()
                            .setAddressesOrError(StatusOr.fromValue(found))
                            .build());
        }

        @Override
        public void shutdown() {
            listener = null;
        }
    }
}
