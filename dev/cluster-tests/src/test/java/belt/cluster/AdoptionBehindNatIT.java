package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.NetworkBed;
import belt.cluster.cloud.OwnServer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Adopts a project from a worker that no manager can reach. Its image exists only on that worker.
@Tag("full")
class AdoptionBehindNatIT {
    private static final Path COMPOSE = Path.of("/var/cache/belt-judges/bin/docker-compose");

    private final Terminal sh = new Terminal();
    @AutoClose private CloudBed bed;
    @TempDir private Path folder;

    @BeforeEach
    void startClouds() throws Exception {
        Needs.assumeMet();
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        assumeTrue(Files.exists(COMPOSE), "Compose is missing: run dev/judges");
        bed = CloudBed.start(Operator.CLONE, folder.resolve("disks"));
    }

    @Test
    void keepsTheImageAndTheData() throws Exception {
        Path key = bed.ownServer().key();
        var operator =
                new Operator(Operator.CLONE, Files.createDirectory(folder.resolve("notes")))
                        .with(bed.environment());
        operator.file(
                "compose.yaml",
                """
                name: notes
                services:
                  app: {image: notes, command: /busybox sleep 3600, stop_signal: SIGKILL, volumes: ["data:/data"]}
                volumes: {data: {}}
                """);
        operator.file(
                "belt.yaml",
                """
                cluster: sky
                provider: hetzner
                project: .
                machines:
                  - {name: manager, role: manager, size: 4gb}
                  - {name: basement, provider: generic, options: {address: "%s", ssh-user: %s, ssh-key: "%s"}}
                """
                        .formatted(OwnServer.SSH, OwnServer.USER, key));
        sh.open(operator);
        String server =
                "ssh -F /dev/null -q -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -i '%s' ssh://%s@%s sudo "
                        .formatted(key, OwnServer.USER, OwnServer.SSH);
        sh.ok(server + "systemctl enable --now docker");
        sh.ok(server + "install /dev/stdin /usr/bin/docker-compose <" + COMPOSE);
        String image = sh.ok("tar -chC /bin busybox | " + server + "docker import - notes");
        sh.ok(server + "docker-compose -f - up -d <compose.yaml");
        sh.ok(server + "docker exec notes-app-1 /busybox touch /data/written");

        assertThat(sh.ok("belt up -y --accept-risk cost 2>&1"))
                .contains("copying notes:latest from basement to a manager");

        assertThat(sh.ok("belt compose exec -T app /busybox ls /data")).isEqualTo("written");
        assertThat(
                        sh.ok(
                                server
                                        + "docker ps -q | xargs "
                                        + server
                                        + "docker inspect -f {{.Image}}"))
                .isEqualTo(image);
        assertThat(sh.ok(server + "docker ps --format {{.Names}}")).startsWith("notes_app.");
    }
}
