package belt.control.upgrade;

import belt.api.UpgradeMessage.Install;
import belt.api.UpgradeMessage.Orders;
import belt.control.ops.UpgradeChange;
import belt.model.Node;
import belt.model.NodeBuild.Phase;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Role;
import belt.model.TypedResource;
import belt.model.upgrade.Bundle;
import belt.model.upgrade.WorkerUpgrade;
import belt.model.upgrade.WorkerUpgrade.Member;
import belt.store.View;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What the stored upgrades ask of each node.
///
/// @param kept the bundles that managers serve
public record UpgradeOrders(
        Map<NodeId, Install> installs, List<Bundle> kept, Set<NodeId> managers) {

    public static final UpgradeOrders NONE = new UpgradeOrders(Map.of(), List.of(), Set.of());

    /// How many workers a node asks for the archive before it asks the managers.
    private static final int PEERS = 2;

    public static UpgradeOrders of(View view) {
        var installs = new HashMap<NodeId, Install>();
        var kept = new LinkedHashSet<Bundle>();
        for (TypedResource<WorkerUpgrade> each : UpgradeChange.list(view)) {
            if (each.value().isInForce()) {
                kept.addAll(each.value().terms().bundles());
                addWave(view, each.name(), each.value(), installs);
            }
        }
        return new UpgradeOrders(installs, List.copyOf(kept), managersOf(view));
    }

    public static Set<NodeId> managersOf(View view) {
        return view.managers().stream().map(Node::id).collect(Collectors.toSet());
    }

    private static void addWave(
            View view, String name, WorkerUpgrade upgrade, Map<NodeId, Install> installs) {
        List<Node> holders =
                upgrade.wave().stream().allMatch(Member::restarting)
                        ? List.of()
                        : holders(view, name);
        var turns = new HashMap<List<String>, Integer>();
        for (Member member : upgrade.wave()) {
            view.node(member.node())
                    .ifPresent(node ->
                            upgrade.findBundle(node)
                                    .ifPresent(bundle ->
                                            installs.put(
                                                    node.id(),
                                                    new Install(
                                                            name,
                                                            bundle,
                                                            member.restarting(),
                                                            upgrade.terms().timeout(),
                                                            peers(node, bundle, holders, turns)))));
        }
    }

    /// A worker serves the archive for an hour after its upgrade, so the latest come first.
    private static List<Node> holders(View view, String name) {
        return view.nodes().stream()
                .filter(node ->
                        node.status().state() == NodeState.READY && node.role() == Role.WORKER)
                .filter(node -> node.description().installed().phaseIn(name) == Phase.DONE)
                .sorted(Comparator.comparingLong((Node node) -> node.meta().version()).reversed())
                .toList();
    }

    /// The members of one site and architecture take turns among its holders.
    private static List<String> peers(
            Node node, Bundle bundle, List<Node> holders, Map<List<String>, Integer> turns) {
        String site = node.description().site();
        int turn = turns.merge(List.of(site, bundle.digest()), 1, Integer::sum) - 1;
        List<String> near =
                holders.stream()
                        .filter(each -> each.description().site().equals(site))
                        .filter(each ->
                                each.description().installed().digest().equals(bundle.digest()))
                        .limit(turn + PEERS)
                        .map(each -> each.status().address())
                        .toList();
        return IntStream.range(0, Math.min(PEERS, near.size()))
                .mapToObj(i -> near.get((turn + i) % near.size()))
                .toList();
    }

    public Orders forNode(NodeId node) {
        return new Orders(installs.get(node), managers.contains(node) ? kept : List.of());
    }

    /// The nodes whose orders may not be empty.
    public Stream<NodeId> nodes() {
        return Stream.concat(installs.keySet().stream(), managers.stream());
    }
}
