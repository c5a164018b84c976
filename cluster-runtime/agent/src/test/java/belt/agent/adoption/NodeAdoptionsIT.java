package belt.agent.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.testing.PrivateEngine;
import belt.core.BeltException;
import belt.core.testkit.Needs;
import belt.linux.Command;
import belt.model.AdoptionRequest;
import belt.model.ComposeContainer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The node's part of an adoption on a real engine.
@Tag("full")
class NodeAdoptionsIT {
    @TempDir private Path directory;

    @Test
    void blocksTheOldContainerAcrossARestartAndRestoresItWithAllData() throws Exception {
        Needs.program("python3", "python3");
        PrivateEngine docker = PrivateEngine.start(Files.createTempDirectory("belt-adopt"));
        try {
            adoptAndUndo(docker);
        } finally {
            docker.stop();
        }
    }

    private void adoptAndUndo(PrivateEngine docker) throws Exception {
        Path database = directory.resolve("app.db");
        sqlite(
                database,
                "db.executescript('pragma journal_mode=wal; create table t(x); insert into t values (7)'); os._exit(0)");
        Path log = Files.move(directory.resolve("app.db-wal"), directory.resolve("log"));
        docker.docker(
                "network create --label com.docker.compose.project=shop shop_default".split(" "));
        var run = new ArrayList<>(List.of("run", "-d", "-v", database + ":/app.db"));
        run.addAll(
                List.of(
                        ("--name db --restart always --stop-signal KILL --network shop_default --network-alias store -v /cache"
                                        + " -l com.docker.compose.project=shop -l com.docker.compose.service=db busybox:local sleep 600")
                                .split(" ")));
        docker.docker(run.toArray(String[]::new));
        docker.docker("cp", log.toString(), "db:/app.db-wal");
        docker.docker("exec", "db", "sh", "-c", "echo old >/cache/file");
        ComposeContainer old = docker.engine.compose().containers().getFirst();
        var request =
                new AdoptionRequest(
                        List.of(new AdoptionRequest.Stage(List.of(old.id()))),
                        Map.of("file", database.toString()),
                        Map.of("cache", old.mounts().getLast().source()));
        var node = new NodeAdoptions(docker.engine, directory.resolve("journal"));

        node.prepare("shop", request);
        node.stop("shop");
        docker.restart();
        assertThatThrownBy(() -> docker.engine.start(old.id())).isInstanceOf(BeltException.class);
        node.prepare("shop", request);
        node.stop("shop");
        assertThat(sqlite(database, "print(db.execute('select x from t').fetchall())"))
                .contains("7");
        Path file =
                docker.engine.volumes().find("cache").orElseThrow().mountpoint().resolve("file");
        assertThat(file).hasContent("old");
        Files.writeString(file, "new");

        node.undo("shop");
        assertThat(docker.docker("exec", "db", "cat", "/cache/file", "/app.db-wal").strip())
                .isEqualTo("new");
        assertThat(
                        docker.docker(
                                "inspect",
                                "-f",
                                "{{.NetworkSettings.Networks.shop_default.Aliases}}",
                                "db"))
                .contains("store");

        node.prepare("shop", request);
        node.stop("shop");
        node.finish("shop");
        assertThat(docker.engine.compose().containers()).isEmpty();
        assertThat(docker.docker("volume", "ls", "-q").lines()).containsExactly("cache", "file");
        adoptAgain(docker, node, database);
        docker.docker("volume", "rm", "file");
        assertThat(database).isNotEmptyFile();
        assertThat(file).hasContent("new");
    }

    private void adoptAgain(PrivateEngine docker, NodeAdoptions node, Path database)
            throws Exception {
        var elsewhere =
                new AdoptionRequest(List.of(), Map.of("file", directory.toString()), Map.of());
        assertThatThrownBy(() -> node.prepare("shop", elsewhere))
                .hasMessageContaining("belt volume rm file");
        node.undo("shop");
        assertThat(node.guard().projects()).containsExactly("shop");

        node.prepare(
                "shop",
                new AdoptionRequest(List.of(), Map.of("file", database.toString()), Map.of()));
        node.undo("shop");
        assertThat(docker.engine.volumes().find("file")).isPresent();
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
