package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.NodeState;
import belt.model.backup.ForcedStop;
import belt.model.backup.PowerCoverage;
import belt.operations.access.api.MachineNodes;
import belt.operations.applications.deploy.RecoveryCheck;
import belt.operations.data.volume.PowerCheck.Power;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// The autoscaler's part of automatic recovery: it confirms that dead nodes are off, forces them off when the leader asks for it, and tests
/// beforehand that it could. It takes no cluster lock, which the dead machine may hold. Not thread-safe.
public final class PowerWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /// Providers limit requests.
    private static final Duration PAUSE_PER_QUERY = Duration.ofSeconds(3);

    /// Between two attempts to force a machine off.
    private static final Duration RETRY = Duration.ofSeconds(30);

    private static final Duration TRIAL_INTERVAL = Duration.ofMinutes(4);

    private final PowerCheck power;
    private final Map<String, Deadline> nextAttempt = new ConcurrentHashMap<>();
    private final NodeThreads dead = new NodeThreads();
    private Set<String> tried = Set.of();
    private Deadline nextTrial = Deadline.in(TRIAL_INTERVAL);

    public PowerWatch(PowerCheck power) {
        this.power = power;
    }

    /// The volumes with automatic recovery.
    public static Set<String> watchedVolumes(ClusterClient manager) {
        return RecoveryCheck.volumesOf(
                manager.services().list().stream().map(ServiceSummary::spec).toList());
    }

    /// Runs until the thread is interrupted.
    public void watch() {
        try (dead) {
            while (true) {
                Duration pause = INTERVAL;
                try {
                    pause = pause.plus(checkWatched());
                } catch (RuntimeException e) { // outermost frame of this thread
                    power.out().warnOnce("checking for dead nodes failed: " + e.getMessage());
                }
                Deadline.in(pause).await(pause, () -> false);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @return the additional pause before the next check
    private Duration checkWatched() throws InterruptedException {
        ClusterClient manager = power.apis().manager().client();
        Set<String> volumes = watchedVolumes(manager);
        if (volumes.isEmpty()) {
            return Duration.ZERO;
        }
        Set<String> holders =
                manager.volumes().claims().stream()
                        .filter(claim -> volumes.contains(claim.volume()))
                        .map(ClaimSummary::nodeId)
                        .collect(Collectors.toSet());
        List<NodeSummary> nodes = manager.nodes().list();
        boolean trial = nextTrial.passed() || !holders.equals(tried);
        MachineNodes machines = power.apis().machineNodes(nodes);
        nextAttempt.values().removeIf(Deadline::passed);
        int queries = 0;
        var unknown = new ArrayList<String>();
        for (NodeSummary node : nodes) {
            if (!holders.contains(node.id())) {
                continue;
            }
            Machine machine = machines.findCurrentMachine(node).orElse(null);
            if (node.state() != NodeState.DOWN) {
                if (trial && (machine == null || power.ask(machine) != Power.ON)) {
                    unknown.add(node.id());
                }
            } else if (machine != null
                    && power.findConfirmation(node).isEmpty()
                    && dead.start(node.id(), () -> checkDead(manager, node, machine))) {
                queries++;
            }
        }
        if (trial) {
            manager.resources()
                    .put(PowerCoverage.KIND, PowerCoverage.NAME, new PowerCoverage(unknown));
            tried = holders;
            nextTrial = Deadline.in(TRIAL_INTERVAL);
        }
        return PAUSE_PER_QUERY.multipliedBy(queries);
    }

    private void checkDead(ClusterClient manager, NodeSummary node, Machine machine) {
        try {
            Power state = power.ask(machine);
            if (state == Power.ON || state == Power.UNLISTED) {
                state = fence(manager, node, machine, state);
            }
            if (state == Power.OFF) {
                power.confirm(node);
                power.out().say("the provider confirms that " + node.hostname() + " is off");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) { // outermost frame of this thread
            power.out().warnOnce("checking " + node.hostname() + " failed: " + e.getMessage());
        }
    }

    /// Carries out the leader's request, if there is one.
    ///
    /// @return the machine's state afterwards
    private Power fence(ClusterClient manager, NodeSummary node, Machine machine, Power state)
            throws InterruptedException {
        if (nextAttempt.containsKey(node.id())
                || manager.resources().find(ForcedStop.KIND, node.id()).isEmpty()) {
            return state;
        }
        nextAttempt.put(node.id(), Deadline.in(RETRY));
        if (power.responds(machine, node)) {
            report(
                    manager,
                    node,
                    "the machine still responds, so it is not forced off; repair it, or run belt machine kill "
                            + machine.name());
            return state;
        }
        // A manager that has lost its quorum may show an old request, but cannot commit this
        // change.
        if (manager.resources()
                        .change(
                                ForcedStop.KIND,
                                node.id(),
                                stored -> stored.map(ForcedStop::attempted))
                        .filter(request -> request.nodeVersion() == node.version())
                        .isEmpty()
                || manager.nodes().require(node.id()).version() != node.version()) {
            return state;
        }
        power.out().say("forcing " + machine.name() + " off to recover its volumes");
        try {
            return power.forceOff(machine);
        } catch (BeltException e) {
            report(manager, node, "forcing the machine off failed: " + e.getMessage());
            return state;
        }
    }

    private void report(ClusterClient manager, NodeSummary node, String obstacle) {
        power.out().warnOnce(node.hostname() + " is down, but " + obstacle);
        manager.resources()
                .change(
                        ForcedStop.KIND,
                        node.id(),
                        stored -> stored.map(request -> request.blockedBy(obstacle)));
    }
}
