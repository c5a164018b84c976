package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.agent.bind.AdoptedContent;
import belt.agent.volume.VolumeCopier;
import belt.core.Deadline;
import belt.linux.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Copies of the volumes of bind mounts. A script stands for the docker CLI and one container, whose own files are in `layer`.
class PausingCopierTest {
    private static final String VOLUME = "shop_bind-data";
    private static final String DOCKER =
            """
            #!/bin/sh
            root=$(cd "${0%/*}/.." && pwd)
            case $1 in
            info) echo "$root" ;;
            ps) echo app ;;
            container) echo '[{"Id":"app","State":{"Running":true},
                "Mounts":[{"Name":"shop_bind-data","RW":true,"Destination":"/app.db"}],
                "HostConfig":{"Mounts":[{"Target":"/app.db","VolumeOptions":{"Subpath":"content"}}]}}]' ;;
            cp) cp "$root/layer${3#*:}" "$4" 2>/dev/null || { echo Could not find the file >&2; exit 1; } ;;
            esac
            """;

    @TempDir private Path folder;
    private Path data;
    private Path copy;

    @BeforeEach
    void prepare() throws Exception {
        folder = folder.toRealPath();
        data = Files.createDirectories(folder.resolve("volumes/" + VOLUME + "/_data"));
        copy = Files.createDirectories(folder.resolve("copy/data"));
        Path docker = Files.createDirectory(folder.resolve("bin")).resolve("docker");
        Files.setPosixFilePermissions(
                Files.writeString(docker, DOCKER), PosixFilePermissions.fromString("rwx------"));
    }

    private void take() throws Exception {
        Path runs = folder.resolve("runs");
        PausingCopier.open(
                        runs,
                        Map.of("PATH", folder.resolve("bin") + ":/usr/bin:/bin"),
                        new PauseLocks(),
                        Clock.systemUTC())
                .copy(List.of(new VolumeCopier.Part(VOLUME, data, copy)));
        assertThat(
                        Deadline.in(Duration.ofSeconds(30))
                                .await(Duration.ofMillis(10), () -> runs.toFile().delete()))
                .isTrue();
    }

    @Test
    void aDatabaseFileGetsTheCommitsFromTheLogInItsContainer() throws Exception {
        Path live = folder.resolve("live.db");
        try (Connection db = DriverManager.getConnection("jdbc:sqlite:" + live);
                Statement sql = db.createStatement()) {
            sql.execute("pragma journal_mode=wal");
            sql.execute("create table t as select 42");
            Files.copy(live, data.resolve("content"));
            Files.copy(
                    Path.of(live + "-wal"),
                    Files.createDirectory(folder.resolve("layer")).resolve("app.db-wal"));
        }
        byte[] before = Files.readAllBytes(data.resolve("content"));

        take();

        assertThat(data.resolve("content")).hasBinaryContent(before);
        assertThat(folder.resolve("copy").toFile().list()).containsExactly("data");
        try (Connection db = DriverManager.getConnection("jdbc:sqlite:" + copy.resolve("content"));
                Statement sql = db.createStatement();
                ResultSet rows = sql.executeQuery("select * from t")) {
            assertThat(rows.getInt(1)).isEqualTo(42);
        }
    }

    @Test
    void anAdoptedDirectoryIsCopiedInPlaceOfItsLink() throws Exception {
        assumeTrue(
                Command.of("sh", "-c", "unshare --mount true").run().succeeded(),
                "mounting needs root");
        Path original = Files.createDirectory(folder.resolve("uploads"));
        Files.createLink(
                original.resolve(".hidden"), Files.writeString(original.resolve("photo"), "cat"));
        new AdoptedContent(data).attach(original);

        take();

        assertThat(TreeCopyTest.portrait(copy.resolve("content")))
                .isEqualTo(TreeCopyTest.portrait(original));
    }
}
