package belt.daemon.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// How long three managers and two workers of a {@link TestCluster} take to be ready: `dev/bench/test-cluster`.
public final class StartBench {
    private static final Duration BOUND = Duration.ofSeconds(3);

    private StartBench() {}

    /// @param args the number of starts after the first one
    public static void main(String[] args) {
        long first = millisToStart();
        var later = new ArrayList<Long>();
        for (int round = 0; round < Integer.parseInt(args[0]); round++) {
            later.add(millisToStart());
        }
        List<Long> sorted = later.stream().sorted().toList();
        long median = sorted.get(sorted.size() / 2);
        System.out.printf(
                """
                | start | ms |
                |---|---:|
                | the first of a JVM | %d |
                | later ones, median | %d |
                | later ones, slowest | %d |
                """,
                first, median, sorted.getLast());
        System.exit(median < BOUND.toMillis() ? 0 : 1);
    }

    private static long millisToStart() {
        long began = System.nanoTime();
        try (var _ = TestCluster.start(3, 2)) {
            return Duration.ofNanos(System.nanoTime() - began).toMillis();
        }
    }
}
