package belt.overlay.peers;

import static org.assertj.core.api.Assertions.assertThat;

import belt.linux.PingSocket;
import belt.overlay.table.Peer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureDetectorTest {
    /// From the loss until the verdict: half a second of the promised three is left to write the rules.
    private static final long PROMISED_ROUNDS = Duration.ofMillis(2500).dividedBy(PeerWatch.ROUND);

    private final FailureDetector detector = new FailureDetector(new SplittableRandom(1));

    private static Peer peer(int number) {
        return new Peer("net", "node" + number);
    }

    private void watch(int count, String... tasks) {
        var peers = new HashMap<Peer, PingTargets>();
        IntStream.range(0, count)
                .forEach(i ->
                        peers.put(
                                peer(i),
                                new PingTargets(
                                        List.of("own"),
                                        Stream.of(tasks).map(task -> task + i).toList())));
        detector.watch(peers);
    }

    /// @return the number of pings
    private int run(long rounds, Predicate<String> answers) {
        int count = 0;
        for (long i = 0; i < rounds; i++) {
            List<FailureDetector.Ping> pings = detector.nextRound();
            pings.stream().filter(ping -> answers.test(ping.target())).forEach(this::answer);
            count += pings.size();
        }
        return count;
    }

    private void answer(FailureDetector.Ping ping) {
        detector.received(ping.network(), new PingSocket.Reply(ping.target(), ping.id()));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7})
    void aDeadPeerIsSilentInTimeWheneverItDiesAndBackWithinAPeriod(int roundsAlive) {
        watch(256, "a");
        run(roundsAlive, _ -> true);

        run(PROMISED_ROUNDS, task -> !task.equals("a7"));
        assertThat(detector.silent()).containsExactly(peer(7));

        run(FailureDetector.PERIOD_ROUNDS, _ -> true);
        assertThat(detector.silent()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void eachFurther256PeersAddAtMostASecond(int seconds) {
        long rounds = PROMISED_ROUNDS + Duration.ofSeconds(seconds).dividedBy(PeerWatch.ROUND);
        watch(256 * (1 + seconds), "a");
        run(rounds, _ -> true);

        // The worst case is a peer that dies just after its turn.
        List<FailureDetector.Ping> last = detector.nextRound();
        last.forEach(this::answer);
        run(rounds, task -> !task.equals(last.getLast().target()));

        assertThat(detector.silent()).hasSize(1);
    }

    @Test
    void halfOfTheRoundsAreSkippedWithoutDelayingAVerdict() {
        watch(3, "a");
        run(4, _ -> true);
        int wakeUps = 0;
        int pings = 0;
        for (int round = 0; round < 40; round++) {
            List<FailureDetector.Ping> sent = detector.nextRound();
            round += detector.skipIdleRounds(3);
            sent.forEach(this::answer);
            pings += sent.size();
            wakeUps++;
        }
        assertThat(wakeUps).isEqualTo(20);
        assertThat(pings).isEqualTo(30);

        for (int round = 0; round <= FailureDetector.MAX_SILENT_ROUNDS; round++) {
            run(1, task -> !task.equals("a1"));
            assertThat(detector.skipIdleRounds(3)).isZero();
        }
        assertThat(detector.silent()).containsExactly(peer(1));
    }

    @Test
    void theEndOfOneTaskIsNotThatOfItsNode() {
        watch(1, "a", "b");
        run(12, "a0"::equals);

        for (int i = 0; i < 20; i++) {
            run(1, "b0"::equals);
            assertThat(detector.silent()).isEmpty();
        }
    }

    @Test
    void tasksThatIgnorePingsAreNotSuspected() {
        watch(2, "a", "deaf");
        run(20, "a0"::equals);
        watch(2, "deaf");
        run(20, _ -> false);

        assertThat(detector.silent()).isEmpty();
    }

    @Test
    void repliesThatTakeASecondCount() {
        watch(1, "a");
        run(1, _ -> true);
        var underWay = new ArrayDeque<List<FailureDetector.Ping>>();

        for (int i = 0; i < 40; i++) {
            underWay.add(detector.nextRound());
            assertThat(detector.silent()).isEmpty();
            if (underWay.size() > 4) {
                underWay.remove().forEach(this::answer);
            }
        }
    }

    @Test
    void thousandsOfPeersCostNoMoreAndADoubtedOneIsAskedOutOfTurn() {
        watch(5000, "a");
        assertThat(run(100, _ -> true)).isEqualTo(100 * 64);

        detector.doubt("net", "a7");
        detector.doubt("net", "a8");
        run(FailureDetector.MAX_SILENT_ROUNDS + 1, task -> !task.equals("a7"));

        assertThat(detector.silent()).containsExactly(peer(7));
        assertThat(run(1000, _ -> false)).isLessThanOrEqualTo(1000 * 256);
        assertThat(detector.silent()).hasSize(5000);
    }
}
