package belt.operations.workspace.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.StopRequest;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterProvidersTest {
    @TempDir private Path folder;

    @Test
    void onlyGroupsThatThisFolderStoredNeedNoAcceptance() {
        ClusterState cluster = new Workspace(folder).create("demo", "generic", Map.of());
        var terminal =
                new Environment.Terminal() {
                    @Override
                    public boolean interactive() {
                        return false;
                    }

                    @Override
                    public Environment.Turn take() {
                        return () -> {};
                    }
                };
        var providers =
                new ClusterProviders(
                        cluster,
                        cluster::config,
                        new Environment(
                                Map.of(),
                                folder,
                                folder,
                                InstantSource.system(),
                                InputStream.nullInputStream(),
                                terminal),
                        new Limits(1, Duration.ZERO, 1, 0, null, true),
                        StopRequest.NEVER);
        providers.acceptOwn("pool", Map.of("hosts", "own"));

        providers.receive("pool", Map.of("hosts", "own"));
        assertThatThrownBy(() -> providers.receive("pool", Map.of("hosts", "other")))
                .hasMessageEndingWith(": pool.hosts=other");
        assertThatThrownBy(() -> providers.receive("rack", Map.of()))
                .hasMessageEndingWith(": provider=rack");
    }
}
