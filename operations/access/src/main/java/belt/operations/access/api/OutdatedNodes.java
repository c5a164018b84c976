package belt.operations.access.api;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.NameRanges;
import belt.core.ShellWords;
import belt.model.MinimumVersion;
import belt.model.NodeState;
import java.util.List;

/// Refuses to work with nodes that are older than the {@link MinimumVersion}.
public final class OutdatedNodes {
    private OutdatedNodes() {}

    /// A worker that is down does not count: it may be gone for good, and the leader reports it if it returns.
    ///
    /// @throws BeltException.Refused if there is an outdated node
    public static void requireNone(MachineNodes nodes) {
        List<String> names =
                nodes.all().stream().filter(OutdatedNodes::isObstacle).map(nodes::nameOf).toList();
        if (names.isEmpty()) {
            return;
        }
        throw new BeltException.Refused(
                        SwarmProblem.OUTDATED,
                        "beltd on %s is older than %s, the oldest version that this belt supports"
                                .formatted(NameRanges.abbreviate(names), MinimumVersion.TEXT))
                .withDetail(
                        "upgrade with belt %s first; or back up with the old release, then run belt repair or restore a backup on new machines"
                                .formatted(MinimumVersion.TEXT))
                .withRemedy("belt repair " + ShellWords.quote(NameRanges.of(names)));
    }

    private static boolean isObstacle(NodeSummary node) {
        return node.description().outdated() && (node.manager() || node.state() != NodeState.DOWN);
    }
}
