package belt.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The first handler of an accepted connection. It costs next to nothing until the peer has sent the first byte of a
/// TLS handshake; then it waits for the {@link HandshakeLimiter}, adds TLS to the pipeline and removes itself. So idle
/// connections do not delay active ones. The deadline applies to the first byte, and again to the handshake; the time
/// in the queue does not count. A handshake that keeps nobody waiting gets it several times: its peer may be slow.
final class TlsAcceptor extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(TlsAcceptor.class);

    /// The content type of a TLS record that holds handshake messages (RFC 8446 §5.1).
    private static final int HANDSHAKE_RECORD = 22;

    // more than a ClientHello
    private static final int MAX_HELD_BYTES = 4096;
    private static final int MAX_HELD_READS = 3;

    private static final int MAX_EXTENSIONS = 5;

    private final HandshakeLimiter handshakes;
    private final Supplier<SslHandler> tls;
    private final Supplier<ChannelHandler> last;
    private final Duration deadline;
    private final ArrayDeque<Object> held = new ArrayDeque<>(2);
    private int heldBytes;
    private int extensions;
    private @Nullable Future<?> timer;

    /// @param tls creates the TLS handler once the handshake may start
    /// @param last creates the handler after it
    TlsAcceptor(
            HandshakeLimiter handshakes,
            Supplier<SslHandler> tls,
            Supplier<ChannelHandler> last,
            Duration deadline) {
        this.handshakes = handshakes;
        this.tls = tls;
        this.last = last;
        this.deadline = deadline;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (held.isEmpty() && !startsTls((ByteBuf) message)) {
            LOG.debug("{} does not speak TLS", context.channel().remoteAddress());
            ReferenceCountUtil.release(message);
            context.close();
            return;
        }
        held.add(message);
        // reading on shows when the peer gives up, which saves its handshake
        heldBytes += ((ByteBuf) message).readableBytes();
        if (heldBytes > MAX_HELD_BYTES || held.size() > MAX_HELD_READS) {
            context.channel().config().setAutoRead(false);
        }
        if (held.size() == 1) {
            stopTimer();
            handshakes.enter(() -> {
                if (!context.executor().isShuttingDown()) {
                    context.executor().execute(() -> admit(context));
                }
            });
        }
    }

    private void admit(ChannelHandlerContext context) {
        var channel = context.channel();
        if (!channel.isActive()) {
            handshakes.leave();
            return;
        }
        startTimer(context);
        var ssl = tls.get();
        ssl.setHandshakeTimeoutMillis(0); // the timer here decides
        ssl.handshakeFuture().addListener(_ -> stopTimer());
        ssl.handshakeFuture().addListener(_ -> handshakes.leave()); // also when the channel closes
        channel.pipeline().addLast(ssl).addLast(last.get());
        while (!held.isEmpty()) {
            context.fireChannelRead(held.poll());
        }
        context.fireChannelReadComplete();
        channel.config().setAutoRead(true);
        channel.pipeline().remove(this);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        startTimer(context);
        context.channel().closeFuture().addListener(_ -> stopTimer());
    }

    private void startTimer(ChannelHandlerContext context) {
        timer =
                context.executor()
                        .schedule(
                                () -> expire(context), deadline.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void stopTimer() {
        var running = timer;
        if (running != null) {
            running.cancel(false);
            timer = null;
        }
    }

    private void expire(ChannelHandlerContext context) {
        var pipeline = context.channel().pipeline();
        var ssl = pipeline.get(SslHandler.class);
        if (ssl != null
                && !ssl.handshakeFuture().isDone()
                && !handshakes.isCrowded()
                && extensions++ < MAX_EXTENSIONS) {
            startTimer(context);
        } else if (ssl == null || !ssl.handshakeFuture().isSuccess()) {
            LOG.debug(
                    "TLS handshake of {} not completed within {}",
                    context.channel().remoteAddress(),
                    deadline);
            var below = ssl == null ? null : pipeline.context(ssl);
            if (below == null) {
                context.channel().close();
            } else {
                below.close(); // no TLS close: nobody reads it
            }
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        held.forEach(ReferenceCountUtil::release);
        held.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("connection of {} lost: {}", context.channel().remoteAddress(), cause.toString());
        context.close();
    }

    private static boolean startsTls(ByteBuf bytes) {
        return bytes.isReadable() && bytes.getUnsignedByte(bytes.readerIndex()) == HANDSHAKE_RECORD;
    }
}
