package belt.agent.bind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.VolumeMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdoptedContentTest {
    private static final Mount MOUNT =
            Mount.of("volume", "v", "/uploads", false)
                    .withVolume(new Mount.VolumeOptions(true, Map.of(), "", Map.of(), "content"));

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
    void aChangeToTheVolumeCannotRedirectAMount() throws IOException {
        Path original = Files.createDirectory(engine.resolve("uploads"));
        new AdoptedContent(data).attach(original);
        List<Mount> mounts = ProjectFiles.asBind(MOUNT, data);
        Files.delete(data.resolve("content"));
        Files.createSymbolicLink(data.resolve("content"), engine);

        assertThat(Path.of(mounts.getFirst().source()).toRealPath())
                .isEqualTo(original.toRealPath());
        assertThat(mounts.getLast().readOnly()).isTrue();
        assertThat(VolumeMarker.marksWriter(mounts.getLast().target())).isTrue();
    }

    @Test
    void refusesAnOriginalWhoseParentBecameALink() throws IOException {
        new AdoptedContent(data).attach(Files.createDirectories(engine.resolve("app/uploads")));
        Files.createSymbolicLink(
                engine.resolve("app"), Files.move(engine.resolve("app"), engine.resolve("other")));

        assertThatThrownBy(() -> ProjectFiles.asBind(MOUNT, data)).isInstanceOf(IOException.class);
        assertThat(new ConfinedTree(data).find("content")).isEmpty();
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
