package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SubsetsTest {
    private static final List<Long> NODES = LongStream.rangeClosed(1, 100).boxed().toList();

    @Test
    void nodesWithoutTasksAreSpreadOverAllHosts() {
        long[] hosts = LongStream.rangeClosed(41, 50).toArray();
        var users = new HashMap<Long, Integer>();

        for (long[] subset : Subsets.of(NODES, hosts, 3, _ -> true).values()) {
            LongStream.of(subset).forEach(host -> users.merge(host, 1, Integer::sum));
        }

        assertThat(users).hasSize(10);
        assertThat(users.values()).containsOnly(30);
    }

    @Test
    void aNodeWhoseHostsAreAllStartingGetsTheNextThatServes() {
        long[] hosts = LongStream.rangeClosed(1, 100).toArray();

        Map<Long, long[]> subsets = Subsets.of(NODES, hosts, 3, host -> host == 7);

        assertThat(subsets.get(8L)).containsExactly(7, 8, 9);
        assertThat(subsets.get(50L)).containsExactly(7, 49, 50, 51);
    }

    @Test
    void aSubsetHasItsTasksAndThreeHosts() {
        assertThat(Subsets.width(1000, 100_000, 64)).isEqualTo(3);
        assertThat(Subsets.width(5000, 5000, 64)).isEqualTo(64);
        assertThat(Subsets.width(2, 100_000, 64)).isEqualTo(2);
    }
}
