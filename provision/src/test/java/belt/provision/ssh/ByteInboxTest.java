package belt.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ByteInboxTest {
    @Test
    void carriesEveryByteInOrderThroughASmallRing() throws Exception {
        var inbox = new ByteInbox(7);
        byte[] data = new byte[10_000];
        new Random(3).nextBytes(data);
        Thread writer =
                Thread.ofVirtual()
                        .start(() -> {
                            try (var sink = inbox.sink()) {
                                for (int at = 0; at < data.length; at += 100) {
                                    sink.write(data, at, 100);
                                }
                            } catch (IOException e) {
                                throw new AssertionError(e);
                            }
                        });

        assertThat(inbox.source().readAllBytes()).isEqualTo(data);
        writer.join();
    }

    @Test
    void letsTheWriterGoOnWhenTheReaderHasGone() throws Exception {
        var inbox = new ByteInbox(4);
        inbox.source().close();

        inbox.sink().write(Arrays.copyOf(new byte[0], 100));

        assertThat(inbox.source().read()).isEqualTo(-1);
    }

    @Test
    void keepsTheOrderWhenItGrowsAroundItsEnd() throws Exception {
        var inbox = new ByteInbox(100_000);
        byte[] data = new byte[105_000];
        new Random(4).nextBytes(data);
        inbox.sink().write(data, 0, 10_000);
        inbox.source().skipNBytes(5_000);
        inbox.sink().write(data, 10_000, 95_000);

        assertThat(inbox.source().readNBytes(100_000))
                .isEqualTo(Arrays.copyOfRange(data, 5_000, 105_000));
    }

    @Test
    void aReadEndsAtItsLimitAndTheNextOneGoesOn() throws Exception {
        var inbox = new ByteInbox(4);
        inbox.limitReads(Duration.ofMillis(1));

        assertThatThrownBy(() -> inbox.source().read()).isInstanceOf(SocketTimeoutException.class);
        inbox.sink().write(7);
        assertThat(inbox.source().read()).isEqualTo(7);
    }
}
