package belt.operations.applications.image;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.image.BuilderInfo;
import belt.operations.access.api.Apis;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds a node that can run a build. Each node is asked at most once.
final class BuilderChoice {
    private static final int LISTED_NODES = 10;

    record Builder(NodeSummary node, ClusterClient client, BuilderInfo info) {
        Optional<String> findObstacle() {
            return info.findObstacle();
        }
    }

    private final Apis apis;
    private final Builders builders;
    private final Map<String, Optional<Builder>> asked = new HashMap<>();

    /// Why nodes were passed over, by name.
    private final Map<String, String> rejected = new LinkedHashMap<>();

    BuilderChoice(Apis apis, Builders builders) {
        this.apis = apis;
        this.builders = builders;
    }

    /// The first node that answers and has what the build needs; empty if none of those that answer has BuildKit.
    ///
    /// @throws BeltException.Unreachable if no node of the architecture answers
    Optional<Builder> find(BuildSource source, String architecture) {
        boolean needsBuildKit = !source.buildKitReasons().isEmpty();
        boolean answered = false;
        for (NodeSummary node : builders.of(architecture)) {
            Optional<String> obstacle = BuilderInfo.findEngineObstacle(node.engineVersion());
            if (!needsBuildKit || obstacle.isEmpty()) {
                Optional<Builder> builder = ask(node);
                if (builder.isEmpty()) {
                    continue;
                }
                obstacle = builder.get().findObstacle();
                if (!needsBuildKit || obstacle.isEmpty()) {
                    return builder;
                }
            }
            answered = true;
            rejected.put(node.hostname(), obstacle.orElseThrow());
        }
        if (answered) {
            return Optional.empty();
        }
        var problem =
                new BeltException.Unreachable(
                        ImageProblem.NO_BUILDER,
                        source.image().repository()
                                + " is for "
                                + architecture
                                + ", and no such node "
                                + (builders.of(architecture).isEmpty()
                                        ? "is ready"
                                        : "is responding"));
        throw rejected.isEmpty() ? problem : problem.withDetail(String.join("\n", rejections()));
    }

    /// One line for each of the first nodes that were passed over.
    List<String> rejections() {
        return rejected.entrySet().stream()
                .limit(LISTED_NODES)
                .map(each -> each.getKey() + ": " + each.getValue())
                .toList();
    }

    private Optional<Builder> ask(NodeSummary node) {
        return asked.computeIfAbsent(
                node.id(),
                _ -> {
                    try {
                        Optional<ClusterClient> client =
                                apis.machineNodes(builders.nodes()).findMachine(node).map(apis::of);
                        if (client.isEmpty()) {
                            rejected.put(node.hostname(), "not listed by belt ls");
                        }
                        return client.map(each -> new Builder(node, each, each.images().builder()));
                    } catch (BeltException.Unreachable e) {
                        rejected.put(node.hostname(), String.valueOf(e.getMessage()));
                        return Optional.empty();
                    }
                });
    }
}
