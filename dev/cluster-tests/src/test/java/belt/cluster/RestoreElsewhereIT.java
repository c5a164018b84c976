package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The backup of one project is restored to another project, to new volumes and to a directory, while the first one runs.
@Tag("full")
class RestoreElsewhereIT extends SharedCluster {
    private static final String FILE =
            """
            x-saved: &saved
              backup: {repository: /srv/backups, own_disk: true, password: key, keep: 1, schedule: "0 0 29 2 *"}
            secrets: {key: {content: password}}
            volumes: {data: {x-belt: *saved}, wal: {x-belt: *saved}}
            services:
              db:
                image: hello
                stop_signal: SIGKILL
                volumes: ["data:/data", "wal:/wal"]
                deploy: {restart_policy: {delay: 1s}, update_config: {monitor: 1s}}
            """;
    private static final String RESTORE = "belt volume restore shop_data,shop_wal --to ";

    private final Terminal sh = new Terminal();

    @Override
    List<String> programs() {
        return List.of("restic");
    }

    @Override
    void make() throws IOException {
        sh.open(operator);
        operator.file("compose.yaml", FILE);
        sh.ok(
                """
                belt cluster new --driver local demo; belt use demo
                belt create 1gb node1; belt init node1
                for stack in shop staging; do belt stack deploy --resolve-image never $stack; done
                belt exec shop_db -- sh -c 'echo rows >/data/file; echo log >/wal/file'
                belt exec staging_db -- sh -c 'echo test >/data/file; echo test >/wal/file'
                belt volume backup shop_data
                belt exec shop_db -- sh -c 'echo later >/data/file'
                """);
    }

    @Override
    void remove() {
        sh.ok("belt rm -y --accept-risk data-loss,lose-quorum @all");
    }

    @Override
    String portrait() {
        return sh.run("belt service ls; belt op ls").out() + operator.portrait(List.of("node1"));
    }

    private String filesOf(String service) {
        return sh.ok("belt exec " + service + " -- busybox cat /data/file /wal/file");
    }

    @Test
    @UsesItUp
    void theSourceStaysUntouched() throws Exception {
        String source = "docker ps -q -f name=shop_db";
        String container = sh.ssh("node1", source);
        String snapshots = sh.ok("belt volume snapshots shop_data");

        assertThat(sh.fails(10, "belt volume restore shop_data --to ./files"))
                .contains(RESTORE + "./files");
        assertThat(sh.ok(RESTORE + "./files >&2; cat files/shop_data/file files/shop_wal/file"))
                .isEqualTo("rows\nlog");
        sh.await("belt ssh node1 -- ls /var/lib/docker | grep -c belt-backup- || true", "0");

        sh.ok(RESTORE + "copy_data,copy_wal");
        assertThat(sh.ssh("node1", "cat /var/lib/docker/volumes/copy_data/_data/file"))
                .isEqualTo("rows");

        sh.ok(RESTORE + "staging_data,staging_wal -y --accept-risk data-loss");
        assertThat(filesOf("staging_db")).isEqualTo("rows\nlog");
        assertThat(sh.ok("belt volume ls --retained")).contains("staging_data");
        assertThat(sh.ok("belt history"))
                .contains("volume copy_data, copy_wal", "requested for download");

        sh.ok("belt volume backup staging_data");
        assertThat(sh.ok("belt volume snapshots shop_data")).isEqualTo(snapshots);
        assertThat(sh.ssh("node1", source)).isNotEmpty().isEqualTo(container);
        assertThat(filesOf("shop_db")).isEqualTo("later\nlog");
    }
}
