package belt.operations.membership.rolling;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.StopRequest;
import belt.operations.workspace.cluster.OperateProblem;
import belt.provision.NodeProvisioner.BuildTrial;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Rejects a new beltd that does not reconnect to the leader. The machines of a wave share their requests.
final class ReconnectTrial implements BuildTrial {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    interface Leader {
        /// The IDs of the nodes without a session.
        Set<String> missing() throws InterruptedException;
    }

    private final Leader leader;
    private final StopRequest stop;
    private final Duration timeout;
    private final Map<String, String> expected = new HashMap<>();
    private Set<String> absentBefore = Set.of();
    private Optional<Set<String>> missing = Optional.empty();
    private Deadline nextRequest = Deadline.in(Duration.ZERO);
    private long requestedNanos = System.nanoTime();

    ReconnectTrial(Leader leader, StopRequest stop, Duration timeout) {
        this.leader = leader;
        this.stop = stop;
        this.timeout = timeout;
    }

    /// Called before the restarts. A node that has no session now says nothing about the new build, unless an interrupted upgrade
    /// may have disconnected it.
    ///
    /// @param nodes node IDs by machine name
    void expect(Map<String, String> nodes) throws InterruptedException {
        if (!nodes.isEmpty()) {
            expected.putAll(nodes);
            absentBefore = missingAfter(System.nanoTime()).orElse(Set.of());
        }
    }

    @Override
    public void await(String machine, boolean resumed) throws InterruptedException {
        String id = expected.get(machine);
        if (id == null || (absentBefore.contains(id) && !resumed)) {
            return;
        }
        Deadline deadline = Deadline.in(timeout);
        Optional<Set<String>> absent;
        do {
            stop.check();
            absent = missingAfter(System.nanoTime());
            if (absent.isPresent() && !absent.get().contains(id)) {
                return;
            }
        } while (deadline.pause(POLL_INTERVAL));
        if (absent.isEmpty()) {
            throw new BeltException.StillRunning(
                    OperateProblem.NOT_READY,
                    machine + " is running again, but the cluster is not responding");
        }
        throw new BeltException.OperationFailed(
                OperateProblem.NOT_READY,
                machine
                        + ": the new beltd did not reconnect to the leader within "
                        + timeout.toSeconds()
                        + " s");
    }

    /// An earlier response could still show the session of the previous process.
    ///
    /// @return empty if the cluster does not respond
    private synchronized Optional<Set<String>> missingAfter(long nanos)
            throws InterruptedException {
        if (requestedNanos - nanos <= 0) {
            nextRequest.pause(POLL_INTERVAL);
            requestedNanos = System.nanoTime();
            nextRequest = Deadline.in(POLL_INTERVAL);
            try {
                missing = Optional.of(leader.missing());
            } catch (BeltException _) {
                missing = Optional.empty();
            }
        }
        return missing;
    }
}
