package belt.operations.data.volume;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.VolumeClient;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.access.api.VolumeSurvey;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Deletes volumes from all nodes, with their claims.
public record VolumeDeletion(Apis apis, Polling polling, Reporter out) {
    /// @param nodes those that have the volume
    public record Target(String volume, List<NodeSummary> nodes) {}

    /// @throws BeltException.Unreachable if a node with one of the volumes is down: its data would come back with it
    public List<Target> find(Predicate<String> selected) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        List<NodeSummary> nodes = manager.nodes().list();
        VolumeSurvey survey = VolumeSurvey.of(manager, nodes, "find the volumes to delete", out);
        var reports = new HashMap<>(manager.volumes().reported());
        reports.putAll(survey.answers());
        var holders = new TreeMap<String, Set<String>>();
        reports.forEach((node, report) ->
                report.volumes()
                        .forEach(volume ->
                                holders.computeIfAbsent(volume.name(), _ -> new HashSet<>())
                                        .add(node)));
        manager.volumes()
                .claims()
                .forEach(claim ->
                        holders.computeIfAbsent(claim.volume(), _ -> new HashSet<>())
                                .add(claim.nodeId()));
        holders.keySet().removeIf(selected.negate());
        var targets = new ArrayList<Target>();
        holders.forEach((volume, ids) ->
                targets.add(
                        new Target(
                                volume,
                                nodes.stream().filter(node -> ids.contains(node.id())).toList())));
        for (Target target : targets) {
            for (NodeSummary node : target.nodes()) {
                if (survey.down().stream().anyMatch(down -> down.id().equals(node.id()))) {
                    throw new BeltException.Unreachable(
                                    ClientProblem.UNREACHABLE,
                                    "volume "
                                            + target.volume()
                                            + " cannot be deleted: node "
                                            + node.hostname()
                                            + " is down")
                            .withRemedy("belt why " + node.hostname());
                }
            }
        }
        return targets;
    }

    /// Waits for containers that are still stopping. The claim goes last, so that an interrupted deletion can be repeated.
    public void delete(Target target) throws InterruptedException {
        for (NodeSummary node : target.nodes()) {
            VolumeClient volumes = apis.ofNode(node).volumes();
            polling.require(
                    "no container on " + node.hostname() + " uses volume " + target.volume(),
                    CoreProblem.DEADLINE,
                    () -> tryDelete(volumes, target.volume()));
        }
        VolumeClient cluster = apis.manager().client().volumes();
        cluster.claims().stream()
                .filter(claim -> claim.volume().equals(target.volume()))
                .forEach(cluster::removeClaim);
    }

    private static boolean tryDelete(VolumeClient volumes, String name) {
        try {
            if (volumes.find(name).isPresent()) {
                volumes.remove(name);
            }
            return true;
        } catch (BeltException.Conflict | BeltException.NotFound _) {
            return false; // a container is still running, or the node is removing it
        }
    }
}
