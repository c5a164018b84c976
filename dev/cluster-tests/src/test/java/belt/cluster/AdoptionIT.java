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
        String image = createServer();
        String images = sh.ok(IMAGES);
        sh.ok("server 'docker tag shop-web 127.0.0.1:5000/postgres'");
        hasAllData();

        aFailureRestoresTheOldContainers();
        removingTheClusterRestoresTheOldContainers();
        aKillAndARebootLeaveOneDatabase();
        System.out.println(sh.ok("shop up -y 2>&1"));
        hasAllData();
        assertThat(sh.ok(IMAGES)).isEqualTo(images);
        assertThat(sh.ok("server 'docker-compose ps -aq'")).isEmpty();
        assertThat(sh.ok("shop compose up -d")).contains("nothing to do");

        composeStartsOnlyAfterDown();
        editsAndRedeploymentsUseTheDirectories();
        assertThat(sh.ok(IMAGES)).isEqualTo(images);
        aBackupIsRestoredInPlace();
        if (!image.isEmpty()) {
            aRebuiltImageIsKeptOnlyIfItHasTheSameContent();
        }
        theDataMovesAndTheOriginalStays(image);

        sh.ok("server 'systemctl stop beltd'; shop down -y --accept-risk data-loss belt.yaml");
        assertThat(sh.ok("server 'docker ps -aq'")).isEmpty();
    }

    @Test
    void keepsTheImagesOfAWorkerThatTheManagerCannotReach() throws Exception {
        String image = createServer();
        String images = sh.ok(IMAGES);
        sh.ok(
                """
                lab create --bare --define init=systemd %s 2gb first
                sed -i 's/role: manager/role: worker/' shop/belt.yaml
                list_machine first manager
                server 'iptables -t raw -A PREROUTING -p tcp --dport 7947 -j DROP'
                """
                        .formatted(image));

        assertThat(sh.ok("shop up -y 2>&1")).contains("to a manager through this computer");

        hasAllData();
        assertThat(sh.ok(IMAGES)).isEqualTo(images);
    }

    /// Returns the option that selects the machines' image.
    private String createServer() throws Exception {
        Needs.assumeMet();
        Needs.assumeProgram("restic");
        Needs.assumeProgram("python3");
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
        return image;
    }

    private void aRebuiltImageIsKeptOnlyIfItHasTheSameContent() {
        String onServer = "server 'cd notes; %s'";
        String compose = "shop compose -f ../notes/compose.yaml ";
        sh.ok(
                """
                mkdir notes
                cp /bin/busybox notes
                echo one >notes/version
                printf '%s\\n' 'FROM scratch' 'COPY busybox version /' >notes/Dockerfile
                echo 'services: {app: {build: ., command: /busybox sleep 3600, stop_signal: SIGKILL}}' >notes/compose.yaml
                tar -c notes | server 'tar -x'
                """);
        sh.ok(
                onServer.formatted(
                        "docker-compose up -d --build; echo two >version; docker-compose build"));
        assertThat(sh.fails(10, compose + "up -d -y")).contains("was removed or replaced");

        sh.ok(onServer.formatted("docker-compose up -d; docker-compose up -d --build"));
        sh.fails(
                1,
                onServer.formatted(
                        "docker image inspect $(docker inspect -f {{.Image}} notes-app-1)"));
        sh.ok(compose + "up -d -y");
        assertThat(sh.ok(compose + "exec -T app /busybox cat /version")).contains("two");
        sh.ok(compose + "down -y");
    }

    private void aFailureRestoresTheOldContainers() throws InterruptedException {
        String old = sh.ok(RUNNING);
        sh.ok(
                """
                python3 -c 'import os, sqlite3; db = sqlite3.connect("app.db"); db.executescript("pragma journal_mode=wal; create table committed(x)"); os._exit(0)'
                tee shop/app.db <app.db | server 'cat >app.db'
                server 'cat >uploads/log; ! grep -q committed app.db' <app.db-wal
                """);
        assertThat(
                        sh.fails(
                                1,
                                "WEB_COMMAND='sh -c \"cat /www/uploads/log >/app.db-wal; false\"' shop up -y --accept-risk config-change"))
                .contains("keeps /srv/shop/uploads", "stopping the containers", "are restored");
        sh.ok("server 'grep -q committed app.db'");
        assertThat(sh.ok(RUNNING)).isEqualTo(old);
        hasAllData();
    }

    private void removingTheClusterRestoresTheOldContainers() throws InterruptedException {
        String old = sh.ok(RUNNING);
        killDuringAdoption("1h");
        System.out.println(sh.ok("shop down -y --accept-risk data-loss belt.yaml 2>&1"));
        assertThat(sh.ok(RUNNING)).isEqualTo(old);
        hasAllData();
    }

    private void composeStartsOnlyAfterDown() throws InterruptedException {
        String running = sh.ok(RUNNING);
        assertThat(
                        sh.fails(
                                1,
                                "server 'docker container prune -f; DOCKER_HOST=unix:///run/belt/engine.sock docker-compose up -d'"))
                .contains("already in use");
        assertThat(sh.fails(1, "server 'docker-compose up -d'")).contains("adopted by belt");
        assertThat(sh.ok(RUNNING)).isEqualTo(running);

        sh.ok("shop compose down -y; server 'docker-compose up -d'");
        addsARow();
        sh.ok("server 'docker-compose down'");
    }

    /// The cluster continues, and verifies the new containers for the monitor time.
    private void killDuringAdoption(String monitor) throws InterruptedException {
        sh.ok(
                """
                : >killed.log
                env -C shop MONITOR=%s belt up -y &>killed.log &
                until grep -q 'verifying the new' killed.log; do kill -0 $! || { cat killed.log; exit 1; }; sleep 0.1; done
                kill -KILL $!
                """
                        .formatted(monitor));
        hasAllData();
    }

    private void aKillAndARebootLeaveOneDatabase() throws InterruptedException {
        killDuringAdoption("15s");
        assertThat(sh.run("server 'docker start shop-db'").code()).isNotZero();
        sh.ok("lab stop -y server; lab start server");
        sh.await("shop node ls >&2 && echo answers", "answers");
        assertThat(sh.ok("shop op attach deployment/shop 2>&1 && echo adopted || true"))
                .containsAnyOf("adopted", "are restored");
        hasAllData();
        assertThat(sh.ok("server 'docker ps -q -f volume=shop_data'").lines()).hasSize(1);
    }

    private void editsAndRedeploymentsUseTheDirectories() throws InterruptedException {
        sh.ok("echo two | tee shop/motd.txt >shop/uploads/logo");
        // The node reports with a delay that the subnet of Compose is free.
        sh.await("shop compose up -d >&2 && echo deployed", "deployed");
        hasAllData();
        assertThat(sh.ok("fetch motd.txt; server 'cat motd.txt uploads/logo'"))
                .isEqualTo("two\ntwo\ntwo");
    }

    private void aBackupIsRestoredInPlace() {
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
        sh.ok(
                "server 'echo damaged >uploads/photo'; shop volume restore -y --accept-risk data-loss shop_bind-data-uploads");
        assertThat(
                        sh.ok(
                                "server 'cat uploads/photo; echo later >uploads/new'; fetch uploads/new 20 --retry 9 --retry-all-errors"))
                .isEqualTo("photo\nlater");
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
        addsARow();
    }

    private void addsARow() throws InterruptedException {
        sh.await("fetch cgi-bin/order 60 | tee count", "\\d+");
        assertThat(sh.ok("cat count")).isEqualTo(Integer.toString(++orders));
    }
}
