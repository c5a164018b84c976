package belt.operations.diagnosis.why;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.model.Availability;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.ServiceVolumes;
import belt.operations.access.api.NodeIndex;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Why the node of a claimed volume takes no task, and the command that helps.
record ClaimReason(String reason, String next) {
    /// @param tasks of the service, in any state
    /// @param stranded those that are kept on nodes that are down
    static Optional<ClaimReason> find(
            ClusterClient client,
            ServiceSummary service,
            List<TaskSummary> tasks,
            List<TaskSummary> stranded,
            NodeIndex nodes) {
        var volumes = new ServiceVolumes(service.spec());
        List<List<String>> waiting =
                Stream.concat(tasks.stream().filter(Reasons::isUnplaced), stranded.stream())
                        .map(task -> volumes.usedIn(task.slot()))
                        .filter(names -> !names.isEmpty())
                        .distinct()
                        .toList();
        List<ClaimSummary> stored = waiting.isEmpty() ? List.of() : client.volumes().claims();
        Map<String, NodeVolumes> reports =
                stored.isEmpty() ? Map.of() : client.volumes().reported();
        for (List<String> names : waiting) {
            List<ClaimSummary> claims =
                    stored.stream().filter(claim -> names.contains(claim.volume())).toList();
            Optional<ClaimReason> found =
                    claims.stream()
                            .flatMap(claim ->
                                    ofSuccessor(claim, reports, nodes)
                                            .or(() -> ofNode(claim, nodes.find(claim.nodeId())))
                                            .stream())
                            .findFirst()
                            .or(() -> ofSplit(claims));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Optional<ClaimReason> ofSuccessor(
            ClaimSummary claim, Map<String, NodeVolumes> reports, NodeIndex nodes) {
        ToLongFunction<String> generation =
                id -> reports.getOrDefault(id, NodeVolumes.NONE).generationOf(claim.volume());
        return claim.successors(reports).stream()
                .filter(id -> generation.applyAsLong(id) >= generation.applyAsLong(claim.nodeId()))
                .flatMap(id -> nodes.find(id).stream())
                .findFirst()
                .map(node ->
                        new ClaimReason(
                                "the claim on volume "
                                        + claim.volume()
                                        + " is out of date: the newest reported copy is on "
                                        + node.hostname(),
                                "belt volume move --no-copy "
                                        + claim.volume()
                                        + " "
                                        + node.hostname()));
    }

    private static Optional<ClaimReason> ofNode(ClaimSummary claim, Optional<NodeSummary> node) {
        String waits = "it is waiting for volume " + claim.volume() + " on " + claim.hostname();
        String withoutData =
                "; to start without the data: belt volume move --no-copy "
                        + claim.volume()
                        + " NODE";
        if (claim.moving()) {
            return Optional.of(
                    new ClaimReason(
                            waits + ", which is being moved or restored", "belt volume ls"));
        }
        if (node.isEmpty()) {
            return Optional.of(
                    new ClaimReason(
                            waits + ", which has left the cluster" + withoutData,
                            "belt volume restore " + claim.volume() + " NODE"));
        }
        if (node.get().state() == NodeState.DOWN) {
            return Optional.of(
                    new ClaimReason(
                            waits
                                    + ", which is down; to continue from a backup: belt node replace "
                                    + claim.hostname()
                                    + " NEW"
                                    + withoutData,
                            "belt why " + claim.hostname()));
        }
        return node.filter(each -> each.availability() != Availability.ACTIVE)
                .map(each ->
                        new ClaimReason(
                                waits + ", whose availability is " + each.availabilityText(),
                                "belt node update --availability active " + each.hostname()));
    }

    private static Optional<ClaimReason> ofSplit(List<ClaimSummary> claims) {
        return claims.stream()
                .filter(claim -> !claim.nodeId().equals(claims.getFirst().nodeId()))
                .findFirst()
                .map(claim ->
                        new ClaimReason(
                                "all volumes of a task must be on the same node",
                                "belt volume move "
                                        + claim.volume()
                                        + " "
                                        + claims.getFirst().hostname()));
    }
}
