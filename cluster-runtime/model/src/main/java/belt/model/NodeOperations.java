package belt.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of the operations on a node, with which any operator can finish an interrupted one. A component is null unless its operation is
/// in progress.
///
/// @param upgrade the command that continues the upgrade for which a manager is demoted
/// @param restart identifies a restart of beltd, during which the leader waits longer for heartbeats
/// @param successor the name of the node that is replacing this one; set before that node joins
/// @param predecessor the name of the node that this one is replacing, until that node has left
/// @param replaced the names of the nodes that this one has replaced
/// @param retirement why the autoscaler is removing the node
public record NodeOperations(
        @Nullable String upgrade,
        @Nullable String restart,
        @Nullable String successor,
        @Nullable String predecessor,
        List<String> replaced,
        @Nullable Retirement retirement) {
    public static final NodeOperations NONE =
            new NodeOperations(null, null, null, null, List.of(), null);

    public enum Retirement {
        DEAD,
        IDLE
    }

    public NodeOperations {
        replaced = List.copyOf(replaced);
    }

    /// Whether the node is being upgraded, restarted or replaced.
    public boolean interruptsNode() {
        return upgrade != null || restart != null || successor != null;
    }

    /// The part that passes to another machine that takes the node's place.
    public NodeOperations inherited() {
        return NONE.withPredecessor(predecessor).withReplaced(replaced);
    }

    public NodeOperations withUpgrade(@Nullable String other) {
        return new NodeOperations(other, restart, successor, predecessor, replaced, retirement);
    }

    public NodeOperations withRestart(@Nullable String other) {
        return new NodeOperations(upgrade, other, successor, predecessor, replaced, retirement);
    }

    public NodeOperations withSuccessor(@Nullable String other) {
        return new NodeOperations(upgrade, restart, other, predecessor, replaced, retirement);
    }

    public NodeOperations withPredecessor(@Nullable String other) {
        return new NodeOperations(upgrade, restart, successor, other, replaced, retirement);
    }

    public NodeOperations withReplaced(List<String> other) {
        return new NodeOperations(upgrade, restart, successor, predecessor, other, retirement);
    }

    public NodeOperations withRetirement(@Nullable Retirement other) {
        return new NodeOperations(upgrade, restart, successor, predecessor, replaced, other);
    }
}
