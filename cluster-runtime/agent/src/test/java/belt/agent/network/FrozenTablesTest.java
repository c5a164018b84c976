package belt.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.testkit.FrozenRelease;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// An upgraded worker that cannot reach a manager serves the networks that the release before it stored.
class FrozenTablesTest {
    @ParameterizedTest
    @EnumSource(from = "V0_1")
    void readsAWorkersNetworks(FrozenRelease release, @TempDir Path folder) throws IOException {
        var file = new TableFile(release.unpack(folder).resolve("worker/agent/networks"));

        assertThat(file.read().orElseThrow().networks())
                .extracting(each -> each.network().spec().name())
                .contains("ingress", "shop_back");
    }
}
