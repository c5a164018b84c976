package belt.model.placement;

import belt.model.MinimumVersion;
import belt.model.NodeDescription;
import belt.model.Platform;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The filters that a node must pass, in Swarm's order. Each explains a failure with Swarm's text (swarm-semantics
/// §3.2). A new filter is a new case here: the scheduler, its explanations and the forecasts use all of them.
@SuppressWarnings("ImmutableEnumChecker") // the rules have no state
public enum Filter {
    /// Not in Swarm.
    VERSION(
            "beltd older than " + MinimumVersion.TEXT + " on %s",
            (_, node) -> !node.host().outdated()),

    READY("%s not available for new tasks", (_, node) -> node.available()),
    RESOURCES(
            "insufficient resources on %s", (demand, capacity, _) -> capacity.hasResources(demand)),
    PLUGINS("missing plugin on %s", Requirements::matchesPlugins),
    /// In Swarm such a node is down.
    LIVE_ENGINE(
            "container engine not answering on %s",
            (task, node) -> !task.engine() || node.host().engine() != HostFacts.Engine.DEAD),
    /// Not in Swarm, where every node has an engine.
    ENGINE(
            "no container engine on %s",
            (task, node) -> !task.engine() || node.host().engine() == HostFacts.Engine.RUNNING),
    /// Not in Swarm: beltd can run without the cluster's networks.
    NETWORKS(
            "no cluster networking on %s",
            (task, node) -> !task.networks() || node.host().supports(NodeDescription.NETWORKS)),
    /// Not in Swarm: an older node would run the task without these settings.
    SETTINGS("beltd too old for the container's settings on %s", Requirements::matchesFeatures),
    /// Not in Swarm, where the engine encrypts.
    WIREGUARD(
            "packages wireguard-tools and wireguard-go missing on %s",
            (task, node) -> !task.encrypted() || node.host().wireGuard()),
    CONSTRAINTS("scheduling constraints not satisfied on %s", Requirements::matchesConstraints),
    PLATFORM("unsupported platform on %s", Requirements::matchesPlatform),
    HOST_PORTS(
            "host-mode port already in use on %s",
            (demand, capacity, _) -> capacity.hasPorts(demand)),
    MAX_REPLICAS(
            "max replicas per node limit exceed",
            (demand, _, replicas) -> demand.maxReplicas() == 0 || replicas < demand.maxReplicas()),
    /// Not in Swarm. It only holds while a less impaired node could take the task, so {@link #suits} leaves it out.
    WORKS("%s impaired", (task, node) -> node.host().impairment(task) == 0);

    /// A rule whose result changes with every placed task.
    @FunctionalInterface
    private interface Room {
        boolean isLeft(Demand demand, Capacity capacity, long replicas);
    }

    private static final Filter[] ALL = values();
    private static final Room[] ROOMS =
            Stream.of(ALL).flatMap(each -> Stream.ofNullable(each.room)).toArray(Room[]::new);

    private final String text;
    private final @Nullable BiPredicate<Requirements, Candidate> suits;
    private final @Nullable Room room;

    /// A filter that does not depend on the tasks on the node. Its result is computed once per change of the node.
    ///
    /// @param text the explanation, with a place for the number of nodes
    Filter(String text, BiPredicate<Requirements, Candidate> suits) {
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

    /// True for the filters that depend on the tasks on the node.
    public boolean passes(Requirements task, Candidate node) {
        return suits == null || suits.test(task, node);
    }

    /// True for the filters that do not depend on the tasks on the node.
    ///
    /// @param replicas the active tasks of the same service on the node
    public boolean passes(Demand demand, Capacity capacity, long replicas) {
        return room == null || room.isLeft(demand, capacity, replicas);
    }

    /// The explanation if this is the first failed filter of so many nodes.
    public String explain(int nodes) {
        return text.formatted(nodes == 1 ? "1 node" : nodes + " nodes");
    }

    /// The explanation for one node that fails.
    public String summary(Candidate node) {
        Platform platform = node.host().platform();
        if (this == PLATFORM && platform != null) {
            return "the image does not support " + platform.os() + "/" + platform.architecture();
        }
        if (this == WORKS) {
            return node.host().conditions().stream()
                    .filter(each -> each.kind().barsTasks())
                    .findFirst()
                    .map(each -> "it " + each.text())
                    .orElse("");
        }
        return this == HOST_PORTS
                ? "a host-mode port of the service is in use"
                : text.replace(" on %s", "").replace("%s ", "");
    }

    /// Whether the node passes the filters that do not depend on the tasks on it, apart from {@link #WORKS}.
    public static boolean suits(Requirements task, Candidate node) {
        for (Filter each : ALL) {
            if (each != WORKS && !each.passes(task, node)) {
                return false;
            }
        }
        return true;
    }

    /// Whether the node passes the filters that depend on the tasks on it.
    public static boolean hasRoom(Demand demand, Capacity capacity, long replicas) {
        for (Room each : ROOMS) {
            if (!each.isLeft(demand, capacity, replicas)) {
                return false;
            }
        }
        return true;
    }

    /// Reserves room for as many tasks as fit on a node that has no task of their service yet, and returns their number.
    public static long fill(Demand demand, Capacity capacity, long tasks) {
        if (!demand.needsRoom()) {
            return tasks;
        }
        long placed = 0;
        while (placed < tasks && hasRoom(demand, capacity, placed)) {
            capacity.reserve(demand, 1);
            placed++;
        }
        return placed;
    }
}
