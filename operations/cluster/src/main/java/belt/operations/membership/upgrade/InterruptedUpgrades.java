package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.model.NodeSettings;
import belt.model.TypedResource;
import belt.model.drain.Drain;
import belt.operations.access.api.Apis;
import belt.operations.membership.member.Drainer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// What an upgrade left behind whose client has exited.
public final class InterruptedUpgrades {
    private InterruptedUpgrades() {}

    /// For each node whose drain has not ended, a line that says how to continue.
    public static List<String> drained(List<NodeSummary> nodes) {
        return nodes.stream()
                .filter(NodeSummary::isInDrain)
                .map(node ->
                        node.hostname()
                                + " is drained for an unfinished operation; belt op ls shows how to continue")
                .toList();
    }

    /// Whether an older belt has left a drain that only an upgraded leader reports.
    public static boolean hasUnmigratedDrain(List<NodeSummary> nodes) {
        return nodes.stream()
                .anyMatch(node -> node.labels().containsKey(NodeSettings.OBSOLETE_DRAIN_LABEL));
    }

    /// Lets tasks come back to the nodes that are still drained for an upgrade.
    ///
    /// @return what was done, and what somebody has to do
    public static List<String> release(Apis apis) throws InterruptedException {
        List<NodeSummary> nodes = apis.manager().client().nodes().list();
        Set<String> held =
                apis.manager().client().drains().list().stream()
                        .map(TypedResource::value)
                        .filter(drain ->
                                drain.purpose() == Drain.Purpose.MAINTENANCE
                                        && drain.state().isOpen())
                        .flatMap(drain -> drain.members().stream())
                        .filter(member ->
                                member.stage() == Drain.Stage.NEW || member.stage().holdsNode())
                        .map(member -> member.node().value())
                        .collect(Collectors.toSet());
        List<NodeSummary> drained =
                nodes.stream().filter(node -> held.contains(node.id())).toList();
        Drainer.release(apis, drained);
        var lines = new ArrayList<String>();
        drained.forEach(node -> lines.add(node.hostname() + " accepts tasks again"));
        nodes.stream()
                .filter(node -> !node.manager() && ManagerUpgradePlan.isMarked(node))
                .forEach(node ->
                        lines.add(
                                node.hostname()
                                        + " is a worker for now: "
                                        + ManagerUpgradePlan.resumeCommand(List.of(node))
                                        + " makes it a manager again"));
        return lines;
    }
}
