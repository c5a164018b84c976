package belt.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class EventLoopsTest {
    @Test
    @Timeout(30)
    void closesTheChannelsOfABusyLoop() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Channel channel;
            try (var loops = EventLoops.start(1)) {
                channel =
                        loops.client()
                                .handler(new ChannelInboundHandlerAdapter())
                                .connect(server.getLocalSocketAddress())
                                .sync()
                                .channel();
                occupyUntilShutdown(channel);
            }
            assertThat(channel.closeFuture().await(10_000)).isTrue();
        }
    }

    private static void occupyUntilShutdown(Channel channel) throws InterruptedException {
        var busy = new CountDownLatch(1);
        channel.eventLoop()
                .execute(() -> {
                    busy.countDown();
                    while (!channel.eventLoop().isShuttingDown()) {
                        Thread.onSpinWait();
                    }
                });
        busy.await();
    }
}
