package belt.operations.applications.stack;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.JsonObject;
import belt.client.NodeSummary;
import java.util.List;
import org.junit.jupiter.api.Test;

class StackRoutesTest {
    private static NodeSummary node(String name, boolean manager, boolean routes) {
        return new NodeSummary(
                name,
                1,
                name,
                "",
                "active",
                "ready",
                "10.0.0.1",
                "",
                manager ? new NodeSummary.Standing(false, "reachable") : null,
                routes
                        ? JsonObject.empty().put(true, "Description", "BeltRoutes")
                        : JsonObject.empty());
    }

    @Test
    void refusesAnOlderManagerAndNoOlderWorker() {
        assertThatThrownBy(() ->
                        StackRoutes.requireManagers(
                                List.of(
                                        node("new", true, true),
                                        node("worker", false, false),
                                        node("old", true, false))))
                .hasMessageStartingWith("manager old cannot serve routes");
    }
}
