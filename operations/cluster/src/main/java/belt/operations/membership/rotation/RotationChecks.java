package belt.operations.membership.rotation;

import belt.client.ClusterClient;
import belt.client.ClusterSummary;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.MinimumVersion;
import belt.model.NodeState;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.membership.tracking.ClusterOperation;
import belt.operations.membership.tracking.OpenCreates;
import belt.operations.membership.tracking.OperationRecords;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.LentKeys;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/// Refuses a rotation that is known to be unable to finish.
public final class RotationChecks {
    private final ClusterState cluster;
    private final ClusterKeys keys;
    private final Apis apis;
    private final OpenCreates creates;
    private final InstantSource clock;
    private final Reporter out;

    public RotationChecks(
            ClusterState cluster,
            ClusterKeys keys,
            Apis apis,
            OpenCreates creates,
            InstantSource clock,
            Reporter out) {
        this.cluster = cluster;
        this.keys = keys;
        this.apis = apis;
        this.creates = creates;
        this.clock = clock;
        this.out = out;
    }

    void requireReady(Set<KeyKind> kinds) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        ClusterSummary settings = manager.cluster().inspect();
        requireCurrentFolder(kinds);
        MachineNodes nodes = apis.machineNodes(manager.nodes().list());
        if (settings.spec().autoLockManagers()
                && (kinds.contains(KeyKind.LOG) || kinds.contains(KeyKind.NODE_CA))) {
            requireUnlocked(nodes);
        }
        for (NodeSummary node : nodes.all()) {
            if (!node.waits()) {
                requireReady(kinds, node, nodes.findMachine(node).isPresent());
            }
        }
        List<String> unknown =
                nodes.all().stream()
                        .filter(node -> !node.waits() && nodes.findMachine(node).isEmpty())
                        .map(NodeSummary::hostname)
                        .toList();
        if (!unknown.isEmpty() && kinds.contains(KeyKind.SSH)) {
            out.warn(
                    "belt cannot check the SSH keys of nodes that are not in the local inventory: "
                            + Risks.named(unknown));
        }
        warnOfImportedMachines(kinds);
        if (kinds.contains(KeyKind.LOG) && settings.spec().autoLockManagers()) {
            out.warn(
                    "the unlock key is not replaced; afterwards, run belt docker swarm unlock-key --rotate and store the new one");
        }
    }

    private void requireUnlocked(MachineNodes nodes) throws InterruptedException {
        List<Machine> managers =
                nodes.all().stream()
                        .filter(NodeSummary::manager)
                        .flatMap(node -> nodes.findMachine(node).stream())
                        .toList();
        for (Apis.Reached reached : apis.answering(managers)) {
            if (reached.standing().locked()) {
                String name = reached.machine().name();
                throw blocked("manager " + name + " is locked and would keep the old keys")
                        .withRemedy("belt --host " + name + " docker swarm unlock");
            }
        }
    }

    private void warnOfImportedMachines(Set<KeyKind> kinds) {
        List<String> withKey = importedWith("id_rsa");
        if (kinds.contains(KeyKind.SSH) && !withKey.isEmpty()) {
            out.warn(
                    "the SSH keys imported from Docker Machine will be removed from "
                            + Risks.named(withKey)
                            + ", even if you also use them outside belt");
        }
        List<String> engines = importedWith("key.pem");
        if (kinds.contains(KeyKind.OPERATOR_CA) && !engines.isEmpty()) {
            out.warn(
                    "Docker Machine's certificates are not rotated: old copies of this directory can use the engines of "
                            + Risks.named(engines)
                            + " until they are provisioned");
        }
    }

    private List<String> importedWith(String file) {
        return cluster.inventory().machines().stream()
                .map(Machine::name)
                .filter(name -> Files.exists(cluster.imported(name).resolve(file)))
                .toList();
    }

    private void requireReady(Set<KeyKind> kinds, NodeSummary node, boolean inInventory) {
        if (kinds.contains(KeyKind.OPERATOR_CA) && node.ready() && node.description().outdated()) {
            throw blocked(
                            "node "
                                    + node.hostname()
                                    + " runs a version of beltd that is older than "
                                    + MinimumVersion.TEXT)
                    .withRemedy("belt repair " + node.hostname());
        }
        if (node.state() == NodeState.DOWN
                && node.manager()
                && (kinds.contains(KeyKind.NODE_CA)
                        || kinds.contains(KeyKind.OPERATOR_CA)
                        || kinds.contains(KeyKind.LOG))) {
            throw blocked("manager " + node.hostname() + " is down and would keep the old keys")
                    .withDetail("start it or remove it from the cluster")
                    .withRemedy("belt doctor " + node.hostname());
        }
        if (!inInventory
                && node.manager()
                && (kinds.contains(KeyKind.LOG) || kinds.contains(KeyKind.OPERATOR_CA))) {
            throw blocked("manager " + node.hostname() + " is not in the local inventory")
                    .withRemedy("belt ls --refresh");
        }
    }

    /// Repeated under the lock, which fetches the changes of other folders.
    void requireCurrentFolder(Set<KeyKind> kinds) throws InterruptedException {
        List<KeyKind> owners = kinds.stream().filter(KeyKind::needsOwner).toList();
        if (!owners.isEmpty() && cluster.isPersonal()) {
            throw new BeltException.InvalidInput(
                    OperateProblem.NO_CA,
                    "only the owner's cluster directory can rotate " + KeyKind.words(owners, ", "));
        }
        if (!owners.isEmpty()) {
            keys.requireNotRetired(LentKeys.SSH_KEY);
            keys.requireNotRetired(LentKeys.CA_KEY);
        }
        new OperationRecords(apis).requireNoUpgrade(clock.instant());
        List<ClusterOperation> open = creates.list();
        if (!open.isEmpty() && (!owners.isEmpty() || kinds.contains(KeyKind.NODE_CA))) {
            throw blocked(
                            "unfinished operation "
                                    + open.getFirst().id()
                                    + " would create machines with the old keys")
                    .withRemedy("belt resume " + open.getFirst().id());
        }
    }

    static BeltException blocked(String why) {
        return new BeltException.Conflict(OperateProblem.ROTATION_BLOCKED, why);
    }
}
