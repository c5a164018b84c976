package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.Deadline;
import belt.model.NodeState;
import belt.model.backup.PowerCoverage;
import belt.operations.applications.deploy.RecoveryCheck;
import belt.operations.data.volume.PowerCheck.Power;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The autoscaler's part of automatic recovery: it confirms that dead nodes are off, and tests beforehand that it could. It takes no cluster
/// lock, which the dead machine may hold. Not thread-safe.
public final class PowerWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /// Providers limit requests, and a listing costs one for each page.
    private static final Duration PAUSE_PER_NODE = Duration.ofMillis(100);

    private static final Duration TRIAL_INTERVAL = Duration.ofMinutes(4);

    private final PowerCheck power;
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
        try {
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
        var listings = new HashMap<String, List<Machine>>();
        var unknown = new ArrayList<String>();
        for (NodeSummary node : nodes) {
            if (!holders.contains(node.id())) {
                continue;
            }
            if (node.state() != NodeState.DOWN) {
                if (trial && ask(node, nodes, listings) != Power.ON) {
                    unknown.add(node.id());
                }
            } else if (power.findConfirmation(node).isEmpty()
                    && ask(node, nodes, listings) == Power.OFF) {
                power.confirm(node);
                power.out().say("the provider confirms that " + node.hostname() + " is off");
            }
        }
        if (trial) {
            manager.resources()
                    .put(PowerCoverage.KIND, PowerCoverage.NAME, new PowerCoverage(unknown));
            tried = holders;
            nextTrial = Deadline.in(TRIAL_INTERVAL);
        }
        return listings.isEmpty()
                ? Duration.ZERO
                : INTERVAL.plus(PAUSE_PER_NODE.multipliedBy(nodes.size()));
    }

    /// @param listings by provider, all requested after the nodes were read
    private Power ask(
            NodeSummary node, List<NodeSummary> nodes, Map<String, List<Machine>> listings)
            throws InterruptedException {
        Machine machine = power.apis().machineNodes(nodes).findCurrentMachine(node).orElse(null);
        if (machine == null) {
            return Power.UNKNOWN;
        }
        List<Machine> listed = listings.get(machine.provider());
        if (listed == null) {
            listed = power.list(machine.provider());
            listings.put(machine.provider(), listed);
        }
        return PowerCheck.judge(machine, listed);
    }
}
