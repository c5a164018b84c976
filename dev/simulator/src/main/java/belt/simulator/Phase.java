package belt.simulator;

import java.util.Locale;

/// The cost of starting, updating or removing a service.
///
/// @param seconds from the request until the leader's store and all nodes show the result
/// @param lists of the services, meanwhile
/// @param writes of a node's label, meanwhile
/// @param pauseMillis the longest collection of any manager
/// @param residentMb of the leader at the end
record Phase(
        double seconds,
        PerTask perTask,
        Probe.Times lists,
        Probe.Times writes,
        double pauseMillis,
        long residentMb) {
    static final String HEADER =
            """
            | | time | CPU per task: leader | other managers | nodes | log bytes per task | service ls: median / p99 / longest \
            | label | longest collection | leader RSS |
            |---|---|---|---|---|---|---|---|---|---|\
            """;

    /// Processor times are in milliseconds.
    record PerTask(double leaderCpu, double othersCpu, double nodesCpu, double logBytes) {}

    String row(String label) {
        return String.format(
                Locale.ROOT,
                "| %s | %.2f s | %.3f ms | %.3f ms | %.3f ms | %.0f | %s | %s | %.0f ms | %d MiB |",
                label,
                seconds,
                perTask.leaderCpu(),
                perTask.othersCpu(),
                perTask.nodesCpu(),
                perTask.logBytes(),
                lists,
                writes,
                pauseMillis,
                residentMb);
    }
}
