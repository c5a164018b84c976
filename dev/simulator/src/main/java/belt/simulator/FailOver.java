package belt.simulator;

import belt.core.Deadline;
import belt.core.RandomId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// The recovery from a killed leader. Times count from the kill.
///
/// @param writeSeconds until another manager accepted a change
/// @param nodesSeconds until every node had a session with the new leader
record FailOver(double writeSeconds, double nodesSeconds) {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration INTERVAL = Duration.ofMillis(20);

    static FailOver measure(ManagerProcess leader, List<ManagerApi> others, SimulatedNodes nodes)
            throws InterruptedException, SimulationFailed {
        long sessions = nodes.sessions() + nodes.size();
        long started = nodes.started();
        long began = System.nanoTime();
        leader.kill();
        var measured =
                new FailOver(
                        secondsUntil(
                                "a change is accepted",
                                began,
                                () -> others.stream().anyMatch(FailOver::writes)),
                        secondsUntil(
                                "all nodes are back",
                                began,
                                () ->
                                        nodes.sessions() >= sessions
                                                && nodes.connected() == nodes.size()));
        if (nodes.started() != started) {
            throw new SimulationFailed((nodes.started() - started) + " tasks were started anew");
        }
        return measured;
    }

    /// These managers have no API over TLS, by which a follower would pass the request on.
    private static boolean writes(ManagerApi manager) {
        try {
            if (!manager.leads()) {
                return false;
            }
            manager.create(new SimulatedService(RandomId.next(), 0));
            return true;
        } catch (IOException | SimulationFailed _) {
            return false;
        }
    }

    private static double secondsUntil(String what, long beganNanos, Deadline.Condition condition)
            throws InterruptedException, SimulationFailed {
        if (!Deadline.in(LIMIT).await(INTERVAL, condition)) {
            throw new SimulationFailed("waited in vain until " + what);
        }
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "a change after %.2f s, all nodes after %.2f s",
                writeSeconds,
                nodesSeconds);
    }
}
