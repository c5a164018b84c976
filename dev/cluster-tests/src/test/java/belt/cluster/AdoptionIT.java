package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Takes a server over from Docker Compose, with failures on the way, and continues to a second node.
/// `-Dbelt.adoption.host-engine=true` uses the host's version of Docker Engine instead of the current one.
@Tag("full")
class AdoptionIT {
    private static final String IMAGES =
            "server 'docker inspect -f {{.Image}} $(docker ps -q) | sort'";
    private static final String RUNNING = "server 'docker ps -q | sort'";

    private final Terminal sh = new Terminal();
    @TempDir private Path directory;
    private int orders;

    @AfterEach
    void removeMachines() {
        if (sh.isOpen()) {
            System.out.println(
                    sh.run("server 'docker ps -a; journalctl -n 40 -o cat -u beltd'").out());
            sh.run("remove_machines");
        }
    }

    @Test
    void keepsImagesAndDataThroughFailuresAndOntoASecondNode() throws Exception {
        Needs.assumeMet();
        Needs.assumeProgram("restic");
        assumeTrue(Files.exists(Path.of("/usr/lib/postgresql")), "PostgreSQL is missing");
        assumeTrue(
                Files.exists(Path.of("/var/cache/belt-judges/bin/docker-compose")),
                "Compose is missing: run dev/judges");
        String image =
                Boolean.getBoolean("belt.adoption.host-engine")
                        ? ""
                        : "--image " + Images.currentEngine();
        sh.open(new Operator(Operator.CLONE, directory));
        sh.source("belt/cluster/adoption/functions.sh");
        sh.ok("create_server " + image);
        String images = sh.ok(IMAGES);
        sh.ok("server 'docker tag shop-web 127.0.0.1:5000/postgres'");
        hasAllData();

        aFailureRestoresTheOldContainers();
        aKillAndARebootLeaveOneDatabase();
        System.out.println(sh.ok("shop up -y 2>&1"));
        hasAllData();
        assertThat(sh.ok(IMAGES)).isEqualTo(images);
        assertThat(sh.ok("server 'docker-compose ps -aq'")).isEmpty();
        assertThat(sh.ok("shop compose up -d")).contains("nothing to do");

        editsAndRedeploymentsUseTheDirectories();
        assertThat(sh.ok(IMAGES)).isEqualTo(images);
        aBackupHasTheFiles();
        theDataMovesAndTheOriginalStays(image);
    }

    private void aFailureRestoresTheOldContainers() throws InterruptedException {
        String old = sh.ok(RUNNING);
        assertThat(sh.fails(1, "WEB_COMMAND=false shop up -y"))
                .contains("keeps /srv/shop/uploads", "stopping the containers", "are restored");
        assertThat(sh.ok(RUNNING)).isEqualTo(old);
        hasAllData();
    }

    private void aKillAndARebootLeaveOneDatabase() throws InterruptedException {
        sh.ok(
                """
                env -C shop belt compose up -d -y &>killed.log &
                until grep -q 'verifying the new' killed.log; do kill -0 $! || { cat killed.log; exit 1; }; sleep 0.1; done
                kill -KILL $!
                """);
        hasAllData();
        assertThat(sh.run("server 'docker start shop-db'").code()).isNotZero();
        sh.ok("lab stop -y server; lab start server");
        hasAllData();
        assertThat(sh.ok("server 'docker ps -q -f volume=shop_data'").lines()).hasSize(1);
    }

    private void editsAndRedeploymentsUseTheDirectories() throws InterruptedException {
        sh.ok(
                "shop compose down -y; echo two | tee shop/motd.txt >shop/uploads/logo; shop compose up -d");
        hasAllData();
        assertThat(sh.ok("fetch motd.txt; server 'cat motd.txt uploads/logo'"))
                .isEqualTo("two\ntwo\ntwo");
    }

    private void aBackupHasTheFiles() {
        sh.ok(
                """
                server 'install /dev/stdin /usr/bin/restic; mkdir /srv/backups' <"$(command -v restic)"
                cp "$RESOURCES/backup.yaml" shop/compose.override.yaml
                echo secret >shop/password
                shop compose up -d
                shop volume backup shop_bind-data-uploads
                """);
        assertThat(sh.ok("server 'RESTIC_PASSWORD=secret restic -r /srv/backups find photo'"))
                .contains("_data/content/photo");
        sh.ok("rm shop/compose.override.yaml; shop compose up -d --remove-orphans");
    }

    private void theDataMovesAndTheOriginalStays(String image) throws InterruptedException {
        sh.ok(
                "lab create --bare --define init=systemd %s 2gb second; list_machine second worker; shop up -y"
                        .formatted(image));
        sh.ok("shop volume move -y shop_bind-data-uploads second");
        hasAllData();
        assertThat(sh.ok(RUNNING).lines()).hasSize(1);
        sh.ok("shop volume rm -y --accept-risk data-loss --retained shop_bind-data-uploads");
        assertThat(sh.ok("server 'cat uploads/photo'")).isEqualTo("photo");
    }

    /// Also adds a row, which every later call must find.
    private void hasAllData() throws InterruptedException {
        sh.await(
                "fetch uploads/photo; fetch cache/thumbnail; fetch certs/key",
                "photo\nthumbnail\nkey");
        sh.await("fetch cgi-bin/order 60 | tee count", "\\d+");
        assertThat(sh.ok("cat count")).isEqualTo(Integer.toString(++orders));
    }
}
