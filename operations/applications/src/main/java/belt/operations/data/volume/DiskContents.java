package belt.operations.data.volume;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.NameRanges;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Managers;
import belt.operations.applications.relocation.Relocation;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Names the data that a deletion destroys, with its last backups. The cluster forgets the data of a node that leaves, so the cluster
/// directory keeps a description until its machine is deleted.
public record DiskContents(ClusterState cluster, Apis apis) {
    private static final String FOLDER = "former-data/";

    /// What a deletion of machines destroys.
    ///
    /// @param losses a line for each set of machines with the same data
    /// @param doubt which machines may have other data, and why; empty if none
    public record Report(List<String> losses, Optional<String> doubt) {}

    /// Does not fail if the managers do, because a broken cluster must remain removable.
    public Report ofMachines(Managers managers, Collection<Machine> machines)
            throws InterruptedException {
        List<String> unknown =
                machines.stream().map(Machine::name).filter(managers.members()::contains).toList();
        String reason = "the managers are not responding or have no leader";
        List<NodeSummary> nodes = managers.nodes().orElse(List.of());
        List<StoredData> all = List.of();
        try {
            all = nodes.isEmpty() ? all : StoredData.list(apis.manager().client());
        } catch (BeltException e) {
            unknown = machines.stream().map(Machine::name).toList();
            reason = String.valueOf(e.getMessage());
        }
        var names = new LinkedHashMap<String, String>();
        nodes.forEach(node -> names.put(node.id(), managers.nameOf(node)));
        Set<String> members = Set.copyOf(names.values());
        Map<String, List<String>> known =
                all.stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> names.getOrDefault(each.nodeId(), each.node()),
                                        Collectors.mapping(
                                                StoredData::describe, Collectors.toList())));
        Set<String> replaced =
                nodes.stream()
                        .flatMap(node -> node.operations().replaced().stream())
                        .collect(Collectors.toSet());
        var byLoss = new LinkedHashMap<Loss, List<String>>();
        var forgotten = new ArrayList<String>();
        for (Machine machine : machines) {
            String name = machine.name();
            Optional<List<String>> former =
                    members.contains(name) ? Optional.empty() : recall(machine);
            List<String> data = former.orElse(known.getOrDefault(name, List.of()));
            if (!data.isEmpty()) {
                var loss = new Loss(Nodes.isExternal(machine), former.isPresent(), data);
                byLoss.computeIfAbsent(loss, _ -> new ArrayList<>()).add(name);
            }
            if (former.isEmpty() && !members.contains(name) && replaced.contains(name)) {
                forgotten.add(name);
            }
        }
        if (unknown.isEmpty()) {
            unknown = forgotten;
            reason = "the cluster forgets the data of a node that it has replaced";
        }
        return new Report(
                byLoss.entrySet().stream()
                        .map(each -> each.getKey().describe(each.getValue()))
                        .toList(),
                unknown.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Relocation.unknown(unknown, reason).doubt()));
    }

    /// @param kept whether the server continues to exist
    /// @param former whether the description dates from when the node left
    private record Loss(boolean kept, boolean former, List<String> data) {
        String describe(List<String> machines) {
            return (kept ? "left on " : "lost with ")
                    + NameRanges.list(machines)
                    + (former ? ", as of when it left the cluster: " : ": ")
                    + String.join(", ", data);
        }
    }

    /// A line for each copy of these volumes.
    public List<String> ofVolumes(Collection<String> volumes) throws InterruptedException {
        return volumes.isEmpty()
                ? List.of()
                : StoredData.list(apis.manager().client()).stream()
                        .filter(each ->
                                each.kind() != StoredData.Kind.RETAINED
                                        && volumes.contains(each.name()))
                        .map(each -> "to be deleted from " + each.node() + ": " + each.describe())
                        .toList();
    }

    /// Describes the data of nodes that are about to leave the cluster while their machines stay.
    public void remember(List<NodeSummary> leaving) throws InterruptedException {
        if (leaving.isEmpty()) {
            return;
        }
        List<StoredData> all = StoredData.list(apis.manager().client());
        MachineNodes mapping = apis.machineNodes(apis.manager().client().nodes().list());
        for (NodeSummary node : leaving) {
            List<String> data =
                    all.stream()
                            .filter(each -> each.nodeId().equals(node.id()))
                            .map(StoredData::describe)
                            .toList();
            mapping.findCurrentMachine(node)
                    .ifPresent(machine ->
                            cluster.writeBelow(
                                    FOLDER + machine.name(),
                                    machine.id() + "\n" + String.join("\n", data)));
        }
    }

    /// The first line is the machine's id, because a name can be used again.
    private Optional<List<String>> recall(Machine machine) {
        return cluster.read(FOLDER + machine.name())
                .map(text -> text.lines().toList())
                .filter(lines -> lines.indexOf(machine.id()) == 0)
                .map(lines -> lines.subList(1, lines.size()));
    }
}
