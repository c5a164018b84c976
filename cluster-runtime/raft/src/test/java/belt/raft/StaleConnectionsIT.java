package belt.raft;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("full")
class StaleConnectionsIT {
    @TempDir Path directory;

    @Test
    void aManagerWhoseLinkWasCutIsSoonBack() throws Exception {
        try (var group =
                TestGroup.of(
                        2,
                        directory,
                        settings -> settings.withElections(RaftSettings.Elections.DEFAULT))) {
            TestManager far = group.create();
            try (var link = new FlakyLink(far.settings.member().bindPort())) {
                far.start(StartMode.JOIN);
                group.leader().add(far, "127.0.0.1:" + link.port());
                await(group, far, true);

                link.cut();
                await(group, far, false);
                link.heal();

                await(group, far, true);
            }
        }
    }

    @Test
    void theOnlyPossibleLeaderIsElectedOnceItsLinkIsBack() throws Exception {
        try (var group = TestGroup.of(1, directory)) {
            TestManager first = group.get(0);
            TestManager far = group.create();
            try (var link = new FlakyLink(far.settings.member().bindPort())) {
                far.start(StartMode.JOIN);
                first.add(far, "127.0.0.1:" + link.port());
                link.cut();
                first.node().propose(Samples.create("ahead")); // so it gives the other no vote
                first.awaitEvent("lost");
                link.heal();

                assertThat(
                                Deadline.in(Duration.ofSeconds(40))
                                        .await(
                                                Duration.ofMillis(20),
                                                () ->
                                                        first.node().isLeader()
                                                                || far.node().isLeader()))
                        .isTrue();
            }
        }
    }

    private static void await(TestGroup group, TestManager far, boolean reachable)
            throws InterruptedException {
        boolean seen =
                Deadline.in(Duration.ofSeconds(15))
                        .await(
                                Duration.ofMillis(20),
                                () ->
                                        group.leader().node().peers().stream()
                                                .anyMatch(peer ->
                                                        peer.id().equals(far.id())
                                                                && peer.reachable() == reachable));
        assertThat(seen).as("reachable: " + reachable).isTrue();
    }
}
