package belt.operations.machines.node;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.ManagerCensus;
import belt.operations.access.api.Managers;
import belt.operations.machines.creation.ClusterLedger;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Item;
import belt.operations.machines.creation.Stage;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Asks a cluster's machines who its managers are. Where no manager can tell, it collects who is certainly none.
public final class ManagerSearch {
    private static final int SOME = 16;

    private final ClusterState cluster;
    private final Apis apis;
    private final InstantSource clock;
    private final Reporter out;

    public ManagerSearch(ClusterState cluster, Apis apis, InstantSource clock, Reporter out) {
        this.cluster = cluster;
        this.apis = apis;
        this.clock = clock;
        this.out = out;
    }

    /// Queries nodes until one can tell.
    public Managers all() throws InterruptedException {
        return run(true);
    }

    /// Queries only the active node and a few others: enough for a hint, not for a guard.
    public Managers some() throws InterruptedException {
        return run(false);
    }

    /// Asks the active node and a few others. If none of them answers the rest is not asked, so a dead cluster causes no long wait.
    ///
    /// @param thorough whether the rest is searched if some answer and none of them knows
    private Managers run(boolean thorough) throws InterruptedException {
        List<Machine> nodes = nodes();
        if (nodes.isEmpty()) {
            return Managers.NONE;
        }
        Optional<List<NodeSummary>> listed =
                findNodes(
                        apis
                                .findLikelyManager()
                                .filter(each -> !each.standing().leaderless())
                                .stream()
                                .toList());
        if (listed.isPresent()) {
            MachineNodes mapping = apis.machineNodes(listed.get());
            List<Machine> followers =
                    listed.get().stream()
                            .filter(node -> node.manager() && !node.leader())
                            .flatMap(node -> mapping.findMachine(node).stream())
                            .toList();
            return confirmed(listed.get(), followers, apis.answering(followers));
        }
        int asked = Math.min(SOME, nodes.size());
        List<Apis.Reached> answering = apis.answering(nodes.subList(0, asked));
        Optional<List<NodeSummary>> known = findNodes(answering);
        if (known.isPresent()) {
            return confirmed(known.get(), nodes.subList(0, asked), answering);
        }
        if (!thorough || answering.isEmpty()) {
            return unknown(nodes, answering, Set.of());
        }
        ManagerCensus census = apis.census(nodes.subList(asked, nodes.size()), answering);
        List<Machine> contacted =
                nodes.stream().filter(each -> !census.skipped().contains(each.name())).toList();
        return findNodes(
                        census.reached().stream()
                                .filter(each -> !answering.contains(each))
                                .toList())
                .map(found -> confirmed(found, contacted, census.reached()))
                .orElseGet(() ->
                        unknown(
                                nodes,
                                census.reached(),
                                census.complete() ? census.skipped() : Set.of()));
    }

    /// The likeliest managers first: workers that joined by themselves have no certificate.
    private List<Machine> nodes() {
        String active = cluster.activeHost().orElse("");
        Map<Integer, List<Machine>> byRank =
                Nodes.all(cluster).stream()
                        .collect(
                                Collectors.groupingBy(
                                        each ->
                                                each.name().equals(active)
                                                        ? 0
                                                        : Nodes.lacksCertificate(cluster, each)
                                                                ? 2
                                                                : 1,
                                        TreeMap::new,
                                        Collectors.toList()));
        return byRank.values().stream().flatMap(List::stream).toList();
    }

    /// A manager holds the request back while a leader is elected, so of those that know none only one is asked.
    private Optional<List<NodeSummary>> findNodes(List<Apis.Reached> answering) {
        for (Apis.Reached manager : answering.stream().filter(Apis.Reached::manager).toList()) {
            try {
                return Optional.of(manager.client().nodes().list());
            } catch (BeltException e) {
                out.detail(manager.machine().name() + ": " + e.getMessage());
                if (manager.standing().leaderless()) {
                    break;
                }
            }
        }
        return Optional.empty();
    }

    /// The leader calls a manager reachable for seconds after it has died: one that was silent just now is not counted on.
    private Managers confirmed(
            List<NodeSummary> listed, List<Machine> asked, List<Apis.Reached> answering) {
        var silent = new HashSet<String>();
        asked.forEach(each -> silent.add(each.name()));
        answering.forEach(each -> silent.remove(each.machine().name()));
        MachineNodes mapping = MachineNodes.of(cluster, listed);
        return Managers.of(
                MachineNodes.of(
                        cluster,
                        listed.stream()
                                .map(node ->
                                        node.manager()
                                                        && !node.leader()
                                                        && silent.contains(mapping.nameOf(node))
                                                ? node.asUnreachable()
                                                : node)
                                .toList()));
    }

    private Managers unknown(
            List<Machine> nodes, List<Apis.Reached> answering, Set<String> otherWorkers) {
        var members = new HashSet<String>();
        nodes.forEach(each -> members.add(each.name()));
        members.removeAll(neverSetUp(nodes));
        var workers = new HashSet<>(otherWorkers);
        for (Apis.Reached each : answering) {
            String name = each.machine().name();
            if (each.standing().inactive()) {
                members.remove(name);
            } else {
                members.add(name);
            }
            if (each.standing().worker()) {
                workers.add(name);
            }
        }
        return members.isEmpty() ? Managers.NONE : new Managers(Optional.empty(), members, workers);
    }

    /// Machines that this folder has made and that cannot have joined: no node has got a certificate yet, or their creation ended before they got theirs.
    private Set<String> neverSetUp(List<Machine> nodes) {
        if (!Files.exists(cluster.serverCertificate(nodes.getFirst().name()).resolveSibling("."))) {
            Set<String> made =
                    cluster.journal(clock).entries().stream()
                            .filter(entry -> entry.event().equals(Stage.ALLOCATED.word()))
                            .map(entry -> entry.details().getOrDefault("id", ""))
                            .collect(Collectors.toSet());
            return nodes.stream()
                    .filter(each -> made.contains(each.id()) && !cluster.becameNode(each))
                    .map(Machine::name)
                    .collect(Collectors.toSet());
        }
        return Creation.unfinished(ClusterLedger.of(cluster, clock), clock).stream()
                .flatMap(creation -> creation.items().stream())
                .map(Item::name)
                .filter(name -> !Files.exists(cluster.serverCertificate(name)))
                .collect(Collectors.toSet());
    }
}
