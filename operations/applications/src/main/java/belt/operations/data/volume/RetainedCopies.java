package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeQuery;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.NameRanges;
import belt.core.Outcome;
import belt.model.InactiveCopy;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.NodeQueries;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risks;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the retained copies on the nodes, and reactivates them.
public record RetainedCopies(Apis apis, Handover.Factory handovers, Reporter out) {
    /// @param copies the newest first
    /// @param unknown by reason, the nodes that may have further copies
    public record Listing(List<RetainedCopy> copies, Map<String, List<String>> unknown) {
        public void requireComplete() {
            if (!unknown.isEmpty()) {
                throw new BeltException.PartlyFailed(
                        CoreProblem.NODES_FAILED, "cannot list the copies on some nodes", unknown);
            }
        }
    }

    /// The copies of {@link #survey}, with a warning about the nodes that are missing.
    public List<RetainedCopy> list() throws InterruptedException {
        Listing listing = survey();
        listing.unknown()
                .forEach((reason, names) ->
                        out.warn(
                                "cannot list the copies on "
                                        + NameRanges.abbreviate(names)
                                        + ": "
                                        + reason));
        return listing.copies();
    }

    /// Asks all nodes that are up, because their reports to the leader omit incomplete copies.
    public Listing survey() throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        List<ClaimSummary> claims = manager.volumes().claims();
        Map<String, NodeVolumes> reports = manager.volumes().reported();
        MachineNodes nodes = apis.machineNodes(manager.nodes().list());
        var asked = new ArrayList<Machine>();
        var unknown = new LinkedHashMap<String, List<String>>();
        for (NodeSummary node : nodes.all()) {
            List<String> reported = reports.getOrDefault(node.id(), NodeVolumes.NONE).retained();
            Optional<Machine> machine = nodes.findCurrentMachine(node);
            boolean down = node.state() == NodeState.DOWN;
            if (!down && machine.isPresent()) {
                asked.add(machine.get());
            } else if (!reported.isEmpty()) {
                String reason =
                        (down ? "is down" : "is not in the inventory")
                                + ", and has retained copies of "
                                + Risks.named(reported);
                unknown.computeIfAbsent(reason, _ -> new ArrayList<>()).add(node.hostname());
            }
        }
        var outcomes = NodeQueries.open(apis, asked, out).ask(NodeQuery.volumeCopies());
        unknown.putAll(OutcomeSummary.byReason(outcomes));
        var copies = new ArrayList<RetainedCopy>();
        for (var outcome : outcomes) {
            if (outcome instanceof Outcome.Done<List<InactiveCopy>>(var name, var found)) {
                found.forEach(copy ->
                        copies.add(of(nodes.findOfMachine(name).orElseThrow(), copy, claims)));
            }
        }
        copies.sort(
                Comparator.comparing((RetainedCopy each) -> each.metadata().created()).reversed());
        return new Listing(copies, unknown);
    }

    private static RetainedCopy of(NodeSummary node, InactiveCopy copy, List<ClaimSummary> claims) {
        return new RetainedCopy(
                node,
                copy,
                claims.stream()
                        .anyMatch(claim ->
                                copy.metadata().isNamedBy(claim.volume(), claim.identity())));
    }

    public void revert(VolumeRevert plan) throws InterruptedException {
        Handover handover = handovers.create(plan.volumes(), plan.node());
        for (RetainedCopy copy : plan.copies()) {
            handover.useRetained(copy);
        }
        handover.run();
        handover.awaitServices();
    }
}
