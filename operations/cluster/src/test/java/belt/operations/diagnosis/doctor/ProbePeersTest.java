package belt.operations.diagnosis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProbePeersTest {
    @Test
    void everyNodeOfASmallClusterProbesAllOthers() {
        for (int count : List.of(1, 2, 5, 30)) {
            ProbePeers pairs = ProbePeers.of(count, new Random(1));
            for (int node = 1; node <= count; node++) {
                int self = node;
                assertThat(pairs.peersOf(node))
                        .containsExactlyElementsOf(
                                IntStream.rangeClosed(1, count)
                                        .filter(each -> each != self)
                                        .boxed()
                                        .toList());
            }
        }
    }

    @Test
    void aLargeClusterTakesTurnsAndProbesBothWays() {
        ProbePeers pairs = ProbePeers.of(1000, new Random(1));
        for (int node = 1; node <= 1000; node++) {
            assertThat(pairs.peersOf(node)).hasSizeBetween(29, 30).doesNotContain(node);
            for (int peer : pairs.peersOf(node)) {
                assertThat(pairs.peersOf(peer)).contains(node);
            }
        }
        assertThat(ProbePeers.of(1000, new Random(2))).isNotEqualTo(pairs);
    }
}
