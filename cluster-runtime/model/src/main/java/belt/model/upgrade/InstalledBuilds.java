package belt.model.upgrade;

import belt.model.Node;
import belt.model.NodeBuild;
import belt.model.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The bundles that the nodes run, as far as they can upgrade themselves.
public record InstalledBuilds(List<Group> groups) {

    public static final InstalledBuilds NONE = new InstalledBuilds(List.of());

    /// @param version as the daemon reports it
    /// @param digest empty for nodes in a trial
    public record Build(String version, String digest, String setup) {}

    public record Group(Build build, List<NodeId> nodes) {
        public Group {
            nodes = List.copyOf(nodes);
        }
    }

    public InstalledBuilds {
        groups = List.copyOf(groups);
    }

    public static InstalledBuilds of(Collection<Node> nodes) {
        var groups = new LinkedHashMap<Build, List<NodeId>>();
        for (Node node : nodes) {
            NodeBuild own = node.description().installed();
            if (!own.setup().isEmpty()) {
                var build =
                        new Build(
                                node.description().beltVersion(), own.settledDigest(), own.setup());
                groups.computeIfAbsent(build, _ -> new ArrayList<>()).add(node.id());
            }
        }
        return new InstalledBuilds(
                groups.entrySet().stream()
                        .map(each -> new Group(each.getKey(), each.getValue()))
                        .toList());
    }

    public Map<String, Build> byNodeId() {
        var builds = new HashMap<String, Build>();
        groups.forEach(
                group -> group.nodes().forEach(node -> builds.put(node.value(), group.build())));
        return builds;
    }
}
