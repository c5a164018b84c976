package belt.control.deploy;

import belt.control.wait.Failed;
import belt.control.wait.Lines;
import belt.model.Network;
import belt.model.deploy.Failure;
import belt.model.deploy.Report;
import belt.model.deploy.TimeLimit;
import belt.store.Proposer;
import java.time.Duration;

/// Limits how long a deployment waits since its last transaction. A new leader starts the time again.
record StepClock(Duration waited, TimeLimit limit, Lines lines) {
    private static final Duration NETWORK_NOTICE = Duration.ofSeconds(2);
    private static final Duration NETWORK_TIMEOUT = Duration.ofMinutes(1);

    boolean exceeds(Duration time) {
        return waited.compareTo(time) > 0;
    }

    /// @param what completes "waiting until"
    void requireTime(String what) {
        if (exceeds(limit.duration())) {
            throw new Failed(
                    new Failure(
                            Failure.Kind.TIMED_OUT,
                            "timed out after "
                                    + limit.duration().toSeconds()
                                    + " s waiting until "
                                    + what));
        }
    }

    /// Tasks that are stopping still use their networks.
    ///
    /// @return false if it has to wait
    boolean removeNetwork(ObjectWrites objects, Proposer log, Network network) {
        boolean removed = objects.removeNetwork(log, network, exceeds(NETWORK_TIMEOUT));
        if (!removed && exceeds(NETWORK_NOTICE)) {
            lines.add(
                    Report.Line.note(
                            "network "
                                    + network.spec().name()
                                    + " is in use: waiting for its tasks to stop"));
        }
        return removed;
    }
}
