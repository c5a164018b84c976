package belt.operations.up;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.ManagerCensus;
import belt.operations.access.api.OutdatedNodes;
import belt.operations.access.certificate.CertificateInspector;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Which machines have a working beltd. Workers that have a session with the leader are not contacted.
///
/// @param manager empty if none responds
/// @param reached the machines that were contacted and responded
/// @param working these, and the workers that the leader vouches for
record MachineSurvey(
        Optional<ClusterClient> manager,
        MachineNodes nodes,
        List<Apis.Reached> reached,
        List<Machine> working) {

    /// @param confirmIds whether to contact workers whose node ID is not recorded yet
    /// @param sshCheck is started for the workers that are not ready
    static MachineSurvey of(
            ClusterState cluster,
            Apis apis,
            ClusterFile file,
            List<Machine> machines,
            boolean confirmIds,
            EarlySshCheck sshCheck)
            throws InterruptedException {
        var likely = new HashSet<String>();
        file.machines().stream()
                .filter(ClusterFile.Machines::manager)
                .forEach(group -> likely.addAll(group.names()));
        List<Machine> rest =
                machines.stream().filter(each -> !likely.contains(each.name())).toList();
        var reached =
                new ArrayList<>(
                        apis.answering(
                                machines.stream()
                                        .filter(each -> likely.contains(each.name()))
                                        .toList()));
        var uncontacted = new HashSet<>(rest.stream().map(Machine::name).toList());
        if (reached.stream().noneMatch(each -> each.manager() && !each.standing().leaderless())) {
            ManagerCensus census = apis.census(rest, reached);
            reached = new ArrayList<>(census.reached());
            uncontacted.retainAll(census.skipped());
        }
        Optional<ClusterClient> manager =
                reached.stream()
                        .filter(Apis.Reached::manager)
                        .min(Comparator.comparing(each -> each.standing().leaderless()))
                        .map(Apis.Reached::client);
        MachineNodes nodes =
                manager.map(client -> apis.machineNodes(client.nodes().list()))
                        .orElseGet(() -> MachineNodes.withoutMachines(List.of()));
        OutdatedNodes.requireNone(nodes);
        // Workers are judged once the managers have been restored.
        var working = new HashSet<String>(manager.isEmpty() ? uncontacted : Set.of());
        if (manager.isPresent() && !rest.isEmpty()) {
            Set<String> disconnected = manager.get().sessions().missing();
            Map<String, String> ids = cluster.inventory().nodeIds().of(rest);
            Set<String> named = Set.copyOf(file.names());
            var doubtful = new ArrayList<Machine>();
            for (Machine machine : rest) {
                NodeSummary node = nodes.findOfMachine(machine.name()).orElse(null);
                if (node == null && !named.contains(machine.name())) {
                    continue;
                }
                if (node == null
                        || node.manager()
                        || !node.ready()
                        || disconnected.contains(node.id())
                        || CertificateInspector.hasMoved(cluster, machine)
                        || (reportsFormerAddress(node.publicAddress(), machine)
                                && Nodes.lacksCertificate(cluster, machine))) {
                    doubtful.add(machine);
                    continue;
                }
                working.add(machine.name());
                // Only the node can confirm its ID.
                boolean unconfirmed = confirmIds && !node.id().equals(ids.get(machine.name()));
                if (unconfirmed && !Nodes.lacksCertificate(cluster, machine)) {
                    doubtful.add(machine);
                }
            }
            Predicate<Machine> alive =
                    sshCheck.start(
                            doubtful.stream()
                                    .filter(each ->
                                            nodes.findOfMachine(each.name())
                                                    .filter(node -> !node.ready())
                                                    .isPresent())
                                    .toList());
            doubtful.removeIf(each -> !uncontacted.contains(each.name()));
            List<Apis.Reached> quick = apis.answeringPromptly(doubtful, nodes::isDown);
            reached.addAll(quick);
            // A slow machine that has left the swarm is down too, and only it can say so.
            quick.forEach(each -> doubtful.remove(each.machine()));
            doubtful.removeIf(each -> !nodes.isDown(each) || !alive.test(each));
            reached.addAll(apis.answeringPromptly(doubtful, _ -> false));
        }
        reached.forEach(each -> working.add(each.machine().name()));
        var managers = new HashSet<String>();
        reached.stream()
                .filter(Apis.Reached::manager)
                .forEach(each -> managers.add(each.machine().name()));
        return new MachineSurvey(
                manager,
                nodes,
                reached,
                machines.stream()
                        .filter(each -> working.contains(each.name()))
                        .sorted(Comparator.comparing(each -> !managers.contains(each.name())))
                        .toList());
    }

    /// A worker that joined with a ticket has no recorded certificate to compare, but keeps reporting the public address of its first boot.
    private static boolean reportsFormerAddress(String reported, Machine machine) {
        return !reported.isEmpty()
                && !reported.equals(machine.network().publicAddress())
                && !machine.addresses().contains(reported);
    }
}
