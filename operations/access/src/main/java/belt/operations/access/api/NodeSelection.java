package belt.operations.access.api;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.NodeState;
import belt.operations.workspace.cluster.MachineListing;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.NodeFacts;
import belt.operations.workspace.state.Selector;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Chooses machines of a cluster by the operator's words. The cluster is queried only where a word needs it:
/// `@managers`, `@workers`, and labels, which a node may have beside those of its machine.
public final class NodeSelection {

    private final ClusterState cluster;
    private final Supplier<Apis> apis;
    private final Supplier<MachineListing> listing;
    private final Reporter out;
    private final int maxNames;

    public NodeSelection(
            ClusterState cluster,
            Supplier<Apis> apis,
            Supplier<MachineListing> listing,
            Reporter out,
            int maxNames) {
        this.cluster = cluster;
        this.apis = apis;
        this.listing = listing;
        this.out = out;
        this.maxNames = maxNames;
    }

    /// Among the machines on record of the cluster in use.
    ///
    /// @throws BeltException.NotFound if a name does not exist or nothing is left
    /// @throws BeltException.Unreachable if a role is requested and no manager answers
    public List<Machine> of(List<String> words) throws InterruptedException {
        Selector selector = Selector.of(words, maxNames);
        if (!words.isEmpty() && selector.namesOnly()) {
            return cluster.inventory().require(selector.names());
        }
        List<Machine> all =
                selector.asksForStates()
                        ? listing.get().shown().machines()
                        : cluster.inventory().machines();
        return selector.select(all, facts(selector));
    }

    /// The same; without words all machines that were made nodes.
    public List<Machine> orAllNodes(List<String> words) throws InterruptedException {
        if (!words.isEmpty()) {
            return of(words);
        }
        List<Machine> nodes = Nodes.all(cluster);
        if (nodes.isEmpty()) {
            throw new BeltException.NotFound(
                            StateProblem.NO_MATCH,
                            "no machine of " + cluster.name() + " is a node yet")
                    .withRemedy("belt ls");
        }
        return nodes;
    }

    /// The only machine that a word selects.
    ///
    /// @throws BeltException.InvalidInput if there are several
    public Machine one(String word) throws InterruptedException {
        List<Machine> machines = of(List.of(word));
        if (machines.size() != 1) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "'" + word + "' matches " + machines.size() + " machines, expected one");
        }
        return machines.getFirst();
    }

    /// Among these machines of a cluster.
    public List<Machine> among(List<String> words, List<Machine> all) throws InterruptedException {
        Selector selector = Selector.of(words, maxNames);
        return selector.select(all, facts(selector));
    }

    private NodeFacts facts(Selector selector) throws InterruptedException {
        if (selector.asksForRoles() || selector.asksForLabels() || selector.asksForStates()) {
            Optional<List<NodeSummary>> nodes = nodes();
            if (nodes.isEmpty() && selector.asksForRoles()) {
                throw new BeltException.Unreachable(
                                SwarmProblem.NOBODY_ANSWERS,
                                "cannot determine which nodes are managers: no manager of "
                                        + cluster.name()
                                        + " is responding")
                        .withRemedy("belt ls");
            }
            if (nodes.isEmpty()) {
                requireOwnLabels(cluster, selector);
            }
            return facts(cluster, nodes.orElse(List.of()));
        }
        return facts(cluster, List.of());
    }

    /// Without the nodes' labels `@all,!keep=yes` would select the very machines that it is to spare.
    private static void requireOwnLabels(ClusterState cluster, Selector selector) {
        List<Machine> nodes = Nodes.all(cluster);
        for (String key : selector.excludingLabels()) {
            if (!nodes.isEmpty()
                    && cluster.inventory().machines().stream()
                            .noneMatch(each -> each.labels().containsKey(key))) {
                throw new BeltException.Unreachable(
                                SwarmProblem.NOBODY_ANSWERS,
                                "cannot determine which nodes have the label "
                                        + key
                                        + ": no manager of "
                                        + cluster.name()
                                        + " is responding")
                        .withRemedy("belt ls");
            }
        }
    }

    /// What the cluster knows about its nodes: their roles, and labels that their machines may not have.
    ///
    /// @return empty if no manager answers
    public Optional<NodeFacts> known() throws InterruptedException {
        return nodes().map(nodes -> facts(cluster, nodes));
    }

    private static NodeFacts facts(ClusterState cluster, List<NodeSummary> nodes) {
        var groups = new HashMap<String, Set<String>>();
        var labels = new HashMap<String, Map<String, String>>();
        cluster.lastFailed()
                .forEach(name -> groups.put(name, new HashSet<>(Set.of("last-failed"))));
        MachineNodes.of(cluster, nodes)
                .byName()
                .forEach((name, node) -> {
                    Set<String> own = groups.computeIfAbsent(name, _ -> new HashSet<>());
                    own.add(node.manager() ? "managers" : "workers");
                    if (node.state() == NodeState.DOWN) {
                        own.add("down");
                    }
                    labels.put(name, node.labels());
                });
        return new NodeFacts(groups, labels);
    }

    /// Among the nodes themselves, whether or not they are machines on record.
    ///
    /// @param all all nodes of the cluster
    public List<NodeSummary> nodes(List<String> words, List<NodeSummary> all) {
        MachineNodes mapping = MachineNodes.of(cluster, all);
        var byId = new LinkedHashMap<String, NodeSummary>();
        all.forEach(node -> byId.put(node.id(), node));
        List<Machine> asMachines =
                all.stream()
                        .map(node -> asMachine(node, mapping.findMachine(node).orElse(null)))
                        .toList();
        return Selector.of(words, maxNames).select(asMachines, facts(cluster, all)).stream()
                .flatMap(machine -> Optional.ofNullable(byId.get(machine.id())).stream())
                .toList();
    }

    /// @param machine null if there is none on record
    private static Machine asMachine(NodeSummary node, @Nullable Machine machine) {
        if (machine == null) {
            return Machine.named(node.hostname(), node.id(), "", "")
                    .state(MachineState.ACTIVE)
                    .build();
        }
        return Machine.named(machine.name(), node.id(), machine.provider(), machine.cluster())
                .region(machine.region())
                .size(machine.size())
                .labels(machine.labels())
                .state(MachineState.ACTIVE)
                .build();
    }

    /// Queries the active node and some others: a cluster of thousands that is down must not delay the operator.
    private Optional<List<NodeSummary>> nodes() throws InterruptedException {
        try {
            return apis.get().findLikelyManager().map(manager -> manager.client().nodes().list());
        } catch (BeltException.Unreachable e) {
            out.detail(String.valueOf(e.getMessage()));
        }
        return Optional.empty();
    }
}
