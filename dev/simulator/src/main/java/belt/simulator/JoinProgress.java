package belt.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Notes time and CPU after every few hundred nodes, while they join without a pause.
final class JoinProgress {
    private static final int STEP = 500;

    private record Mark(int nodes, long nanos, long leaderCpuMillis, long nodeCpuMillis) {}

    /// What the nodes between two marks took.
    ///
    /// @param leaderCpuMillis for each node
    /// @param nodeCpuMillis for each node
    record Span(
            int first, int last, double perSecond, double leaderCpuMillis, double nodeCpuMillis) {
        static final String HEADER =
                "| nodes | per second | leader CPU ms each | own CPU ms each |\n|---|---:|---:|---:|";

        String row() {
            return String.format(
                    Locale.ROOT,
                    "| %d-%d | %.0f | %.2f | %.2f |",
                    first,
                    last,
                    perSecond,
                    leaderCpuMillis,
                    nodeCpuMillis);
        }
    }

    private final ManagerProcess leader;
    private final int total;
    private final List<Mark> marks = new ArrayList<>();
    private int joined;

    /// Starts to measure.
    JoinProgress(ManagerProcess leader, int total) throws IOException {
        this.leader = leader;
        this.total = total;
        marks.add(mark());
    }

    synchronized void joined() {
        if (++joined % STEP == 0 || joined == total) {
            try {
                marks.add(mark());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private Mark mark() throws IOException {
        return new Mark(
                joined,
                System.nanoTime(),
                leader.usage().cpuMillis(),
                ProcessUsage.own().cpuMillis());
    }

    synchronized List<Span> steps() {
        var steps = new ArrayList<Span>();
        for (int i = 1; i < marks.size(); i++) {
            steps.add(span(marks.get(i - 1), marks.get(i)));
        }
        return steps;
    }

    /// From a node to the last one.
    ///
    /// @param nodes how many are left out, a multiple of {@link #STEP} below the total
    synchronized Span after(int nodes) {
        return span(marks.get(nodes / STEP), marks.getLast());
    }

    private static Span span(Mark from, Mark to) {
        double nodes = to.nodes() - from.nodes();
        return new Span(
                from.nodes() + 1,
                to.nodes(),
                nodes * 1e9 / (to.nanos() - from.nanos()),
                (to.leaderCpuMillis() - from.leaderCpuMillis()) / nodes,
                (to.nodeCpuMillis() - from.nodeCpuMillis()) / nodes);
    }
}
