package belt.operations.applications.stack;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.NodeSummary;
import belt.model.NodeDescription;
import belt.operations.Summaries;
import java.util.List;
import org.junit.jupiter.api.Test;

class StackRoutesTest {
    private static NodeSummary node(String name, boolean manager, boolean routes) {
        return Summaries.node(name)
                .manager(manager)
                .features(routes ? List.of(NodeDescription.HTTPS) : List.of())
                .build();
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
