package belt.operations.up;

import belt.operations.up.clusterfile.ClusterFile;
import java.util.List;
import java.util.Optional;

/// Nodes that the file names and that `belt node replace` has taken out of the cluster: `up` makes them nodes again.
public final class ReplacedNodes {
    private ReplacedNodes() {}

    /// What to change in the file, a line for each of them.
    public static List<String> notices(ClusterFile file, CurrentState currentState) {
        return file.names().stream()
                .filter(name -> !currentState.nodes().containsKey(name))
                .flatMap(name ->
                        successor(name, currentState).stream()
                                .map(next ->
                                        next
                                                + " has replaced "
                                                + name
                                                + ": update the file to list "
                                                + next
                                                + " instead, or "
                                                + name
                                                + " becomes a node again"))
                .toList();
    }

    private static Optional<String> successor(String name, CurrentState currentState) {
        return currentState.nodes().entrySet().stream()
                .filter(node -> node.getValue().settings().operations().replaced().contains(name))
                .map(node -> node.getKey())
                .findFirst();
    }
}
