package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Builds with BuildKit on both image stores. The manager node1 has no BuildKit, node2 uses the containerd store, and node3 uses overlay2.
@Tag("full")
class BuildKitIT {
    private static final List<String> NODES = List.of("node1", "node2", "node3");
    private static final String SCRIPTS =
            "$CLONE/dev/cluster-tests/src/test/resources/belt/cluster/";
    private static final String DEPLOY =
            "DOCKER_CONFIG=$PWD/login belt stack deploy --with-registry-auth shop 2>&1";
    private static final String TASKS = "belt docker service ps -q shop_web | sort";

    private final Terminal sh = new Terminal();

    @Test
    void aProjectThatNeedsBuildKitIsBuiltByANodeThatHasIt(@TempDir Path folder) throws Exception {
        Needs.assumeMet();
        Needs.assumeProgram("docker-registry");
        sh.open(new Operator(Operator.CLONE, folder));
        sh.ok(
                "sh "
                        + SCRIPTS
                        + "buildkit-project.sh; belt cluster new --driver local builds; belt use builds");
        try {
            createMachines();
            Assertions.assertAll(
                    this::thePlanListsAllReasons,
                    this::everyFeatureWorks,
                    this::onlyChangedFilesAreUploaded,
                    this::aNodeWithTheOtherStoreBuilds,
                    this::secretsStayOnNoDisk,
                    this::failuresNameTheFileAndChangeNothing,
                    this::aFullDiskEmptiesTheCaches);
        } finally {
            sh.run("belt rm -y --accept-risk data-loss,lose-quorum @all");
        }
    }

    private void createMachines() throws InterruptedException {
        sh.ok(
                "belt create 1gb node1; belt init node1; belt create --image "
                        + Images.currentEngine()
                        + " 1gb node2 node3");
        sh.ssh("node1", "rm -f /usr/lib*/docker/cli-plugins/docker-buildx");
        sh.ssh(
                "node3",
                "sed -i /snapshotter/s/true/false/ /etc/docker/daemon.json; /etc/belt/supervise restart dockerd");
        sh.await("belt --host node3 docker info -f '{{.Driver}}'", "overlay2");
        for (String node : NODES) {
            sh.ok(
                    "for file in /usr/bin/docker-registry base.tar %sbuildkit-registry.sh; do belt scp $file %s:/root/${file##*/}; done"
                            .formatted(SCRIPTS, node));
            sh.ssh(node, "sh /root/buildkit-registry.sh");
        }
    }

    private String read(String node, String files) {
        return sh.ssh(
                node, "docker exec $(docker ps -q -f name=shop_web) cat " + files + " | xargs");
    }

    private void thePlanListsAllReasons() {
        assertThat(
                        sh.fails(
                                2,
                                "echo '{cluster: new, provider: local, machines: [{name: a, size: 1gb, role: manager, image: debian-12}], compose: compose.yaml}' >new.yaml; belt up --plan new.yaml"))
                .contains("RUN --mount", "the image debian-12 has Docker Engine 20.10");
        assertThat(sh.fails(2, "belt stack deploy --plan shop"))
                .contains(
                        "image.needs-buildkit",
                        "app/Dockerfile:2: the automatic argument BUILDPLATFORM",
                        "app/Dockerfile:5: RUN with a here-document",
                        "app/Dockerfile:12: RUN --mount",
                        "dockerfile_inline:2: COPY",
                        "additional_contexts",
                        "node1: ");
    }

    private void everyFeatureWorks() {
        sh.ok("belt join node2 node3");
        assertThat(sh.fails(1, "belt stack deploy shop")).contains("--with-registry-auth");
        String output = sh.ok(DEPLOY);
        assertThat(output)
                .contains(
                        "building shop_base on node1",
                        "built-in Dockerfile frontend",
                        "app/token is a build secret");
        assertThat(
                        output.lines()
                                .filter(line ->
                                        line.matches("building shop_(web|twin|worker) on node2")))
                .hasSize(1);
        for (String node : NODES) {
            assertThat(read(node, "/base /tool /logo /report"))
                    .matches("base tool logo a..64 640 755 31 Dockerfile data outside page");
        }
        assertThat(
                        sh.ok(
                                "belt docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}' shop_web shop_twin shop_worker | cut -d@ -f2 | uniq"))
                .matches("sha256:\\w+");
        assertThat(sh.ok(DEPLOY)).contains("nothing to do");
    }

    /// The file keeps its size and time, by which BuildKit alone would not notice the change.
    private void onlyChangedFilesAreUploaded() {
        assertThat(
                        sh.ok(
                                "touch -r app/page time; echo two >app/page; touch -r time app/page;"
                                        + DEPLOY))
                .contains("uploading 1 of 4 files")
                .containsOnlyOnce("building ");
        assertThat(read("node1", "/pages")).as("from the cache mount").isEqualTo("one two");
        assertThat(sh.ok("belt logs --unit beltd node2"))
                .doesNotContain("read through the engine's API");
    }

    private void aNodeWithTheOtherStoreBuilds() {
        assertThat(
                        sh.ok(
                                "belt node update --label-add belt.builder=true node3; echo three >app/page;"
                                        + DEPLOY))
                .containsPattern("building \\w+ on node3");
        NODES.forEach(node -> assertThat(read(node, "/pages")).isEqualTo("three"));
        assertThat(sh.ok("belt logs --unit beltd node3"))
                .doesNotContain("read through the engine's API");
    }

    private void secretsStayOnNoDisk() {
        assertThat(sh.ok("belt docker secret ls -q")).isEmpty();
        for (String node : NODES) {
            assertThat(
                            sh.ssh(
                                    node,
                                    "grep -rlsE -D skip 'file-secret-7[f]3a|env-secret-9[1]c' /var/lib/belt /var/lib/docker /var/log /tmp /dev/shm; ls /dev/shm"))
                    .isEmpty();
        }
    }

    private void failuresNameTheFileAndChangeNothing() {
        String tasks = sh.ok("cp app/Dockerfile good;" + TASKS);
        assertThat(failWith("RUN --mount=type=secret,id=token cat /run/secrets/token; exit 3"))
                .contains("app/Dockerfile:4: ", "exit code: 3", "****")
                .doesNotContain("file-secret");
        assertThat(failWith("COPY absent /"))
                .contains("app/Dockerfile:4: ", "\"/absent\": not found");
        assertThat(failWith("COPY outside /"))
                .contains(
                        "app/outside is a link to ../assets/logo, which is outside the build context");
        assertThat(sh.fails(2, "rm app/token;" + DEPLOY))
                .contains("cannot read the build secret token", "app/token");
        assertThat(sh.ok(TASKS)).isEqualTo(tasks);
    }

    private String failWith(String instruction) {
        return sh.fails(1, "sed '3a " + instruction + "' good >app/Dockerfile;" + DEPLOY);
    }

    private void aFullDiskEmptiesTheCaches() throws InterruptedException {
        String caches =
                "belt ssh node2 -- 'find /var/lib/belt/images/builds -type f | wc -l; docker system df -v | grep -c cachemount' | xargs";
        sh.await(caches, "[1-9]\\d* 1");
        sh.ssh(
                "node2",
                "cd /var/lib/belt; cp -a images /srv; mount -t tmpfs -o size=60m tmpfs images; cp -a /srv/images .; cat /dev/zero >images/filler; true");
        sh.await(caches, "0 0");
    }
}
