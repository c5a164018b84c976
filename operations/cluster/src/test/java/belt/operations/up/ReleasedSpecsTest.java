package belt.operations.up;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.model.ServiceSpec;
import belt.operations.SilentEnvironment;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.merge.Ownership;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileReader;
import belt.operations.workspace.invocation.Environment;
import belt.spec.ServiceDefaults;
import belt.spec.json.SpecCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Files that a released version has deployed still yield the same services, so deploying them again replaces no task.
class ReleasedSpecsTest {
    private static final Path FOLDER = Path.of("src/test/resources/released").toAbsolutePath();

    @Test
    void aStackIsUnchanged() throws IOException {
        Environment environment = SilentEnvironment.of(FOLDER, Map.of(), "");
        StackSpec stack =
                ProjectConverter.convert(
                        "shop",
                        ComposeReader.read(List.of("compose.yaml"), FOLDER, environment),
                        environment);
        assertThat(stack.services()).hasSize(5);
        for (ServiceSpec wanted : stack.services().values()) {
            ServiceSpec stored = stored(wanted.name());
            assertThat(wanted).isEqualTo(stored);
            var shown = SpecCodec.SERVICE.encode(ServiceDefaults.insert(stored));
            assertThat(SpecCodec.SERVICE.parse(SpecCodec.SERVICE.update(shown, _ -> wanted)).task())
                    .as("the task template that an update sends")
                    .isEqualTo(stored.task());
            assertThat(Reconciler.reconcile(received(stored), wanted, Ownership.WHOLE).lines())
                    .isEmpty();
        }
    }

    @Test
    void theServicesOfAClusterFileAreUnchangedAndKeepTheirMarks() throws IOException {
        ClusterFile file =
                ClusterFileReader.parse("belt.yaml", Files.readString(FOLDER.resolve("belt.yaml")));
        assertThat(file.services()).hasSize(4);
        for (ClusterFile.Service service : file.services()) {
            ServiceSpec live = received(stored(service.name()));
            Reconciler.Result result =
                    Reconciler.reconcile(live, service.wanted(), service.ownership());
            assertThat(result.changes()).isEmpty();
            assertThat(result.foreign()).isEmpty();
            assertThat(result.spec()).isEqualTo(live);
        }
    }

    private static ServiceSpec stored(String name) throws IOException {
        return SpecCodec.SERVICE.parse(
                JsonObject.parse(Files.readAllBytes(FOLDER.resolve("specs.json")))
                        .object(name)
                        .members());
    }

    private static ServiceSpec received(ServiceSpec stored) {
        return SpecCodec.SERVICE.decode(SpecCodec.SERVICE.encode(stored));
    }
}
