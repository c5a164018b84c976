package belt.agent.bind;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.sqlite.LogCheckpoint;
import belt.agent.testing.PrivateEngine;
import belt.core.tar.TarOutput;
import belt.core.testkit.Needs;
import belt.engine.NewContainer;
import belt.linux.Command;
import belt.model.ContainerSpec;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.Resources;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// What containers of a real engine see.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProjectFilesIT {
    private final FakeLayers layers = new FakeLayers(1000, 3_000_000);
    private PrivateEngine docker;
    private Path unpacked;

    @BeforeAll
    void start() throws Exception {
        Path folder = Files.createTempDirectory("belt-bind");
        docker = PrivateEngine.start(folder);
        unpacked = folder.resolve("files");
    }

    @AfterAll
    void stop() throws Exception {
        if (docker != null) {
            docker.stop();
        }
    }

    private ProjectFiles restartedAgent() {
        return new ProjectFiles(docker.engine, unpacked, layers, Clock.systemUTC());
    }

    private String run(String name, String script, List<Mount> mounts, ProjectMount... files)
            throws Exception {
        ContainerSpec spec =
                ContainerSpec.builder()
                        .image("busybox:local")
                        .args(List.of("sh", "-c", script))
                        .mounts(mounts)
                        .projectMounts(List.of(files))
                        .build();
        docker.engine.create(
                new NewContainer(
                        name,
                        spec.change()
                                .mounts(
                                        restartedAgent()
                                                .prepare(spec, new FileUser("web", 1, false)))
                                .build(),
                        Map.of(),
                        Resources.NONE,
                        null,
                        List.of(),
                        "none"));
        restartedAgent().update(spec, new FileUser("web", 1, false));
        return docker.docker("start", "-a", name);
    }

    private static Mount volume(String name, String subpath, String target) {
        return Mount.of("volume", name, target, false)
                .withVolume(new Mount.VolumeOptions(true, Map.of(), "", Map.of(), subpath));
    }

    @Test
    void mountsReadOnlyFilesUntilTheirLastContainerIsGone() throws Exception {
        assertThat(
                        run(
                                        "site",
                                        "cat /site/link; echo; busybox stat -c %u:%g:%a /site/a /site/empty; echo > /site/a || echo read-only",
                                        List.of(Mount.of("bind", "./site", "/site", true)),
                                        new ProjectMount(
                                                "./site",
                                                layers.add("", "/a=text", "/empty", "/link>a"),
                                                false))
                                .lines())
                .containsExactly("text", "1000:3000000:750", "1000:3000000:750", "read-only");
        restartedAgent().collect();
        assertThat(docker.docker("start", "-a", "site")).startsWith("text");
        docker.docker("rm", "site");
        restartedAgent().collect();
        assertThat(unpacked).isEmptyDirectory();
    }

    @Test
    void theSameContainerStartsWithNewReadOnlyFiles() throws Exception {
        var user = new FileUser("web", 1, false, "task");
        ContainerSpec first =
                ContainerSpec.builder()
                        .image("busybox:local")
                        .args(List.of("cat", "/conf"))
                        .mounts(List.of(Mount.of("bind", "./conf", "/conf", true)))
                        .projectMounts(
                                List.of(new ProjectMount("./conf", layers.add("=one"), false)))
                        .build();
        ContainerSpec second =
                first.change()
                        .projectMounts(
                                List.of(new ProjectMount("./conf", layers.add("=two"), false)))
                        .build();
        docker.engine.create(
                new NewContainer(
                        "kept",
                        first.change().mounts(restartedAgent().prepare(first, user)).build(),
                        Map.of(),
                        Resources.NONE,
                        null,
                        List.of(),
                        "none"));
        assertThat(docker.docker("start", "-a", "kept")).startsWith("one");

        assertThat(restartedAgent().canUpdate(second, user)).isTrue();
        restartedAgent().prepare(second, user);
        restartedAgent().collect();
        assertThat(docker.docker("start", "-a", "kept")).startsWith("two");
        docker.docker("rm", "kept");
    }

    @Test
    void aFileThatWasMissingNeedsANewContainer() throws Exception {
        List<Mount> mounts = List.of(volume("late", "content", "/conf"));
        run("without", "true", mounts, new ProjectMount("late", "", false));
        var file = new ProjectMount("late", layers.add("=one"), false);

        assertThat(
                        restartedAgent()
                                .canUpdate(
                                        ContainerSpec.builder()
                                                .mounts(mounts)
                                                .projectMounts(List.of(file))
                                                .build(),
                                        new FileUser("web", 2, false)))
                .isFalse();
        assertThat(run("with", "cat /conf", mounts, file)).startsWith("one");
    }

    @Test
    void sharesNestedDataAndUpdatesASingleFile() throws Exception {
        var data = new ProjectMount("data", "", true);
        Mount file = volume("file", "content", "/app.conf");
        run(
                "writer",
                "echo row > /db/table",
                List.of(volume("data", "content/a/db", "/db"), file),
                data,
                new ProjectMount("file", layers.add("=one"), false));
        Mount all = volume("data", "content", "/all");
        assertThat(
                        run(
                                        "reader",
                                        "ls -A /all; cat /all/a/db/table /app.conf",
                                        List.of(all, file),
                                        data,
                                        new ProjectMount("file", layers.add("=two"), false))
                                .lines())
                .containsExactly("a", "row", "two");

        List<Mount> withoutSubpaths =
                ProjectFiles.asBind(
                        all, docker.engine.volumes().find("data").orElseThrow().mountpoint());
        assertThat(run("older", "cat /all/a/db/table", withoutSubpaths).lines())
                .containsExactly("row");
        assertThat(docker.docker("ps", "-a", "-f", "volume=data")).contains("older");
    }

    @Test
    void createsAMissingNodeDirectory() throws Exception {
        Path missing = unpacked.resolveSibling("srv/data");
        run(
                "host",
                "echo row > /data/table",
                List.of(
                        new Mount(
                                "bind",
                                missing.toString(),
                                "/data",
                                false,
                                "",
                                "",
                                false,
                                true,
                                null,
                                null)));
        assertThat(missing.resolve("table")).hasContent("row");
    }

    @Test
    void theEngineReportsTheVolumesOfAnImage() throws Exception {
        var context = new ByteArrayOutputStream();
        var tar = new TarOutput(context);
        tar.file(
                "Dockerfile",
                "FROM busybox:local\nVOLUME /data\n".getBytes(StandardCharsets.UTF_8));
        tar.finish();
        String image =
                docker.engine
                        .images()
                        .build(
                                Map.of("networkmode", "none"),
                                null,
                                new ByteArrayInputStream(context.toByteArray()),
                                _ -> {});
        assertThat(docker.engine.images().volumes(image)).containsExactly("/data");
        assertThat(docker.engine.images().volumes("busybox:local")).isEmpty();
    }

    @Test
    void theLogOfAStoppedContainerIsAppliedUnlessTheDatabaseHasChangedSince(@TempDir Path directory)
            throws Exception {
        Needs.program("python3", "python3");
        Path database = directory.resolve("app.db");
        sqlite(
                database,
                "db.executescript('pragma journal_mode=wal; create table t(x); insert into t values (7)'); os._exit(0)");
        Path log = Files.move(directory.resolve("app.db-wal"), directory.resolve("log"));
        for (String name : List.of("stale", "latest")) {
            run(
                    name,
                    "cat /app.db-wal 2>/dev/null; true",
                    List.of(Mount.of("bind", database.toString(), "/app.db", false)));
            docker.docker("cp", log.toString(), name + ":/app.db-wal");
        }
        var checkpoint = new LogCheckpoint(docker.engine.volumes());
        checkpoint.run("latest");
        sqlite(database, "db.executescript('insert into t values (8)'); db.close()");
        checkpoint.run("stale");
        assertThat(sqlite(database, "print(db.execute('select sum(x) from t').fetchone())"))
                .contains("15");
        assertThat(docker.docker("start", "-a", "latest")).isBlank();
    }

    private static String sqlite(Path database, String script) throws InterruptedException {
        return Command.of(
                        "python3",
                        "-c",
                        "import os, sqlite3, sys; db = sqlite3.connect(sys.argv[1]); " + script,
                        database.toString())
                .output();
    }
}
