package belt.control.dispatcher;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/// To which hosts of a large service each node sends its connections. The hosts stand in a ring by their numbers. Each
/// uses those around itself, and the other nodes are spread evenly over the ring. So all hosts get about as many
/// connections, a new leader chooses the same, and the loss of a host changes little.
final class Subsets {
    /// With fewer, the loss of one host would double the load of another.
    private static final int MIN_HOSTS = 3;

    private Subsets() {}

    /// How many of the hosts together have a subset of the tasks.
    static int width(int hosts, int tasks, int subset) {
        long needed = Math.ceilDiv((long) subset * hosts, Math.max(1, tasks));
        return (int) Math.min(hosts, Math.max(MIN_HOSTS, needed));
    }

    /// @param nodes all that send connections, sorted
    /// @param hosts sorted
    /// @param serving whether a host has a task that takes connections; a node gets such a host if there is one
    /// @return each node's hosts, sorted
    static Map<Long, long[]> of(
            Collection<Long> nodes, long[] hosts, int width, LongPredicate serving) {
        var subsets = new HashMap<Long, long[]>();
        if (hosts.length == 0) {
            return subsets;
        }
        int[] untilServing = untilServing(hosts, serving);
        long others = nodes.stream().filter(node -> Arrays.binarySearch(hosts, node) < 0).count();
        long other = 0;
        for (long node : nodes) {
            int middle = Arrays.binarySearch(hosts, node);
            if (middle < 0) {
                middle = (int) (other++ * hosts.length / others);
            }
            int first = Math.floorMod(middle - (width - 1) / 2, hosts.length);
            LongStream steps = LongStream.range(0, width);
            if (untilServing[first] >= width) {
                steps = LongStream.concat(steps, LongStream.of(untilServing[first]));
            }
            subsets.put(
                    node,
                    steps.map(step -> hosts[(int) (first + step) % hosts.length])
                            .sorted()
                            .toArray());
        }
        return subsets;
    }

    /// For each place in the ring, the steps to the next host that serves; -1 if none does.
    private static int[] untilServing(long[] hosts, LongPredicate serving) {
        int[] steps = new int[hosts.length];
        int next = -1;
        for (int at = 2 * hosts.length - 1; at >= 0; at--) {
            if (serving.test(hosts[at % hosts.length])) {
                next = at;
            }
            steps[at % hosts.length] = next < 0 ? -1 : next - at;
        }
        return steps;
    }
}
