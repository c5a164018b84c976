package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SharesTest {
    private static final List<Long> NODES = LongStream.rangeClosed(1, 100).boxed().toList();

    @Test
    void nodesWithoutTasksAreSpreadOverAllHosts() {
        long[] hosts = LongStream.rangeClosed(41, 50).toArray();
        var users = new HashMap<Long, Integer>();

        for (long[] share : Shares.of(NODES, hosts, 3, _ -> true).values()) {
            LongStream.of(share).forEach(host -> users.merge(host, 1, Integer::sum));
        }

        assertThat(users).hasSize(10);
        assertThat(users.values()).containsOnly(30);
    }

    @Test
    void aNodeWhoseHostsAreAllStartingGetsTheNextThatServes() {
        long[] hosts = LongStream.rangeClosed(1, 100).toArray();

        Map<Long, long[]> shares = Shares.of(NODES, hosts, 3, host -> host == 7);

        assertThat(shares.get(8L)).containsExactly(7, 8, 9);
        assertThat(shares.get(50L)).containsExactly(7, 49, 50, 51);
    }

    @Test
    void aShareHasItsTasksAndThreeHosts() {
        assertThat(Shares.width(1000, 100_000, 64)).isEqualTo(3);
        assertThat(Shares.width(5000, 5000, 64)).isEqualTo(64);
        assertThat(Shares.width(2, 100_000, 64)).isEqualTo(2);
    }
}
