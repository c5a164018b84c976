package belt.overlay.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import belt.core.testkit.Needs;
import belt.linux.Capabilities;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.net.probe.Purpose;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a broken way leaves in the kernel's connection tracking must not count as loss once the way is mended.
class HandshakesIT {
    private static final String NAME = "blt" + ProcessHandle.current().pid() + "syn";

    private final NetNamespace namespace = NetNamespace.named(NAME);
    private final Handshakes handshakes =
            new Handshakes(
                    "",
                    List.of(
                            new Handshakes.Target(
                                    Purpose.PUBLISHED,
                                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 80),
                                    false,
                                    "web")));

    @BeforeEach
    void open() throws InterruptedException {
        Assumptions.assumeTrue(
                Capabilities.own()
                        .missing(Capabilities.Right.SYS_ADMIN, Capabilities.Right.NET_ADMIN)
                        .isEmpty(),
                "network namespaces need root: sudo ./mvnw verify");
        Needs.program("ip", "iproute2");
        Command.of("ip", "netns", "add", NAME).output();
        Command.of("ip", "-n", NAME, "link", "set", "dev", "lo", "up").output();
    }

    @AfterEach
    void remove() throws InterruptedException {
        if (namespace.exists()) {
            Command.of("ip", "netns", "del", NAME).run();
        }
    }

    private Attempt probe(int task, int turn) throws InterruptedException {
        Command.of("nft", "-f", "-")
                .in(namespace)
                .withStdin(
                        """
                        flush ruleset
                        table ip t {
                            chain out { type nat hook output priority -100; tcp dport 80 dnat to 127.0.0.1:%d; }
                            chain in { type filter hook input priority 0; tcp dport 81 drop; }
                        }
                        """
                                .formatted(task))
                .output();
        return namespace.call(() -> {
            try (var _ = new ServerSocket(task, 100, InetAddress.getLoopbackAddress())) {
                return handshakes.run(Duration.ofMillis(60), turn).getFirst();
            }
        });
    }

    @Test
    void answersToAnotherProbeDoNotEndTheWait() throws Exception {
        probe(81, 0);
        var refusing =
                new Handshakes.Target(
                        Purpose.OUTSIDE,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 82),
                        false,
                        "");
        var other = new Handshakes("", List.of(refusing, refusing, refusing));
        Duration window = Duration.ofSeconds(3);

        try (var executor = Executors.newSingleThreadExecutor()) {
            var answered = executor.submit(() -> namespace.call(() -> other.run(window, 1)));
            Deadline earliestEnd = Deadline.in(window.minusMillis(100));

            Attempt silent = namespace.call(() -> handshakes.run(window, 1)).getFirst();

            assertThat(earliestEnd.passed()).as("the probe waited for late answers").isTrue();
            assertThat(silent.answered()).isZero();
            assertThat(answered.get()).allMatch(each -> each.answered() > 0);
        }
    }

    @Test
    void theNextRunDoesNotGoToATaskThatIsGone() throws InterruptedException {
        // The later turns use the source ports of the first ones again.
        for (int turn = 0; turn < 12; turn += 2) {
            assertThat(probe(81, turn).answered()).isZero();
            assertThat(probe(82, turn + 1).answered()).isEqualTo(60);
        }
    }
}
