package belt.agent.bind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.model.ProjectMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdoptedContentTest {
    @TempDir private Path engine;
    private Path data;

    @BeforeEach
    void createVolume() throws IOException {
        data = Files.createDirectories(engine.resolve("volumes/v/_data"));
    }

    @Test
    void ignoresALinkThatAContainerCreated() throws IOException {
        Files.writeString(engine.resolve("secret"), "key");
        Files.createSymbolicLink(data.resolve("content"), engine);
        assertThat(new AdoptedContent(data).find()).isEmpty();
        assertThat(new ConfinedTree(data).find("content/secret")).isEmpty();
    }

    @Test
    void mergesLaterEditsIntoTheOriginal() throws Exception {
        merge(Files.createDirectory(engine.resolve("uploads")));
    }

    @Test
    void mergesIntoAnotherFileSystem() throws Exception {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory), "there is no second file system");
        Path original = Files.createTempDirectory(memory, "belt-");
        try {
            merge(original);
        } finally {
            Staging.delete(original);
        }
    }

    private void merge(Path original) throws Exception {
        for (String name : List.of("page", "old", "photo")) {
            Files.writeString(original.resolve(name), "1");
        }
        String database = "SQLite format 3\0";
        Files.writeString(original.resolve("db"), database);
        new AdoptedContent(data).attach(original);
        var layers =
                new FakeLayers(
                        (int) Files.getAttribute(data, "unix:uid"),
                        (int) Files.getAttribute(data, "unix:gid"));
        var volume = new ProjectVolume(data, layers, InstantSource.system());
        volume.provide(
                new ProjectMount(
                        "v",
                        layers.add("", "/page=1", "/old=1", "/db=" + database, "/photo=stale"),
                        false),
                new FileUser("web", 1, false));
        volume.provide(
                new ProjectMount(
                        "v",
                        layers.add(
                                "",
                                "/page=2",
                                "/new=1",
                                "/db=" + database + "test rows",
                                "/photo=stale"),
                        false),
                new FileUser("web", 2, false));
        volume.provide(
                new ProjectMount("v", layers.add("", "/page=2"), false),
                new FileUser("web", 3, false));
        Staging.delete(data);

        assertThat(original.resolve("page")).hasContent("2");
        assertThat(original.resolve("photo")).hasContent("1");
        assertThat(original.toFile().list())
                .containsExactlyInAnyOrder("page", "photo", "old", "db");
        assertThat(original.resolve("db")).hasContent(database);
    }
}
