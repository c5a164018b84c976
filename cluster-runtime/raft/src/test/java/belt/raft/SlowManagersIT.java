package belt.raft;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Timeout(150)
@Tag("full")
@Isolated("gRPC has one resolver for the whole process")
class SlowManagersIT {
    private static final Duration SECOND = Duration.ofSeconds(1);
    @TempDir Path directory;
    private final Map<String, FlakyLink> links = new ConcurrentHashMap<>();

    @AfterEach
    void closeLinks() {
        links.values().forEach(FlakyLink::close);
    }

    @Test
    void managersWhoseAnswersTakeLongerThanTheTimeoutElectALeaderAndDoNotWaitForADeadOne()
            throws Exception {
        try (var group = TestGroup.of(3, directory, this::behindALink)) {
            group.awaitSame();
            group.stopAll();
            links.values().forEach(link -> link.delay(Duration.ofMillis(600)));
            for (int i = 0; i < 3; i++) {
                group.restart(i);
            }

            await(
                    "a leader",
                    () -> group.managers.stream().anyMatch(each -> each.node().isLeader()));
            TestManager leader = group.leader();
            leader.node().propose(Samples.create("late")).get();
            List<RaftNode> others =
                    group.managers.stream()
                            .filter(each -> !each.equals(leader))
                            .map(TestManager::node)
                            .toList();
            assertThat(others).allMatch(each -> each.stretch(SECOND).compareTo(SECOND) > 0);

            links.values().forEach(link -> link.delay(Duration.ZERO));
            Objects.requireNonNull(links.get(leader.settings.member().address())).close();
            leader.close();
            await(
                    "the usual timeouts",
                    () -> others.stream().anyMatch(each -> each.stretch(SECOND).equals(SECOND)));
            group.leader().node().propose(Samples.create("soon")).get();
        }
    }

    private static void await(String what, Deadline.Condition condition)
            throws InterruptedException {
        assertThat(Deadline.in(Duration.ofMinutes(1)).await(Duration.ofMillis(20), condition))
                .as(what)
                .isTrue();
    }

    private RaftSettings behindALink(RaftSettings plain) {
        RaftSettings.Member own = plain.member();
        try {
            links.put(own.address(), new FlakyLink(own.bindPort()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var member =
                new RaftSettings.Member(
                        own.cluster(),
                        own.id(),
                        own.address(),
                        own.bindHost(),
                        own.bindPort(),
                        address ->
                                "127.0.0.1:" + Objects.requireNonNull(links.get(address)).port());
        var shorterThanARoundTrip =
                new RaftSettings.Elections(
                        Duration.ofMillis(400),
                        Duration.ofMillis(800),
                        plain.elections().firstMin(),
                        plain.elections().firstMax());
        return RaftSettings.of(member, plain.directory(), null)
                .withElections(shorterThanARoundTrip);
    }
}
