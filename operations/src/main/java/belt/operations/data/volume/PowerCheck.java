package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.NodeState;
import belt.model.TypedResource;
import belt.model.backup.PowerOff;
import belt.operations.access.api.Apis;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Capability;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.Selection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Asks providers whether the machines of dead nodes are off, and stores their confirmations for the leader.
public record PowerCheck(Apis apis, ClusterProviders providers, Reporter out) {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /// Providers limit requests, and a listing costs one for each page.
    private static final Duration PAUSE_PER_NODE = Duration.ofMillis(100);

    enum Power {
        OFF,
        ON,
        UNKNOWN
    }

    /// Never answers from the inventory, whose states may be outdated.
    Power ask(Machine machine) throws InterruptedException {
        try (MachineProvider provider = providers.open(machine.provider())) {
            // A provider that does not control the power reports an unreachable machine as stopped.
            return provider.type().capabilities().contains(Capability.STOP_START)
                    ? judge(machine, provider.list(Selection.cluster()))
                    : Power.UNKNOWN;
        } catch (BeltException e) {
            out.warnOnce("cannot query provider " + machine.provider() + ": " + e.getMessage());
            return Power.UNKNOWN;
        }
    }

    /// A machine that is not listed counts as deleted only if the listing covers its account and region.
    static Power judge(Machine machine, List<Machine> listed) {
        return listed.stream()
                .filter(each -> each.id().equals(machine.id()))
                .findFirst()
                .map(each ->
                        switch (each.state()) {
                            case STOPPED -> Power.OFF;
                            case ACTIVE -> Power.ON;
                            case NEW, CHANGING, FAILED -> Power.UNKNOWN;
                        })
                .orElseGet(() ->
                        !machine.labels().containsKey(MachineLabels.IMPORTED)
                                        && listed.stream()
                                                .anyMatch(each ->
                                                        each.region().equals(machine.region()))
                                ? Power.OFF
                                : Power.UNKNOWN);
    }

    Optional<PowerOff> findConfirmation(NodeSummary node) throws InterruptedException {
        return apis.manager().client().resources().list(PowerOff.KIND, node.id()).stream()
                .filter(stored -> PowerOff.isValid(stored, node.version()))
                .map(TypedResource::value)
                .findFirst();
    }

    /// @param node as it was read before the provider was asked
    PowerOff confirm(NodeSummary node) throws InterruptedException {
        var confirmation = new PowerOff(node.version());
        apis.changeThroughElections(
                "the state of " + node.hostname() + " is stored",
                manager ->
                        manager.resources()
                                .change(
                                        PowerOff.KIND,
                                        node.id(),
                                        stored ->
                                                stored.filter(newer ->
                                                                newer.nodeVersion()
                                                                        > node.version())
                                                        .or(() -> Optional.of(confirmation))));
        return confirmation;
    }

    /// The volumes with automatic recovery.
    public static Set<String> watchedVolumes(ClusterClient manager) {
        return manager.services().list().stream()
                .map(service -> service.spec().settings())
                .filter(settings -> settings.recovery().isPresent())
                .flatMap(settings -> settings.backupVolume().stream())
                .collect(Collectors.toSet());
    }

    /// Checks the dead nodes of the {@link #watchedVolumes} until the thread is interrupted. It needs no cluster lock.
    public void watch() {
        try {
            while (true) {
                Duration pause = INTERVAL;
                try {
                    pause = pause.plus(checkWatched());
                } catch (RuntimeException e) { // outermost frame of this thread
                    out.warnOnce("checking for dead nodes failed: " + e.getMessage());
                }
                Deadline.in(pause).await(pause, () -> false);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @return the additional pause before the next check
    private Duration checkWatched() throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        Set<String> volumes = watchedVolumes(manager);
        Duration pause = Duration.ZERO;
        if (volumes.isEmpty()) {
            return pause;
        }
        Set<String> holders =
                manager.volumes().claims().stream()
                        .filter(claim -> volumes.contains(claim.volume()))
                        .map(ClaimSummary::nodeId)
                        .collect(Collectors.toSet());
        List<NodeSummary> nodes = manager.nodes().list();
        for (NodeSummary node : nodes) {
            if (node.state() == NodeState.DOWN
                    && holders.contains(node.id())
                    && findConfirmation(node).isEmpty()) {
                Optional<Machine> machine = apis.machineNodes(nodes).findCurrentMachine(node);
                if (machine.isPresent() && ask(machine.get()) == Power.OFF) {
                    confirm(node);
                    out.say("the provider confirms that " + node.hostname() + " is off");
                }
                pause = pause.plus(INTERVAL).plus(PAUSE_PER_NODE.multipliedBy(nodes.size()));
            }
        }
        return pause;
    }
}
