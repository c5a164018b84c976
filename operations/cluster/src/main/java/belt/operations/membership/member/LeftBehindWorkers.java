package belt.operations.membership.member;

import belt.client.ClusterClient;
import belt.client.ClusterSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.model.state.NodeCertificate;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Polling;
import belt.operations.access.certificate.CaRotation;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Brings back workers that missed a rotation of the node CA and whose certificate the managers have not recorded.
/// The operator has just provisioned their API over SSH, and vouches for the certificate that it reports.
record LeftBehindWorkers(Apis apis, Polling polling, Progress progress) {
    void readmit(List<Machine> machines) throws InterruptedException {
        Map<Machine, String> behind = find(machines);
        var waiting = new ArrayList<String>();
        for (Apis.Reached worker : apis.answering(List.copyOf(behind.keySet()))) {
            String id = worker.client().system().node().id();
            if (id.equals(behind.get(worker.machine()))) {
                apis.recentManager()
                        .resources()
                        .put(NodeCertificate.KIND, id, worker.client().system().certificate());
                progress.note(worker.machine().name() + " is switching to the new node CA");
                waiting.add(id);
            }
        }
        for (String id : waiting) {
            try {
                polling.require(
                        "node " + id + " uses the new CA",
                        CoreProblem.DEADLINE,
                        () -> apis.recentManager().nodes().require(id).ready());
            } catch (BeltException.StillRunning e) {
                throw e.withDetail(
                        "a former manager is not readmitted; it must leave the swarm and join again");
            }
        }
    }

    /// @return their node IDs; none without a supported leader, which a repair does not require
    private Map<Machine, String> find(List<Machine> machines) throws InterruptedException {
        var behind = new HashMap<Machine, String>();
        List<Machine> workers =
                apis.answering(machines).stream()
                        .filter(each ->
                                !each.standing().manager()
                                        && !each.standing().inactive()
                                        && !each.standing().locked())
                        .map(Apis.Reached::machine)
                        .toList();
        if (workers.isEmpty()) {
            return behind;
        }
        try {
            ClusterClient manager = apis.recentManager();
            ClusterSummary cluster = manager.cluster().inspect();
            MachineNodes nodes =
                    apis.machineNodes(manager, workers.stream().map(Machine::name).toList());
            for (Machine machine : workers) {
                nodes.findOfMachine(machine.name())
                        .filter(node ->
                                !node.ready()
                                        && !node.waits()
                                        && !cluster.rotatingCa()
                                        && !CaRotation.follows(node, cluster))
                        .ifPresent(node -> behind.put(machine, node.id()));
            }
        } catch (BeltException.Unreachable | BeltException.Refused _) {
            return Map.of();
        }
        return behind;
    }
}
