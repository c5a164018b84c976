package belt.operations.up.autoscale;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.model.Availability;
import belt.model.NodeOperations.Retirement;
import belt.model.drain.Drain;
import belt.operations.access.api.Apis;
import belt.operations.access.api.DnsWithdrawer;
import belt.operations.access.api.MachineNodes;
import belt.operations.applications.relocation.Room;
import belt.operations.machines.machine.MachineRemover;
import belt.operations.membership.member.Drainer;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.cluster.VanishedMachines;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Removes workers of a group, unless they hold data. An interrupted removal stays marked on its nodes.
///
/// @param vanished the machines that their providers no longer have
public record GroupRemoval(
        Apis apis,
        GroupMembers members,
        Drainer drainer,
        DnsWithdrawer dns,
        MachineRemover remover,
        VanishedMachines vanished) {

    /// At once: a request names them all.
    private static final int MAX_DRAINED = 50;

    void removeDead(List<String> names) throws InterruptedException {
        remove(mark(names, Retirement.DEAD));
    }

    void removeIdle(List<String> names) throws InterruptedException {
        remove(mark(names, Retirement.IDLE));
    }

    /// They get no further tasks, so that what is found on them afterwards is all.
    private List<String> mark(List<String> names, Retirement why) throws InterruptedException {
        members.change(
                members.nodes(names),
                spec ->
                        spec.changeOperations(state -> state.withRetirement(why))
                                .withAvailability(Availability.PAUSE));
        return names;
    }

    /// The machine goes before the node's record, whose mark tells the next controller what is left to do.
    void remove(List<String> names) throws InterruptedException {
        List<NodeSummary> marked = members.nodes(names);
        MachineNodes mapping = apis.machineNodes(marked);
        var going = new ArrayList<>(names);
        // A machine whose node was removed since the decision cannot be asked.
        Set<String> withNode = mapping.byName().keySet();
        members.machines(names).stream()
                .filter(machine ->
                        !withNode.contains(machine.name()) && !vanished.contains(machine))
                .forEach(machine -> going.remove(machine.name()));
        var late = new ArrayList<BeltException>();
        try {
            List<NodeSummary> staying = empty(marked, late);
            keep(staying);
            staying.forEach(node -> going.remove(mapping.nameOf(node)));
            dns.releaseUnattended(
                    members.machines(going).stream()
                            .filter(machine -> !vanished.contains(machine))
                            .map(Machine::name)
                            .toList(),
                    loss -> {
                        throw new BeltException.OperationFailed(OperateProblem.STILL_IN_DNS, loss)
                                .withDetail("the machines were not removed");
                    });
        } catch (BeltException e) {
            keep(marked);
            throw e;
        }
        List<Outcome<Machine>> removed = remover.delete(members.machines(going));
        removed.stream()
                .filter(Outcome.Failed.class::isInstance)
                .forEach(each -> going.remove(each.node()));
        members.removeNodes(
                marked.stream().filter(node -> going.contains(mapping.nameOf(node))).toList());
        OutcomeSummary.require(removed, "were not removed");
        if (!late.isEmpty()) {
            throw late.getFirst();
        }
    }

    /// Moves the tasks away: those of one node at a time.
    ///
    /// @param late receives the drains that timed out; their nodes stay without holding back the others
    /// @return those that must stay after all: they have come back, or have data, which a task may write as late as its shutdown
    private List<NodeSummary> empty(List<NodeSummary> nodes, List<BeltException> late)
            throws InterruptedException {
        var room = new Room(apis.manager().client(), nodes);
        var going = new ArrayList<>(removable(nodes, room));
        var batches = new ArrayList<List<NodeSummary>>();
        going.stream()
                .filter(node -> node.ready() && !room.isEmpty(node))
                .forEach(node -> batches.add(List.of(node)));
        // what global services run there gets its time to end
        going.stream()
                .filter(node -> node.ready() && room.isEmpty(node) && !room.isUnused(node))
                .gather(Gatherers.windowFixed(MAX_DRAINED))
                .forEach(batches::add);
        for (List<NodeSummary> batch : batches) {
            // After a timeout a service may lack tasks, so no further ones are moved.
            if (!late.isEmpty() && !room.isEmpty(batch.getFirst())) {
                going.removeAll(batch);
                continue;
            }
            try {
                drainer.drain(Drain.Purpose.DRAIN, batch);
            } catch (BeltException.StillRunning e) {
                late.add(e);
                going.removeAll(batch);
            }
        }
        Set<String> wereUp =
                going.stream()
                        .filter(NodeSummary::ready)
                        .map(NodeSummary::id)
                        .collect(Collectors.toSet());
        // The last report of a node that failed during its drain may be out of date.
        List<NodeSummary> drained =
                members.nodes(members.names(going)).stream()
                        .filter(node -> node.ready() || !wereUp.contains(node.id()))
                        .toList();
        Set<String> confirmed =
                removable(drained, new Room(apis.manager().client(), drained)).stream()
                        .map(NodeSummary::id)
                        .collect(Collectors.toSet());
        return nodes.stream().filter(node -> !confirmed.contains(node.id())).toList();
    }

    /// Asks the nodes what they hold.
    private List<NodeSummary> removable(List<NodeSummary> nodes, Room room)
            throws InterruptedException {
        MachineNodes mapping = apis.machineNodes(nodes);
        Map<String, Machine> existing =
                members.machines(nodes.stream().map(mapping::nameOf).toList()).stream()
                        .filter(machine -> !vanished.contains(machine))
                        .collect(Collectors.toMap(Machine::name, machine -> machine));
        room.read(nodes);
        var guard = new DataGuard(apis.manager().client(), room);
        guard.ask(nodes);
        return nodes.stream()
                .filter(node -> !node.ready() || node.operations().retirement() != Retirement.DEAD)
                .filter(node ->
                        guard.findReason(node, existing.get(mapping.nameOf(node))).isEmpty())
                .toList();
    }

    private void keep(List<NodeSummary> nodes) throws InterruptedException {
        members.change(
                nodes,
                spec ->
                        spec.changeOperations(state -> state.withRetirement(null))
                                .withAvailability(Availability.ACTIVE));
    }
}
