package belt.operations.workspace.cluster;

import belt.model.NodeSpec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// The labels in which operations keep their state on nodes. Released versions read and write them too.
public final class NodeLabels {
    /// While a manager is upgraded as a worker: the command that continues the upgrade.
    public static final String UPGRADING = NodeSpec.UPGRADING_LABEL;

    /// While a node is drained for an operation: its availability from before.
    public static final String EVACUATED = "belt.evacuated";

    /// While beltd restarts: the leader waits longer for heartbeats.
    public static final String RESTARTING = "belt.restarting";

    /// On a node that is being replaced, from before the new one joins: names the new one.
    public static final String REPLACED_BY = "belt.replaced-by";

    /// On the new node until the old one has left: names the old one.
    public static final String REPLACES = "belt.replaces";

    /// On the new node from then on: the names of the nodes whose place it has, with commas between them.
    public static final String REPLACED = "belt.replaced";

    /// From the controller's decision to remove a node of a group until it is gone: `dead` or `idle`.
    public static final String RETIRING = "belt.retiring";

    /// Those that belong to an operation on a node, and not to its place.
    public static final Set<String> OF_OPERATIONS =
            Set.of(REPLACED_BY, UPGRADING, EVACUATED, RESTARTING);

    private NodeLabels() {}

    public static Map<String, String> with(Map<String, String> labels, String key, String value) {
        var more = new LinkedHashMap<>(labels);
        more.put(key, value);
        return more;
    }

    public static Map<String, String> without(Map<String, String> labels, Set<String> keys) {
        var fewer = new LinkedHashMap<>(labels);
        fewer.keySet().removeAll(keys);
        return fewer;
    }
}
