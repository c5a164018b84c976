package belt.transport;

import belt.core.BeltException;
import belt.pki.NodeIdentity;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Opens streams to managers. One client serves any number of streams and identities.
public final class StreamClient {
    private static final long KEPT_SECONDS = 10;

    private final EventLoops loops;
    private final StreamLimits.Buffers limits;
    private final DialAttemptManagers managers = new DialAttemptManagers();
    private final SslContext tls;
    private final AtomicLong numbers = new AtomicLong();

    /// Streams on which a manager knows a node already, by the node's id.
    private final Map<String, NettyStream> identified = new ConcurrentHashMap<>();

    public StreamClient(EventLoops loops, StreamLimits.Buffers limits) {
        this.loops = loops;
        this.limits = limits;
        this.tls = StreamTls.client(managers.keys(), managers.trust());
    }

    /// Connects to a manager and waits until it has accepted the stream; `onOpen` has returned by then. Blocks: for
    /// virtual threads.
    ///
    /// @throws BeltException.Unreachable `transport.refused`, `transport.unreachable`, `transport.timeout`,
    ///     `transport.tls-failed`
    /// @throws BeltException.MissingCredentials with a code of {@link belt.pki.PkiProblem} if one side does not accept
    ///     the other's certificate, `transport.turned-away` or such a code if the other side's listener rejects the
    ///     stream
    /// @throws InterruptedException if the caller was interrupted; the attempt is aborted
    public Stream connect(DialOptions dialOptions, StreamListener listener)
            throws InterruptedException {
        Stream known = findIdentified(dialOptions, listener);
        if (known != null) {
            return known;
        }
        var dialAttempt = new DialAttempt(dialOptions);
        var channel = start(dialOptions, dialAttempt, listener);
        try {
            return dialAttempt
                    .outcome()
                    .get(dialOptions.deadline().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw giveUp(dialAttempt, channel, dialAttempt.timeout(e));
        } catch (InterruptedException e) {
            giveUp(dialAttempt, channel, dialAttempt.timeout(e));
            throw e;
        } catch (ExecutionException e) {
            channel.close();
            throw e.getCause() instanceof BeltException problem
                    ? problem
                    : new BeltException.Bug("a call ended without a typed failure", e);
        }
    }

    /// Keeps a stream on which the manager has learned which node this is: the node's next {@link #connect} to the same
    /// address continues on it, without a handshake. It is closed if there is none within some seconds.
    ///
    /// @param stream opened by this client, with a listener of the same {@link StreamListener.Calls}
    public void keep(Stream stream, NodeIdentity identity) {
        String id = identity.nodeId();
        var kept = (NettyStream) stream;
        identified.put(id, kept);
        kept.after(
                KEPT_SECONDS,
                () -> {
                    if (identified.remove(id, kept)) {
                        kept.close();
                    }
                });
    }

    private @Nullable Stream findIdentified(DialOptions dialOptions, StreamListener listener)
            throws InterruptedException {
        var identity = dialOptions.identity();
        if (identified.isEmpty() || identity == null) {
            return null;
        }
        String id = identity.get().nodeId();
        NettyStream kept = identified.get(id);
        if (kept == null
                || !kept.peer().address().equals(resolved(dialOptions.address()))
                || !identified.remove(id, kept)) {
            return null;
        }
        try {
            return kept.passTo(listener).get() ? kept : null;
        } catch (ExecutionException e) {
            throw new BeltException.Bug("a stream was not passed on", e);
        }
    }

    private static BeltException giveUp(
            DialAttempt dialAttempt, Channel channel, BeltException why) {
        dialAttempt.outcome().completeExceptionally(why);
        if (channel.isRegistered()) {
            channel.close();
        } // else its event loop is too busy to have seen it, and closes it later
        return why;
    }

    private Channel start(
            DialOptions dialOptions, DialAttempt dialAttempt, StreamListener listener) {
        String name = "call-" + numbers.incrementAndGet();
        var connecting =
                loops.client()
                        .option(
                                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                                millis(dialOptions.connectTimeout()))
                        .handler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        managers.begin(name, dialAttempt);
                                        channel.closeFuture().addListener(_ -> managers.end(name));
                                    }
                                })
                        .connect(resolved(dialOptions.address()));
        connecting.addListener(future -> {
            if (dialAttempt.outcome().isDone()) {
                connecting.channel().close();
            } else if (future.isSuccess()) {
                secure(connecting.channel(), name, dialAttempt, listener, dialOptions.deadline());
            } else {
                dialAttempt.fail(future.cause());
            }
        });
        return connecting.channel();
    }

    private void secure(
            Channel channel,
            String name,
            DialAttempt dialAttempt,
            StreamListener listener,
            Duration deadline) {
        SslHandler ssl = tls.newHandler(channel.alloc(), name, 0);
        ssl.setHandshakeTimeoutMillis(deadline.toMillis());
        ssl.handshakeFuture().addListener(_ -> managers.end(name));
        var stream = new NettyStream(channel, listener, limits);
        channel.pipeline().addLast(ssl).addLast(new StreamHandler(stream, dialAttempt));
    }

    /// Resolves the name on the caller's thread: Netty would block an event loop with it.
    private static InetSocketAddress resolved(InetSocketAddress address) {
        if (!address.isUnresolved()) {
            return address;
        }
        var resolved = new InetSocketAddress(address.getHostString(), address.getPort());
        if (resolved.isUnresolved()) {
            throw new BeltException.Unreachable(
                    TransportProblem.UNREACHABLE,
                    "cannot resolve " + address.getHostString(),
                    new UnknownHostException(address.getHostString()));
        }
        return resolved;
    }

    private static int millis(Duration time) {
        return Math.clamp(time.toMillis(), 1, Integer.MAX_VALUE);
    }
}
