package belt.core.kernel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// The lowest kernel limits for a cluster's size. The neighbor table was the first to overflow at a few thousand nodes (the tables of the
/// Swarm3k project), so the other limits derive from it.
///
/// @param neighbours the hard limit of the neighbor table, `net.ipv4.neigh.default.gc_thresh3`
public record KernelProfile(long neighbours) {
    /// Assumed unless the cluster has more.
    public static final int TASKS_PER_NODE = 100;

    private static final long SMALLEST = 8192;
    private static final long MAX_ENTRIES = 1L << 30;

    public static KernelProfile of(long nodes, long tasks) {
        return holding(nodes + Math.max(tasks, nodes * TASKS_PER_NODE));
    }

    /// The table is at most half full with these peers. Its size is a power of two, so that it rarely changes.
    public static KernelProfile holding(long peers) {
        long power = SMALLEST;
        while (power < 2 * peers && power < MAX_ENTRIES) {
            power <<= 1;
        }
        return new KernelProfile(power);
    }

    /// For the first line of the drop-in, from which beltd reads the size back.
    public String describe() {
        return "up to " + neighbours / 2 + " neighbours";
    }

    /// The values by sysctl key.
    public SequencedMap<String, Long> minimums() {
        var all = new LinkedHashMap<String, Long>();
        for (String family : List.of("ipv4", "ipv6")) {
            String prefix = "net." + family + ".neigh.default.gc_thresh";
            all.put(prefix + 1, neighbours / 2); // below this nothing is collected
            all.put(prefix + 2, neighbours - neighbours / 8);
            all.put(prefix + 3, neighbours);
        }
        // not ip_forward: the engine filters forwarded packets only if it turns that on itself
        long backlog = Math.clamp(neighbours / 4, 4096L, 32_768L);
        all.put("net.core.somaxconn", backlog);
        all.put("net.netfilter.nf_conntrack_max", Math.clamp(neighbours * 4, 262_144L, 1L << 20));
        // a late answer to a client that has closed its side must still find its way back
        all.put("net.netfilter.nf_conntrack_tcp_timeout_close_wait", 3600L);
        all.put("fs.inotify.max_user_instances", 8192L);
        all.put("fs.inotify.max_user_watches", 524_288L);
        if (neighbours > SMALLEST) { // for less, Linux's own values do
            all.put("net.core.netdev_max_backlog", backlog);
            all.put("fs.file-max", 1L << 20);
            all.put("fs.nr_open", 1L << 20);
        }
        return all;
    }
}
