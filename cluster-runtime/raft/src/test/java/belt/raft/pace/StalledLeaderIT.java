package belt.raft.pace;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import belt.raft.RaftSettings;
import belt.raft.TestGroup;
import belt.raft.TestManager;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("full")
class StalledLeaderIT {
    @TempDir Path directory;

    @Test
    void aLeaderThatNeverBecomesReadyEndsItsTerm() throws Exception {
        try (var group =
                TestGroup.of(
                        2,
                        directory,
                        settings -> settings.withElections(RaftSettings.Elections.DEFAULT))) {
            TestManager first = group.leader();
            TestManager stuck = group.get(1 - group.managers.indexOf(first));
            stuck.awaitApplied(first.node().status().position().applied());
            var held = new CompletableFuture<Boolean>();
            var released = new CompletableFuture<Boolean>();
            Thread.ofPlatform()
                    .start(() -> stuck.store.read(_ -> held.complete(true) && released.join()));
            try {
                held.join();
                first.node().transferLeadership(stuck.id(), TestManager.TIMEOUT);
                long term = first.node().status().position().term();

                boolean ended =
                        Deadline.in(
                                        Duration.ofSeconds(StalledLeader.TIMEOUT_SECONDS)
                                                .multipliedBy(Slowness.MAX_FOR_DELAYS + 2))
                                .await(
                                        Duration.ofMillis(100),
                                        () -> first.node().status().position().term() > term);

                assertThat(ended).isTrue();
                assertThat(stuck.events).doesNotContain("leads");
            } finally {
                released.complete(true);
            }
        }
    }
}
