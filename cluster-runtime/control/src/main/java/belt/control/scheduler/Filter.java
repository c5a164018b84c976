package belt.control.scheduler;

import belt.model.Node;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The filters that a node must pass, in Swarm's order. Each explains a failure with Swarm's text (swarm-semantics
/// §3.2). A new filter is a new case here: placement and explanation use all of them.
@SuppressWarnings("ImmutableEnumChecker") // the rules have no state
enum Filter {
    READY("%s not available for new tasks", (_, node) -> node.usable()),
    RESOURCES("insufficient resources on %s", NodeTable::hasResources),
    PLUGINS("missing plugin on %s", Eligibility::plugins),
    /// In Swarm such a node is down.
    LIVE_ENGINE("container engine not answering on %s", Eligibility::liveEngine),
    /// Not in Swarm, where every node has an engine.
    ENGINE("no container engine on %s", Eligibility::engine),
    /// Not in Swarm: a node of an older build would run the task without them.
    FILES("beltd too old for secrets and configs on %s", Eligibility::files),
    /// Not in Swarm: a node of an older build would run the task without them.
    NETWORKS("beltd too old for networks and privileges on %s", Eligibility::networks),
    /// Not in Swarm: an older node would run the task without these settings.
    SETTINGS("beltd too old for the container's settings on %s", Eligibility::features),
    /// Not in Swarm: a node of an older build would send the traffic in the clear.
    ENCRYPTION("beltd too old for encrypted networks on %s", Eligibility::encryption),
    /// Not in Swarm, where the engine encrypts.
    WIREGUARD("packages wireguard-tools and wireguard-go missing on %s", Eligibility::wireGuard),
    CONSTRAINTS("scheduling constraints not satisfied on %s", Eligibility::constraints),
    PLATFORM("unsupported platform on %s", Eligibility::platform),
    HOST_PORTS("host-mode port already in use on %s", NodeTable::hasPorts),
    MAX_REPLICAS(
            "max replicas per node limit exceed",
            (_, index, need) -> need.maxReplicas == 0 || need.counts.of(index) < need.maxReplicas);

    /// A rule whose result changes with every placed task.
    @FunctionalInterface
    private interface Room {
        boolean isLeft(NodeTable table, int index, Need need);
    }

    private static final Filter[] ALL = values();
    private static final Room[] ROOMS =
            Stream.of(ALL).flatMap(each -> Stream.ofNullable(each.room)).toArray(Room[]::new);

    private final String text;
    private final @Nullable BiPredicate<Eligibility, Node> suits;
    private final @Nullable Room room;

    /// A filter that does not depend on the tasks on the node. Its result is computed once per change of the node.
    ///
    /// @param text the explanation, with a place for the number of nodes
    Filter(String text, BiPredicate<Eligibility, Node> suits) {
        this.text = text;
        this.suits = suits;
        this.room = null;
    }

    /// A filter that depends on the tasks on the node. It is checked for each placement.
    ///
    /// @param text the explanation, with a place for the number of nodes
    Filter(String text, Room room) {
        this.text = text;
        this.suits = null;
        this.room = room;
    }

    boolean passes(NodeTable table, int index, Need need) {
        return (suits == null || suits.test(need.eligibility, table.node(index)))
                && (room == null || room.isLeft(table, index, need));
    }

    /// The explanation if this is the first failed filter of so many nodes.
    String explain(int nodes) {
        return text.formatted(nodes == 1 ? "1 node" : nodes + " nodes");
    }

    /// Whether the node passes all filters.
    static boolean allPass(NodeTable table, int index, Need need) {
        return need.eligibility.has(index) && hasRoom(table, index, need);
    }

    /// Whether the node passes the filters that do not depend on the tasks on it; {@link Eligibility#has} is the stored
    /// result.
    static boolean suits(Eligibility eligibility, Node node) {
        for (Filter each : ALL) {
            if (each.suits != null && !each.suits.test(eligibility, node)) {
                return false;
            }
        }
        return true;
    }

    /// Whether the node passes the filters that depend on the tasks on it.
    static boolean hasRoom(NodeTable table, int index, Need need) {
        for (Room each : ROOMS) {
            if (!each.isLeft(table, index, need)) {
                return false;
            }
        }
        return true;
    }

    /// The first filter that the node fails; null if it passes all.
    static @Nullable Filter firstFailed(NodeTable table, int index, Need need) {
        for (Filter each : ALL) {
            if (!each.passes(table, index, need)) {
                return each;
            }
        }
        return null;
    }
}
