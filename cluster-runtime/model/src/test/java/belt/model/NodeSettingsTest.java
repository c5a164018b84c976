package belt.model;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.codec.RecordCodec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeSettingsTest {
    private static final Map<String, String> RELEASED_LABELS =
            Map.of(
                    "zone",
                    "a",
                    "belt.upgrading",
                    "belt upgrade",
                    "belt.restarting",
                    "r1",
                    "belt.replaced-by",
                    "node4",
                    "belt.replaces",
                    "node2",
                    "belt.replaced",
                    "node0,node1",
                    "belt.retiring",
                    "dead",
                    "belt.yaml.engine",
                    "options");
    private static final NodeOperations OPERATIONS =
            new NodeOperations(
                    "belt upgrade",
                    "r1",
                    "node4",
                    "node2",
                    List.of("node0", "node1"),
                    NodeOperations.Retirement.DEAD);

    /// The node spec of version 0.3.0.
    record ReleasedSpec(
            String name, Map<String, String> labels, Role role, Availability availability) {}

    @Test
    void exchangesOperationsWithTheReleasedVersion() {
        var released = new ReleasedSpec("", RELEASED_LABELS, Role.WORKER, Availability.DRAIN);
        var idle =
                new NodeSpec("", Map.of("zone", "a"), Role.WORKER, Availability.DRAIN)
                        .withEngineOptions("options");
        var current = RecordCodec.of(NodeSpec.class);
        var older = RecordCodec.of(ReleasedSpec.class);

        NodeSpec read = current.decode(older.encode(released));
        assertThat(read.operations()).isEqualTo(OPERATIONS);
        assertThat(read.changeOperations(_ -> NodeOperations.NONE)).isEqualTo(idle);
        assertThat(older.decode(current.encode(idle.changeOperations(_ -> OPERATIONS))))
                .isEqualTo(released);
    }

    @Test
    void anUnknownValueSurvivesOtherOperations() {
        var settings = new NodeSettings(Map.of("belt.retiring", "surplus"));
        assertThat(settings.operations().retirement()).isEqualTo(NodeOperations.Retirement.IDLE);
        assertThat(settings.withOperations(settings.operations().withRestart("r1")).toMap())
                .containsEntry("belt.retiring", "surplus");
    }

    @Test
    void aReplacementInheritsNoOperationOnTheFormerMachine() {
        var settings =
                new NodeSettings(Map.of("zone", "b")).inheriting(new NodeSettings(RELEASED_LABELS));
        assertThat(settings.toMap())
                .containsEntry("zone", "b")
                .containsOnlyKeys("zone", "belt.replaces", "belt.replaced", "belt.yaml.engine");
    }
}
