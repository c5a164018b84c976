package belt.operations.machines.node;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.StopRequest;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.workspace.cluster.OperateProblem;
import belt.provision.NodeProvisioner.BuildTrial;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Rejects a new beltd that does not reconnect to the leader. The machines that are provisioned together share their requests.
final class ReconnectTrial implements BuildTrial {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    interface Query<T> {
        T ask() throws InterruptedException;
    }

    private final Query<Map<String, String>> workers;
    private final Query<Set<String>> disconnected;
    private final StopRequest stop;
    private final Duration timeout;
    private boolean prepared;
    private boolean retried;
    private volatile Optional<Map<String, String>> expected = Optional.empty();
    private volatile Set<String> absentBefore = Set.of();
    private Optional<Set<String>> missing = Optional.empty();
    private Deadline nextRequest = Deadline.in(Duration.ZERO);
    private long requestedNanos = System.nanoTime();

    /// @param workers the node IDs of the workers, by machine name
    /// @param disconnected the IDs of the nodes without a session
    ReconnectTrial(
            Query<Map<String, String>> workers,
            Query<Set<String>> disconnected,
            StopRequest stop,
            Duration timeout) {
        this.workers = workers;
        this.disconnected = disconnected;
        this.stop = stop;
        this.timeout = timeout;
    }

    static ReconnectTrial of(Apis apis, List<String> machines, StopRequest stop, Duration timeout) {
        return new ReconnectTrial(
                () -> workerIds(apis, machines),
                () -> apis.recentManager().sessions().missing(),
                stop,
                timeout);
    }

    private static Map<String, String> workerIds(Apis apis, List<String> machines)
            throws InterruptedException {
        MachineNodes nodes = apis.machineNodes(apis.recentManager(), machines);
        var ids = new HashMap<String, String>();
        for (String name : machines) {
            nodes.findOfMachine(name)
                    .filter(node -> !node.manager())
                    .ifPresent(node -> ids.put(name, node.id()));
        }
        return ids;
    }

    /// A node that has no session now says nothing about the new build, unless an interrupted upgrade may have disconnected it.
    @Override
    public synchronized void prepare() throws InterruptedException {
        if (prepared) {
            return;
        }
        prepared = true;
        try {
            Map<String, String> ids = workers.ask();
            absentBefore = ids.isEmpty() ? Set.of() : disconnected.ask();
            expected = Optional.of(ids);
        } catch (BeltException _) {
            // There is no cluster yet, or its managers are being repaired.
        }
    }

    /// An election during {@link #prepare} must not let a build pass. The earlier sessions are unknown, so every worker has to connect.
    private synchronized void retryPreparation() throws InterruptedException {
        if (expected.isEmpty() && !retried) {
            retried = true;
            try {
                expected = Optional.of(workers.ask());
            } catch (BeltException _) {
                // There is still no leader.
            }
        }
    }

    @Override
    public boolean await(String machine, boolean resumed) throws InterruptedException {
        retryPreparation();
        if (expected.isEmpty()) {
            return !resumed;
        }
        String id = expected.get().get(machine);
        if (id == null || (absentBefore.contains(id) && !resumed)) {
            return true;
        }
        Deadline deadline = Deadline.in(timeout);
        Optional<Set<String>> absent;
        do {
            stop.check();
            absent = missingAfter(System.nanoTime());
            if (absent.isPresent() && !absent.get().contains(id)) {
                return true;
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
                missing = Optional.of(disconnected.ask());
            } catch (BeltException _) {
                missing = Optional.empty();
            }
        }
        return missing;
    }
}
