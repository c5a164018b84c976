package belt.transport;

import belt.core.BeltException;
import belt.pki.Member;
import belt.pki.NodeIdentity;
import belt.pki.tls.ChainCheck;
import belt.pki.tls.CurrentKeyManager;
import belt.pki.tls.MemberCheck;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Accepts streams. A peer with a certificate must be a member of the cluster; a peer without one becomes an anonymous
/// stream, and the listener decides what it may do.
public final class StreamServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StreamServer.class);

    /// @param address the address to listen on; port 0 = any free port
    /// @param identity the server's identity, read on each handshake
    /// @param admits verifies peers that present a certificate
    public record Settings(
            InetSocketAddress address,
            Supplier<NodeIdentity> identity,
            ChainCheck<Member> admits,
            StreamLimits limits) {
        /// Accepts every member of the identity's cluster, with the default limits.
        public static Settings of(
                InetSocketAddress address, Supplier<NodeIdentity> identity, InstantSource clock) {
            return new Settings(
                    address,
                    identity,
                    MemberCheck.anyMember(identity, clock),
                    StreamLimits.DEFAULT);
        }
    }

    private final Channel channel;
    private final ChannelGroup streams;

    private StreamServer(Channel channel, ChannelGroup streams) {
        this.channel = channel;
        this.streams = streams;
    }

    /// Starts to listen; connections are accepted once it returns.
    ///
    /// @throws BeltException.OperationFailed `transport.port-taken` if the address cannot be bound
    public static StreamServer bind(EventLoops loops, Settings settings, StreamListener listener) {
        return bind(loops, settings, listener, Downloads.NONE);
    }

    /// As {@link #bind(EventLoops, Settings, StreamListener)}, and serves files to clients that request HTTP.
    public static StreamServer bind(
            EventLoops loops, Settings settings, StreamListener listener, Downloads downloads) {
        boolean http = !downloads.equals(Downloads.NONE);
        var tls = StreamTls.server(CurrentKeyManager.of(settings.identity()), http);
        var streams = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
        var entrance = new Entrance(settings, listener, downloads, tls, streams);
        var bound =
                loops.server(settings.limits().admission().backlog())
                        .childHandler(entrance)
                        .bind(settings.address())
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new BeltException.OperationFailed(
                    TransportProblem.PORT_TAKEN,
                    "cannot listen on " + settings.address() + ": " + bound.cause().getMessage(),
                    bound.cause());
        }
        LOG.info("listening for nodes on {}", bound.channel().localAddress());
        return new StreamServer(bound.channel(), streams);
    }

    /// The port that it listens on.
    public int port() {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    /// The number of connections, in every state.
    public int connections() {
        return streams.size();
    }

    /// Stops listening and ends every stream at once; peers see a broken connection and look for another manager.
    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
        streams.close().awaitUninterruptibly(2_000);
    }

    /// Sets up each accepted connection.
    private static final class Entrance extends ChannelInitializer<Channel> {
        private final StreamLimits limits;
        private final StreamListener listener;
        private final SslContext tls;
        private final ChannelGroup streams;
        private final HandshakeLimiter limiter;
        private final ServerOpening opening;

        Entrance(
                Settings settings,
                StreamListener listener,
                Downloads downloads,
                SslContext tls,
                ChannelGroup streams) {
            this.limits = settings.limits();
            this.listener = listener;
            this.tls = tls;
            this.streams = streams;
            this.limiter = new HandshakeLimiter(limits.admission().handshakes());
            this.opening = new ServerOpening(settings.admits(), new DownloadHandler(downloads));
        }

        @Override
        protected void initChannel(Channel accepted) {
            if (streams.size() >= limits.admission().streams()) {
                LOG.warn(
                        "connection limit of {} reached, rejecting new connections",
                        streams.size());
                accepted.close();
                return;
            }
            streams.add(accepted);
            accepted.pipeline()
                    .addLast(
                            new TlsAcceptor(
                                    limiter,
                                    () -> tls.newHandler(accepted.alloc()),
                                    () -> streamHandler(accepted),
                                    limits.admission().deadline()));
        }

        private StreamHandler streamHandler(Channel accepted) {
            return new StreamHandler(
                    new NettyStream(accepted, listener, limits.buffers()), opening);
        }
    }
}
