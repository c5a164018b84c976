package belt.transport;

import belt.core.Secret;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpChunkedInput;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.stream.ChunkedNioFile;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.handler.timeout.WriteTimeoutHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves files over HTTP/1.1 on connections that negotiated it. Few at a time, so that a thousand machines that start
/// together do not block the event loops of the nodes' streams: the others receive a reply to retry later.
final class DownloadHandler {
    private static final Logger LOG = LoggerFactory.getLogger(DownloadHandler.class);
    private static final int MAX_PARALLEL = 8;
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int STALLED_SECONDS = 60;
    private static final String RETRY_SECONDS = "2";
    private static final String BEARER = "Bearer ";

    private final Downloads downloads;
    private final Semaphore places = new Semaphore(MAX_PARALLEL);

    DownloadHandler(Downloads downloads) {
        this.downloads = downloads;
    }

    /// Takes over a channel after its TLS handshake.
    void serve(Channel channel, boolean member) {
        channel.pipeline()
                .addLast(
                        new HttpServerCodec(),
                        new WriteTimeoutHandler(STALLED_SECONDS),
                        new ChunkedWriteHandler(),
                        new Answer(member));
    }

    /// One request per connection.
    private final class Answer extends SimpleChannelInboundHandler<HttpObject> {
        private final boolean member;
        private boolean asked;

        Answer(boolean member) {
            this.member = member;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
            if (asked || !(message instanceof HttpRequest request)) {
                return;
            }
            asked = true;
            if (request.decoderResult().isFailure()) {
                refuse(context, HttpResponseStatus.BAD_REQUEST, "invalid HTTP request");
            } else if (!request.method().equals(HttpMethod.GET)) {
                refuse(context, HttpResponseStatus.METHOD_NOT_ALLOWED, "only GET is supported");
            } else {
                String credential = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
                Secret bearer =
                        Secret.of(
                                credential.startsWith(BEARER)
                                        ? credential.substring(BEARER.length()).strip()
                                        : "");
                var address = (InetSocketAddress) context.channel().remoteAddress();
                var asking =
                        new Downloads.Request(
                                request.uri(),
                                bearer,
                                address.getAddress().getHostAddress(),
                                member);
                Thread.ofVirtual().name("download").start(() -> find(context, asking));
            }
        }

        private void find(ChannelHandlerContext context, Downloads.Request request) {
            try {
                switch (downloads.find(request).orElse(null)) {
                    case null -> refuse(context, HttpResponseStatus.NOT_FOUND, "file not found");
                    case Downloads.Elsewhere(var url) -> redirect(context, url);
                    case Downloads.Later() -> retryLater(context);
                    case Downloads.LocalFile(var file) -> {
                        if (places.tryAcquire()) {
                            context.channel().closeFuture().addListener(_ -> places.release());
                            send(context, file);
                        } else {
                            retryLater(context);
                        }
                    }
                }
            } catch (Downloads.NotAllowed e) {
                LOG.info("{}: {}", context.channel().remoteAddress(), e.getMessage());
                refuse(context, HttpResponseStatus.UNAUTHORIZED, String.valueOf(e.getMessage()));
            } catch (IOException | RuntimeException e) {
                LOG.error("serving {} failed", request.path(), e);
                refuse(context, HttpResponseStatus.INTERNAL_SERVER_ERROR, "it cannot be read");
            }
        }

        private void send(ChannelHandlerContext context, Path file) throws IOException {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
            var head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
            head.headers()
                    .set(HttpHeaderNames.CONTENT_TYPE, "application/octet-stream")
                    .set(HttpHeaderNames.CONTENT_LENGTH, channel.size())
                    .set(HttpHeaderNames.CONNECTION, "close");
            var body =
                    new HttpChunkedInput(
                            new ChunkedNioFile(channel, 0, channel.size(), CHUNK_BYTES));
            context.write(head);
            context.writeAndFlush(body).addListener(ChannelFutureListener.CLOSE);
        }

        private void retryLater(ChannelHandlerContext context) {
            refuse(context, HttpResponseStatus.SERVICE_UNAVAILABLE, "try again in a moment");
        }

        private void redirect(ChannelHandlerContext context, String url) {
            var answer = text(context, HttpResponseStatus.TEMPORARY_REDIRECT, url);
            answer.headers().set(HttpHeaderNames.LOCATION, url);
            context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
        }

        private void refuse(ChannelHandlerContext context, HttpResponseStatus status, String why) {
            var answer = text(context, status, why);
            answer.headers().set(HttpHeaderNames.RETRY_AFTER, RETRY_SECONDS);
            context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
        }

        private static FullHttpResponse text(
                ChannelHandlerContext context, HttpResponseStatus status, String why) {
            var answer =
                    new DefaultFullHttpResponse(
                            HttpVersion.HTTP_1_1,
                            status,
                            context.alloc()
                                    .buffer()
                                    .writeBytes((why + "\n").getBytes(StandardCharsets.UTF_8)));
            answer.headers()
                    .set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8")
                    .set(HttpHeaderNames.CONTENT_LENGTH, answer.content().readableBytes())
                    .set(HttpHeaderNames.CONNECTION, "close");
            return answer;
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.info("{}: download ended: {}", context.channel().remoteAddress(), cause.toString());
            context.close();
        }
    }
}
