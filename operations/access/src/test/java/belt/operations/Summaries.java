package belt.operations;

import belt.client.NodeSummary;
import belt.client.TaskSummary;
import belt.core.Words;
import belt.model.Availability;
import belt.model.EngineDescription;
import belt.model.Membership;
import belt.model.MinimumVersion;
import belt.model.NodeDescription;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Platform;
import belt.model.Reachability;
import belt.model.Resources;
import belt.model.Role;
import belt.model.ServiceSpec;
import belt.model.TaskState;
import belt.model.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Nodes and tasks for tests that need no cluster.
public final class Summaries {
    private Summaries() {}

    /// A ready, active worker whose id is its name.
    public static NodeBuilder node(String name) {
        return new NodeBuilder(name);
    }

    public static TaskSummary task(
            String id,
            int slot,
            Instant createdAt,
            String desired,
            String state,
            Instant since,
            String error) {
        return new TaskSummary(
                id,
                "s",
                slot,
                "node" + slot,
                createdAt,
                ServiceSpec.ofImage("s", "hello").task(),
                0,
                TaskState.valueOf(desired.toUpperCase(Locale.ROOT)),
                new TaskStatus(
                        TaskState.valueOf(state.toUpperCase(Locale.ROOT)),
                        since,
                        "",
                        error,
                        null,
                        List.of()),
                desired,
                state);
    }

    public static final class NodeBuilder {
        private final String name;
        private String id;
        private String address = "10.0.0.1";
        private String architecture = "x86_64";
        private Instant createdAt = Instant.EPOCH;
        private NodeState state = NodeState.READY;
        private Membership membership = Membership.ACCEPTED;
        private Availability availability = Availability.ACTIVE;
        private Map<String, String> labels = Map.of();
        private List<String> features = List.of();
        private NodeSummary.@Nullable Standing standing;

        private NodeBuilder(String name) {
            this.name = name;
            this.id = name;
        }

        public NodeBuilder id(String value) {
            id = value;
            return this;
        }

        public NodeBuilder address(String value) {
            address = value;
            return this;
        }

        public NodeBuilder architecture(String value) {
            architecture = value;
            return this;
        }

        public NodeBuilder createdAt(Instant value) {
            createdAt = value;
            return this;
        }

        public NodeBuilder state(NodeState value) {
            state = value;
            return this;
        }

        public NodeBuilder membership(Membership value) {
            membership = value;
            return this;
        }

        public NodeBuilder availability(Availability value) {
            availability = value;
            return this;
        }

        public NodeBuilder labels(Map<String, String> value) {
            labels = value;
            return this;
        }

        public NodeBuilder features(List<String> value) {
            features = value;
            return this;
        }

        public NodeBuilder standing(NodeSummary.@Nullable Standing value) {
            standing = value;
            return this;
        }

        public NodeBuilder manager(boolean manager) {
            return standing(
                    manager ? new NodeSummary.Standing(false, Reachability.REACHABLE) : null);
        }

        public NodeSummary build() {
            Role role = standing == null ? Role.WORKER : Role.MANAGER;
            return new NodeSummary(
                    id,
                    1,
                    createdAt,
                    new NodeSpec("", labels, role, availability),
                    new NodeDescription(
                            name,
                            new Platform(architecture, "linux"),
                            Resources.NONE,
                            new EngineDescription("28", Map.of(), List.of()),
                            new NodeDescription.TlsInfo("", "", ""),
                            "",
                            Stream.concat(MinimumVersion.FEATURES.stream(), features.stream())
                                    .toList()),
                    new NodeStatus(state, "", address),
                    membership,
                    standing,
                    new NodeSummary.Reported(
                            Words.lower(role),
                            Words.lower(availability),
                            Words.lower(state),
                            standing == null ? "" : Words.lower(standing.reachability())),
                    null);
        }
    }
}
