package belt.operations.applications.image;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.NodeSummary;
import belt.model.Availability;
import belt.model.NodeDescription;
import belt.model.NodeState;
import belt.model.image.BuildOptions;
import belt.model.image.BuilderInfo;
import belt.operations.Summaries;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildersTest {
    @TempDir private Path folder;

    private static NodeSummary node(String name, String machine, boolean current) {
        return Summaries.node(name)
                .architecture(machine)
                .features(current ? List.of(NodeDescription.IMAGES) : List.of())
                .labels(Map.of(BuilderInfo.LABEL, name.contains("builder") ? "true" : ""))
                .manager(name.startsWith("manager"))
                .availability(name.contains("drained") ? Availability.DRAIN : Availability.ACTIVE)
                .state(name.contains("down") ? NodeState.DOWN : NodeState.READY)
                .build();
    }

    private BuildSource source(String... platforms) {
        var definition =
                new BuildDefinition(
                        "a.yaml",
                        folder,
                        folder.resolve("Dockerfile"),
                        "FROM scratch",
                        new BuildOptions("", Map.of(), Map.of(), "", false, false),
                        List.of(platforms),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        true);
        return new ProjectBuilds(
                        "shop",
                        Map.of("web", definition),
                        _ -> Optional.empty(),
                        VariableFiles.NONE,
                        null,
                        Checkout.STANDARD)
                .find("web", "")
                .orElseThrow();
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
        assertThat(mixed.architectures(source(), List.of(), Set.of(), ""))
                .containsExactly("amd64", "arm64");
        assertThat(mixed.architectures(source(), List.of("node.hostname==pi"), Set.of(), ""))
                .containsExactly("arm64");
        assertThat(mixed.architectures(source("linux/arm64/v8"), List.of(), Set.of(), ""))
                .containsExactly("arm64");
    }

    @Test
    void aServiceKeepsItsArchitectureAndFollowsItsData() {
        assertThat(mixed.architectures(source(), List.of(), Set.of(), "arm64"))
                .containsExactly("arm64", "amd64");
        assertThat(
                        mixed.architectures(
                                source(), List.of(), Set.of(mixed.nodes().getLast().id()), "amd64"))
                .containsExactly("arm64");
    }

    @Test
    void nodesThatTakeNoTasksDoNotCountUnlessTheyHaveTheData() {
        NodeSummary drained = node("manager-drained", "x86_64", true);
        var builders =
                new Builders(
                        List.of(
                                drained,
                                node("down", "x86_64", true),
                                node("pi", "aarch64", true)));

        assertThat(builders.architectures(source(), List.of(), Set.of(), "amd64"))
                .containsExactly("arm64");
        assertThat(builders.architectures(source(), List.of(), Set.of(drained.id()), ""))
                .containsExactly("amd64");
    }

    @Test
    void labelledNodesBuildBeforeManagersAndTheseBeforeWorkers() {
        assertThat(mixed.of("amd64"))
                .extracting(NodeSummary::hostname)
                .containsExactly("z-builder", "manager", "a");
        assertThat(mixed.of("arm64")).extracting(NodeSummary::hostname).containsExactly("pi");
        assertThat(mixed.of("riscv64")).isEmpty();
    }
}
