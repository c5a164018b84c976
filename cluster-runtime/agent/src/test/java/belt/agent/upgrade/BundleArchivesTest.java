package belt.agent.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.upgrade.BundleArchives.Source;
import belt.core.Sha256;
import belt.model.upgrade.Bundle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleArchivesTest {

    private static final Bundle BUNDLE =
            new Bundle("2.0", "x86_64", Sha256.ofText("right"), 5, "setup");

    /// Each source sends its own name.
    private static BundleArchives archives(Path root) {
        return new BundleArchives(
                root.resolve("upgrades"),
                root.resolve("bundles"),
                (node, _) ->
                        node.getHostString().equals("busy")
                                ? Optional.empty()
                                : Optional.of(
                                        new ByteArrayInputStream(
                                                node.getHostString()
                                                        .getBytes(StandardCharsets.UTF_8))));
    }

    private static List<Source> sources(String... names) {
        return Stream.of(names)
                .map(name ->
                        new Source(
                                InetSocketAddress.createUnresolved(name, 1), Duration.ofMinutes(1)))
                .toList();
    }

    @Test
    void keepsOnlyACopyWithTheRightDigest(@TempDir Path root) throws IOException {
        assertThatThrownBy(() ->
                        archives(root).fetch(BUNDLE, sources("wrong", "cut", "busy"), () -> true))
                .isInstanceOfSatisfying(Unavailable.class, e -> assertThat(e.busy).isTrue());
        assertThat(root.resolve("upgrades")).isEmptyDirectory();

        Files.writeString(root.resolve("upgrades").resolve(BUNDLE.digest()), "rotten");
        assertThat(archives(root).fetch(BUNDLE, sources("wrong", "right"), () -> true))
                .hasContent("right");
    }

    @Test
    void deletesAnArchiveThatNoUpgradeHasNamedForAnHour(@TempDir Path root) throws IOException {
        Path archive = archives(root).fetch(BUNDLE, sources("right"), () -> true);
        Instant later = Instant.now().plus(Duration.ofHours(2));

        archives(root).retain(List.of(), Instant.now());
        archives(root).retain(List.of(BUNDLE.digest()), later);
        assertThat(archive).exists();
        archives(root).retain(List.of(), later);
        assertThat(archive).doesNotExist();
    }
}
