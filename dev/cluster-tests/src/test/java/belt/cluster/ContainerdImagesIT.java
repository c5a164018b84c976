package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Builds, loads and the collector on engines with the containerd image store. Each node has a registry on its loopback interface.
@Tag("full")
class ContainerdImagesIT {
    private static final String REGISTRY =
            """
            set -e
            mkdir -p /srv; chmod +x /root/docker-registry
            echo '{version: 0.1, storage: {filesystem: {rootdirectory: /srv/registry}}, http: {addr: "127.0.0.1:5000"}}' >/srv/registry.yml
            setsid /root/docker-registry serve /srv/registry.yml </dev/null >/srv/registry.log 2>&1 &
            docker import /root/base.tar 127.0.0.1:5000/base:1
            tar -c /etc/passwd | docker import - 127.0.0.1:5000/public:1
            until docker push 127.0.0.1:5000/base:1; do kill -0 $!; done
            docker push 127.0.0.1:5000/public:1
            docker rmi 127.0.0.1:5000/base:1
            """;

    private final Terminal sh = new Terminal();

    @Test
    void aNodeBuildsOnLayersThatItRunsAndKeepsImagesThatExistNowhereElse(@TempDir Path folder)
            throws Exception {
        Needs.assumeMet();
        Assumptions.assumeTrue(
                Files.exists(Path.of("/usr/bin/docker-registry")),
                "needs apt-get install docker-registry");
        sh.open(new Operator(Operator.CLONE, folder));
        sh.ok(
                """
                mkdir -p app base/bin; cp /bin/busybox base/bin/; tar -cf base.tar -C base .
                printf 'FROM 127.0.0.1:5000/base:1\\nCOPY page /\\n' >app/Dockerfile
                cat >compose.yaml <<'END'
                services:
                  web:
                    build: app
                    command: /bin/busybox sleep 9999
                    stop_signal: SIGKILL
                    deploy: {mode: global, update_config: {parallelism: 0, monitor: 1s}}
                END
                belt cluster new --driver local images; belt use images
                """);
        try {
            sh.ok(
                    "belt create --image "
                            + Images.currentEngine()
                            + " 1gb 'node[1:2]'; belt init node1; belt join node2");
            for (String node : List.of("node1", "node2")) {
                sh.ok(
                        "belt scp /usr/bin/docker-registry %1$s:/root/docker-registry; belt scp base.tar %1$s:/root/base.tar"
                                .formatted(node));
                sh.ssh(node, REGISTRY);
            }
            deploy("one");
            deploy("two");
            sh.ok("belt node update --label-add belt.builder=true node2");
            deploy("three");
            assertThat(sh.ok("belt logs --unit beltd node2"))
                    .contains("1 of 2 layers were missing")
                    .doesNotContain(
                            "is read through the engine's API", "verified and with all layers");
            // Saved releases would protect the first two images.
            sh.ok("belt stack rm -y shop");
            deploy("three");
            collect();
        } finally {
            sh.run("belt rm -y --accept-risk data-loss,lose-quorum @all");
        }
    }

    private void deploy(String page) {
        sh.ok("echo " + page + " >app/page; belt stack deploy shop");
        for (String node : List.of("node1", "node2")) {
            assertThat(
                            sh.ssh(
                                    node,
                                    "docker exec $(docker ps -q -f name=shop_web) /bin/busybox cat /page"))
                    .isEqualTo(page);
        }
    }

    private void collect() throws InterruptedException {
        sh.ok("belt image pull 127.0.0.1:5000/base:1; belt image rm -y base:1");
        assertThat(sh.ok("belt image ls")).doesNotContain("base:1");
        // The newest image is considered last, so its removal shows that the others were spared.
        sh.ssh(
                "node2",
                """
                set -e
                tar -c /etc/hostname | docker import - only-here:1
                tar -c /etc/group | docker import - 127.0.0.1:5000/unpushed:1
                docker container prune -f
                second=$(date +%s); until [ $(date +%s) != $second ]; do docker version >/dev/null; done
                tar -c /etc/hosts | docker import - 127.0.0.1:5000/public:2; docker push 127.0.0.1:5000/public:2
                store=/var/lib/belt/images
                cp -a $store /srv/images; mount -t tmpfs -o size=100m tmpfs $store; cp -a /srv/images/. $store
                fallocate -l 90m $store/filler
                """);
        sh.await("belt --host node2 docker image ls -q 127.0.0.1:5000/public | wc -l", "0");
        assertThat(sh.ssh("node2", "docker image ls")).contains("only-here", "unpushed");
        assertThat(sh.ssh("node2", "docker image ls -q belt.internal/shop_web").lines())
                .as("the current image")
                .hasSize(1);
    }
}
