package belt.operations.applications.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.JsonObject;
import belt.client.NodeSummary;
import belt.core.BeltException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildersTest {
    @TempDir private Path folder;

    private static NodeSummary node(String name, String machine, boolean current) {
        var document =
                JsonObject.empty()
                        .put(machine, "Description", "Platform", "Architecture")
                        .put(current, "Description", "BeltImages")
                        .put(
                                name.contains("builder") ? "true" : "",
                                "Spec",
                                "Labels",
                                Builders.LABEL);
        boolean manager = name.startsWith("manager");
        return new NodeSummary(
                name,
                1,
                name,
                manager ? "manager" : "worker",
                name.contains("drained") ? "drain" : "active",
                name.contains("down") ? "down" : "ready",
                "10.0.0.1",
                "20.10.24",
                manager ? new NodeSummary.Standing(true, "reachable") : null,
                document);
    }

    private BuildSource source(String... platforms) {
        return BuildSource.of(
                "web",
                "a.yaml",
                JsonObject.empty()
                        .put(folder.toString(), "context")
                        .put("FROM scratch", "dockerfile_inline")
                        .put(List.of(platforms), "platforms"));
    }

    private final Builders mixed =
            new Builders(
                    List.of(
                            node("a", "x86_64", true),
                            node("manager", "x86_64", true),
                            node("z-builder", "x86_64", true),
                            node("builder-down", "x86_64", true),
                            node("pi", "aarch64", true)));

    @Test
    void theArchitectureIsTheFilesOrThatOfMostNodesThatMayRunIt() {
        assertThat(mixed.architectures(source(), List.of())).containsExactly("amd64", "arm64");
        assertThat(mixed.architectures(source(), List.of("node.hostname==pi")))
                .containsExactly("arm64");
        assertThat(mixed.architectures(source("linux/arm64/v8"), List.of()))
                .containsExactly("arm64");
    }

    @Test
    void labelledNodesBuildBeforeManagersAndTheseBeforeWorkers() {
        assertThat(mixed.of("amd64"))
                .extracting(NodeSummary::hostname)
                .containsExactly("z-builder", "manager", "a");
        assertThat(mixed.of("arm64")).extracting(NodeSummary::hostname).containsExactly("pi");
        assertThat(mixed.of("riscv64")).isEmpty();
    }

    @Test
    void oldNodesThatCouldGetATaskOrLeadAreNamed() {
        var old =
                new Builders(
                        Stream.of("manager-drained", "worker", "drained", "down")
                                .map(name -> node(name, "x86_64", false))
                                .toList());
        assertThat(old.outdated()).containsExactly("manager-drained", "worker");
        assertThatThrownBy(old::requireCurrent)
                .isInstanceOf(BeltException.Refused.class)
                .hasMessageContaining("too old");
    }
}
