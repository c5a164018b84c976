package belt.operations.applications.stack.claim;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.VolumeSummary;
import belt.core.BeltException;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.ServiceSpec;
import belt.model.state.Release;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.plan.ReleaseStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackRun;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/// Refuses a deployment whose volumes exist with another {@link VolumeDefinition}, because its tasks would get the old one. The nodes
/// decide, and are asked only about volumes that may differ. Used once, by one thread.
public final class VolumeEdits {
    /// How many nodes are asked about a volume whose definition has not changed.
    private static final int SAMPLE = 8;

    private final Apis apis;
    private @Nullable Map<String, NodeVolumes> reports;

    public VolumeEdits(Apis apis) {
        this.apis = apis;
    }

    /// @throws BeltException.Refused if a node has a volume with other settings, or may have one and cannot be asked
    public void check(StackPlan plan) throws InterruptedException {
        ReleaseStep.RecordRelease release = plan.findRelease().orElse(null);
        if (release == null) {
            return;
        }
        var last = new HashMap<String, VolumeDefinition>();
        release.seen().longHistory().stream()
                .flatMap(Release::specs)
                .forEach(spec -> VolumeDefinition.of(spec).forEach(last::putIfAbsent));
        var checked = new HashSet<String>();
        for (ServiceSpec spec : release.stack().services().values()) {
            for (var each : VolumeDefinition.of(spec).entrySet()) {
                if (checked.add(each.getKey())) {
                    check(each.getKey(), each.getValue(), last.get(each.getKey()), spec.name());
                }
            }
        }
    }

    /// @param last the definition in the latest release that has the volume
    private void check(
            String volume, VolumeDefinition wanted, @Nullable VolumeDefinition last, String service)
            throws InterruptedException {
        boolean unchanged = wanted.equals(last);
        if (unchanged && wanted.isPlain()) {
            return;
        }
        ClusterClient manager = apis.recentManager();
        if (reports == null) {
            reports = manager.volumes().reported();
        }
        Set<String> reporting =
                reports.entrySet().stream()
                        .filter(report -> report.getValue().find(volume).isPresent())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
        // Nodes report only the volumes on their own disks.
        boolean mayBeUnreported = last != null && !last.isPlain();
        if (reporting.isEmpty() && !mayBeUnreported && wanted.isPlain()) {
            return;
        }
        List<NodeSummary> nodes = manager.nodes().list();
        if (unchanged) {
            // An older belt may have deployed an edit that had no effect.
            Set<String> running =
                    manager.services()
                            .find(service)
                            .map(each -> StackRun.runningNodes(manager, each))
                            .orElse(reporting);
            nodes =
                    nodes.stream()
                            .filter(node -> running.contains(node.id()))
                            .limit(SAMPLE)
                            .toList();
        } else if (!mayBeUnreported && wanted.isPlain()) {
            nodes = nodes.stream().filter(node -> reporting.contains(node.id())).toList();
        }
        MachineNodes machines = apis.machineNodes(nodes);
        List<Optional<List<String>>> answers =
                nodes.stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        ClusterClient.MAX_CONCURRENT_REQUESTS,
                                        node -> ask(node, machines, volume, wanted, !unchanged)))
                        .toList();
        for (int i = 0; i < nodes.size(); i++) {
            NodeSummary node = nodes.get(i);
            List<String> assumed =
                    last != null && (mayBeUnreported || reporting.contains(node.id()))
                            ? wanted.differences(last)
                            : List.of();
            List<String> keys = answers.get(i).orElse(assumed);
            if (!keys.isEmpty()) {
                throw refusal(volume, node.hostname(), answers.get(i).isPresent(), keys);
            }
        }
    }

    /// @return the keys that differ on the node; empty if it cannot tell
    private Optional<List<String>> ask(
            NodeSummary node,
            MachineNodes machines,
            String volume,
            VolumeDefinition wanted,
            boolean withLabels) {
        if (node.state() != NodeState.READY || volume.contains("{{")) {
            return Optional.empty();
        }
        try {
            Optional<VolumeSummary> found = apis.ofNode(node, machines).volumes().find(volume);
            return found.isPresent() && wanted.hasTemplates()
                    ? Optional.empty()
                    : Optional.of(
                            found.map(each -> wanted.unmetBy(each, withLabels)).orElse(List.of()));
        } catch (BeltException _) {
            return Optional.empty();
        }
    }

    private static BeltException refusal(
            String volume, String node, boolean confirmed, List<String> keys) {
        return new BeltException.Refused(
                        StackProblem.VOLUME_DIFFERS,
                        "volume %s %s on %s with other settings, and a volume cannot change: %s"
                                .formatted(
                                        volume,
                                        confirmed ? "exists" : "may exist",
                                        node,
                                        String.join(", ", keys)))
                .withDetail(
                        "restore these keys to keep the volume, or give it another name in the file to get a new one")
                .withRemedy("belt ssh " + node + " -- docker volume inspect " + volume);
    }
}
