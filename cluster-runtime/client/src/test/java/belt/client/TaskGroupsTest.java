package belt.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Managers that ignore `grouped` send every task.
class TaskGroupsTest {
    private static String task(int slot) {
        return
"""
{"ID":"t%d","ServiceID":"s","Slot":%1$d,"NodeID":"n%d","DesiredState":"running",
 "Spec":{"ContainerSpec":{"Image":"hello"}},"Status":{"State":"running","Message":"}\\"]{\\\\"}}
"""
                .formatted(slot, slot % 2);
    }

    @Test
    void groupsALongListOnOneConnection(@TempDir Path directory) throws Exception {
        String list =
                IntStream.rangeClosed(1, 2_000)
                        .mapToObj(TaskGroupsTest::task)
                        .collect(Collectors.joining(",", "[", "]\n"));
        try (var node = ScriptedNode.start(directory, _ -> ScriptedNode.Answer.of(200, list));
                var client = node.client()) {
            assertThat(client.tasks().groups(Map.of()))
                    .extracting(TaskGroup::size)
                    .containsExactly(1_000, 1_000);
            assertThat(client.tasks().groups(Map.of()).getLast().slots())
                    .startsWith(2L, 4L)
                    .endsWith(2_000L);
            assertThat(node.connections()).isOne();
        }
    }

    @Test
    void aTruncatedListIsAnErrorAndIsNotRepeated(@TempDir Path directory) throws Exception {
        try (var node =
                        ScriptedNode.start(
                                directory, _ -> ScriptedNode.Answer.of(200, "[" + task(1)));
                var client = node.client()) {
            var seen = new ArrayList<TaskSummary>();
            assertThatThrownBy(() -> client.tasks().forEach(Map.of(), seen::add))
                    .hasMessageContaining("truncated");
            assertThat(seen).hasSize(1);
        }
    }

    @Test
    void readsOnlyOneBufferAhead() throws IOException {
        byte[] list =
                ("[" + (task(1) + ",").repeat(2_000) + task(1) + "]")
                        .getBytes(StandardCharsets.UTF_8);
        var in = new ByteArrayInputStream(list);
        var consumed = new ArrayList<Integer>();
        JsonObject.forEach(in, _ -> consumed.add(list.length - in.available()));
        assertThat(consumed).hasSize(2_001);
        assertThat(consumed.getFirst()).isLessThan(list.length / 10);
    }

    @Test
    void pagesALargeGlobalServiceWithinTheNameFilter(@TempDir Path directory) throws Exception {
        ServiceSummary service =
                ServiceSummary.of(
                        JsonObject.parse(
"""
{"ID":"s","Spec":{"Name":"agent","Mode":{"Global":{}}},"ServiceStatus":{"DesiredTasks":9000}}
"""
                                        .getBytes(StandardCharsets.UTF_8)));
        try (var node = ScriptedNode.start(directory, _ -> ScriptedNode.Answer.of(200, "[]"));
                var client = node.client()) {
            client.tasks().pages(service, Map.of()).forEach(_ -> {});
            assertThat(node.requests())
                    .hasSize(36)
                    .doesNotHaveDuplicates()
                    .last()
                    .asString()
                    .contains("agent.z");
            client.tasks().pages(service, Map.of("name", List.of("agent.k7"))).forEach(_ -> {});
            assertThat(node.requests()).hasSize(37).last().asString().contains("agent.k7");
        }
    }
}
