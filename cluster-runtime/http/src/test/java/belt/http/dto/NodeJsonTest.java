package belt.http.dto;

import static org.assertj.core.api.Assertions.assertThat;

import belt.http.json.JsonBodies;
import belt.model.Availability;
import belt.model.EngineDescription;
import belt.model.Membership;
import belt.model.Meta;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Platform;
import belt.model.Resources;
import belt.model.Role;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeJsonTest {
    private static final EngineDescription ENGINE =
            new EngineDescription("28.5.2", Map.of(), List.of());

    private static String json(EngineDescription engine, NodeState state, String message) {
        var node =
                new Node(
                        new NodeId("n"),
                        1,
                        Meta.NEW,
                        new NodeSpec("", Map.of(), Role.WORKER, Availability.ACTIVE),
                        Role.WORKER,
                        Membership.ACCEPTED,
                        new NodeDescription(
                                "web1",
                                new Platform("x86_64", "linux"),
                                Resources.NONE,
                                engine,
                                new NodeDescription.TlsInfo("", "", ""),
                                "1"),
                        new NodeStatus(state, message, "10.0.0.1"),
                        null);
        byte[] bytes =
                JsonBodies.bytes(out ->
                        NodeJson.write(out, node, new NodeJson.Standing(false, false, null)));
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void aNodeWhoseEngineIsDeadIsDownForDocker() {
        assertThat(json(ENGINE, NodeState.READY, ""))
                .contains("\"Status\":{\"State\":\"ready\",\"Addr\":\"10.0.0.1\"}");
        EngineDescription dead = ENGINE.dead("the engine does not answer");
        assertThat(json(dead, NodeState.READY, ""))
                .contains(
                        "\"Status\":{\"State\":\"down\",\"Message\":\"the engine does not answer\",\"Addr\":\"10.0.0.1\"}");
        assertThat(json(dead, NodeState.DOWN, "heartbeat failure"))
                .contains("\"Message\":\"heartbeat failure\"");
    }
}
