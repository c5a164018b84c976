package belt.agent.describe;

import belt.core.BeltException;
import belt.engine.ContainerProcesses;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks whether the node's engine responds. It counts as dead once it has been silent for as long as a node may be
/// silent before it is down, so that restarting it loses no task, and not while all of its containers still run.
final class EngineLiveness {
    private static final Logger LOG = LoggerFactory.getLogger(EngineLiveness.class);

    /// On a starved machine two pings can be a minute apart, and say nothing of the time between them.
    private static final int MIN_FAILURES = 3;

    /// Pings the engine.
    @FunctionalInterface
    interface Ping {
        /// @throws BeltException if the engine does not respond
        void send() throws InterruptedException;
    }

    private final Ping ping;
    private final ContainerProcesses containers;
    private final LongSupplier nanoTime;
    private long failures;
    private long silentSince;
    private String problem = "";

    EngineLiveness(Ping ping, ContainerProcesses containers, LongSupplier nanoTime) {
        this.containers = containers;
        this.ping = ping;
        this.nanoTime = nanoTime;
    }

    /// Pings the engine now.
    ///
    /// @param timeout how long it may be silent
    /// @return why it counts as dead; empty while it does not
    String ask(Duration timeout) throws InterruptedException {
        long asked = nanoTime.getAsLong();
        try {
            ping.send();
            containers.forgetEnded();
            if (failures > 0) {
                LOG.info("engine is healthy again");
            }
            failures = 0;
            problem = "";
        } catch (BeltException e) {
            if (++failures == 1) {
                LOG.info("engine does not answer: {}", e.getMessage());
                silentSince = asked;
            } else if (problem.isEmpty()
                    && failures >= MIN_FAILURES
                    && asked - silentSince >= timeout.toNanos()
                    && !containers.allRun()) {
                problem = String.valueOf(e.getMessage());
                LOG.warn("engine is unhealthy, its tasks move to other nodes: {}", problem);
            }
        }
        return problem;
    }

    /// Whether the last ping succeeded.
    boolean answers() {
        return failures == 0;
    }
}
