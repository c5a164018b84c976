package belt.operations.access.api;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.Read;
import belt.core.BeltException;
import belt.model.NodeState;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Maps machines to nodes and back. Host names are not unique: a machine that joins again leaves its former node behind, and an unrelated
/// host can join under the same name.
///
/// A machine's node is the one whose id the inventory has recorded. That record is missing or outdated if the machine was joined by an older
/// belt or by docker, so a node with the machine's name and address qualifies too, and if there is none, any node with its name. Among
/// several, a ready one is preferred, then the newest.
public final class MachineNodes {
    private static final int MAX_NAMES_IN_A_REQUEST = 100;
    private static final Comparator<NodeSummary> PREFERENCE =
            Comparator.comparing(NodeSummary::ready)
                    .thenComparing(NodeSummary::createdAt)
                    .thenComparing(NodeSummary::id);

    private final List<NodeSummary> nodes;
    private final Set<String> machineNames = new HashSet<>();
    private final Map<String, NodeSummary> byMachine = new HashMap<>();
    private final Map<String, Machine> byNodeId = new HashMap<>();

    /// @param ids the recorded node ids by machine name
    MachineNodes(List<Machine> machines, Map<String, String> ids, List<NodeSummary> nodes) {
        this.nodes = nodes;
        var byId = new HashMap<String, NodeSummary>();
        nodes.forEach(node -> byId.put(node.id(), node));
        Set<String> recorded = new HashSet<>(ids.values());
        Map<String, List<NodeSummary>> unrecorded =
                nodes.stream()
                        .filter(node -> !recorded.contains(node.id()))
                        .collect(Collectors.groupingBy(NodeSummary::hostname));
        for (Machine machine : machines) {
            machineNames.add(machine.name());
            assign(
                    machine,
                    byId.get(ids.get(machine.name())),
                    unrecorded.getOrDefault(machine.name(), List.of()));
        }
    }

    /// @param nodes all nodes of the cluster
    public static MachineNodes of(ClusterState cluster, List<NodeSummary> nodes) {
        List<Machine> machines = cluster.inventory().read().machines();
        return new MachineNodes(machines, cluster.inventory().nodeIds().of(machines), nodes);
    }

    /// For a cluster without an inventory.
    public static MachineNodes withoutMachines(List<NodeSummary> nodes) {
        return new MachineNodes(List.of(), Map.of(), nodes);
    }

    /// The mapping for these names only, without reading all nodes of a large cluster.
    public static MachineNodes lookUp(
            ClusterState cluster, ClusterClient manager, List<String> names) {
        if (names.size() > MAX_NAMES_IN_A_REQUEST || manager.hasRead(Read.NODES)) {
            return of(cluster, manager.nodes().list());
        }
        List<Machine> machines = cluster.inventory().read().machines();
        Map<String, String> ids = cluster.inventory().nodeIds().of(machines);
        var nodes = new ArrayList<>(manager.nodes().named(names));
        List<String> missing =
                names.stream()
                        .flatMap(name -> Stream.ofNullable(ids.get(name)))
                        .filter(id -> nodes.stream().noneMatch(node -> node.id().equals(id)))
                        .toList();
        if (!missing.isEmpty()) {
            nodes.addAll(manager.nodes().list(Map.of("id", missing)));
        }
        return new MachineNodes(machines, ids, nodes);
    }

    private void assign(
            Machine machine, @Nullable NodeSummary recorded, List<NodeSummary> sameName) {
        var addresses = new HashSet<>(machine.addresses());
        addresses.add(machine.network().clusterAddress());
        addresses.add(machine.network().publicAddress());
        var own = new ArrayList<NodeSummary>();
        if (recorded != null) {
            own.add(recorded);
            addresses.add(recorded.address());
        }
        addresses.remove("");
        sameName.stream().filter(node -> addresses.contains(node.address())).forEach(own::add);
        if (own.isEmpty()) {
            own.addAll(sameName);
        }
        if (own.isEmpty()) {
            return;
        }
        NodeSummary current =
                recorded != null && recorded.ready() ? recorded : Collections.max(own, PREFERENCE);
        byMachine.put(machine.name(), current);
        // A former node may have had another address.
        sameName.stream()
                .filter(node ->
                        node.state() == NodeState.DOWN
                                && node.createdAt().isBefore(current.createdAt()))
                .forEach(own::add);
        own.forEach(node -> byNodeId.put(node.id(), machine));
    }

    /// All nodes, including former ones and those without a machine.
    public List<NodeSummary> all() {
        return nodes;
    }

    /// The current node of each machine by the machine's name, and nodes without a machine by their host name.
    public Map<String, NodeSummary> byName() {
        var all = new LinkedHashMap<String, NodeSummary>();
        for (NodeSummary node : nodes) {
            Machine machine = byNodeId.get(node.id());
            if (machine != null) {
                all.put(machine.name(), byMachine.getOrDefault(machine.name(), node));
            } else if (!machineNames.contains(node.hostname())) {
                all.merge(node.hostname(), node, BinaryOperator.maxBy(PREFERENCE));
            }
        }
        return all;
    }

    /// The current node of the machine with this name.
    public Optional<NodeSummary> findOfMachine(String name) {
        return Optional.ofNullable(byMachine.get(name));
    }

    /// Whether the machine has a node that the leader has marked as down.
    public boolean isDown(Machine machine) {
        return findOfMachine(machine.name())
                .filter(node -> node.state() == NodeState.DOWN)
                .isPresent();
    }

    /// The node of a machine, or the preferred node with this host name if there is no such machine.
    public Optional<NodeSummary> find(String name) {
        return machineNames.contains(name)
                ? findOfMachine(name)
                : nodes.stream().filter(node -> node.hostname().equals(name)).max(PREFERENCE);
    }

    /// The machine whose current or former node this is.
    public Optional<Machine> findMachine(NodeSummary node) {
        return Optional.ofNullable(byNodeId.get(node.id()));
    }

    /// The machine that runs this node now.
    public Optional<Machine> findCurrentMachine(NodeSummary node) {
        return findMachine(node)
                .filter(machine ->
                        findOfMachine(machine.name())
                                .filter(current -> current.id().equals(node.id()))
                                .isPresent());
    }

    /// @throws BeltException.NotFound if the inventory has none
    public Machine requireMachine(NodeSummary node) {
        return findMachine(node)
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        StateProblem.NO_MACHINE,
                                        "there is no machine for node "
                                                + node.hostname()
                                                + " ("
                                                + node.id()
                                                + ")")
                                .withRemedy("belt ls"));
    }

    /// The name of the node's machine. Without one it is the host name, or the id if an unrelated machine has that name.
    public String nameOf(NodeSummary node) {
        return findMachine(node)
                .map(Machine::name)
                .orElse(machineNames.contains(node.hostname()) ? node.id() : node.hostname());
    }
}
