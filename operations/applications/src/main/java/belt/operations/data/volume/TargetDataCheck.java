package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// Checks the data that tasks will find on a node if their claims move there without a copy.
public final class TargetDataCheck {
    private final ClusterClient manager;
    private final NodeSummary target;

    public TargetDataCheck(ClusterClient manager, NodeSummary target) {
        this.manager = manager;
        this.target = target;
    }

    /// A warning for each volume that is empty or outdated on the target, or that cannot be checked.
    public List<String> warnings(List<ClaimedVolume> volumes) {
        Optional<NodeVolumes> found = survey();
        return volumes.stream()
                .map(ClaimedVolume::name)
                .filter(volume -> !ProjectMount.isNodePath(volume))
                .map(volume ->
                        found.isPresent()
                                ? findWarning(volume, found.get())
                                : Optional.of(
                                        "could not check volume %s on %s; it may be empty or outdated"
                                                .formatted(volume, target.hostname())))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<NodeVolumes> survey() {
        try {
            return Optional.ofNullable(
                    manager.volumes().survey(List.of(target.id())).get(target.id()));
        } catch (BeltException.MissingCredentials _) {
            return Optional.empty(); // this role can only preview a move
        }
    }

    private Optional<String> findWarning(String volume, NodeVolumes found) {
        LocalVolume copy = found.find(volume).orElse(null);
        if (copy == null || copy.empty()) {
            return Optional.of(
                    "volume %s has no data on %s, so its tasks will start with an empty volume%s"
                            .formatted(
                                    volume,
                                    target.hostname(),
                                    found.retained().contains(volume)
                                            ? "; to use the node's retained copy instead, pass --retained with an ID from belt volume ls --retained"
                                            : ""));
        }
        if (copy.identity() == null) {
            return findNewerCopy(volume, 0)
                    .map(node ->
                            "volume %s on %s may be outdated: it has no readable claim record, unlike the copy on %s"
                                    .formatted(volume, target.hostname(), node.hostname()));
        }
        return findNewerCopy(volume, copy.identity().generation())
                .map(node -> node.hostname() + " has reported a newer copy")
                .or(() ->
                        Optional.of("another copy has replaced it").filter(_ -> copy.superseded()))
                .map(reason ->
                        "volume %s on %s is outdated: %s"
                                .formatted(volume, target.hostname(), reason));
    }

    private Optional<NodeSummary> findNewerCopy(String volume, long generation) {
        Map<String, NodeVolumes> reports = manager.volumes().reported();
        ToLongFunction<NodeSummary> reported =
                node -> reports.getOrDefault(node.id(), NodeVolumes.NONE).generationOf(volume);
        return manager.nodes().list().stream()
                .filter(node -> !node.id().equals(target.id()))
                .filter(node -> reported.applyAsLong(node) > generation)
                .max(Comparator.comparingLong(reported));
    }
}
