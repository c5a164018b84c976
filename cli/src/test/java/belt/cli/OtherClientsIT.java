package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.client.ServiceSummary;
import belt.daemon.testkit.TestNode;
import belt.model.ContainerSpec;
import belt.model.HostAccess;
import belt.model.ServiceSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The `docker` command and docker-py update what belt has deployed, through a follower.
class OtherClientsIT {
    private static final String COMPOSE =
            """
            version: "3.9"
            services:
              db:
                image: hello
                volumes: ["data:/data"]
                deploy: {replicas: 0}
              web:
                image: hello
                x-belt:
                  routes: [{host: shop.test, https: false}]
                  autoscale: {min: 1, max: 4, cpus: 0.5}
              report:
                image: hello
                x-belt: {schedule: "0 3 29 2 *"}
            volumes:
              data:
                x-belt:
                  claim: true
                  backup: {repository: /mnt/backups, password: word, schedule: "0 3 29 2 *"}
            secrets:
              word: {file: word.txt}
            """;
    private static final String DEPLOY =
            "docker stack deploy --prune --resolve-image never -c compose.yaml shop";

    @SuppressWarnings("NullAway.Init") // started by each test
    @AutoClose
    private HostedCluster cluster;

    @Test
    void onlyDeliberateRemovalsEraseSettings() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/docker"))
                        && Files.exists(Path.of("/usr/lib/python3/dist-packages/docker")),
                "needs apt-get install docker.io python3-docker");
        cluster = HostedCluster.start();
        Files.writeString(cluster.folder().resolve("compose.yaml"), COMPOSE);
        Files.writeString(cluster.folder().resolve("word.txt"), "secret");
        cluster.belt("stack deploy -d --resolve-image never -c compose.yaml shop");
        cluster.belt("service scale -d shop_web=3");

        theSameFileChangesNothing();
        dockerPyKeepsLabels();
        labelsCanBeRemoved();
        containerSettingsSurviveAnUpdate();
        beltRemovesAndUndoes();

        Files.writeString(
                cluster.folder().resolve("compose.yaml"),
                "{version: '3.9', services: {renamed: {image: hello}}}");
        run(DEPLOY);
        assertThat(specs()).containsOnlyKeys("shop_renamed", "shop_data-backup");
        run("docker stack rm shop");
        assertThat(specs()).isEmpty();
    }

    private void theSameFileChangesNothing() throws Exception {
        Map<String, String> before = specs();
        assertThat(before).containsKey("shop_data-backup");
        assertThat(run(DEPLOY)).contains("kept belt's labels belt.claims");
        assertThat(specs()).isEqualTo(before);
        assertThat(cluster.api().services().require("shop_report").awaitsFirstRun()).isTrue();
        assertThat(run("docker stack services shop")).contains("shop_data-backup");
    }

    private void dockerPyKeepsLabels() throws Exception {
        cluster.belt("node update --label-add belt.builder=true --label-add old=1 node4");
        cluster.api().cluster().setLabel("belt.note", "kept");
        run(
                """
                /usr/bin/python3 - <<'END'
                import docker
                client = docker.from_env()
                client.swarm.update(name="default", labels={"team": "a"})
                client.nodes.get("node4").update({"Role": "worker", "Availability": "active", "Labels": {"team": "a"}})
                client.services.get("shop_web").update(labels={"com.docker.stack.namespace": "shop"})
                client.services.get("shop_web").scale(2)
                client.services.get("shop_db").update(labels={"com.docker.stack.namespace": "shop", "belt.claims": "more"})
                END
                """);
        assertThat(cluster.api().cluster().inspect().labels()).containsKeys("team", "belt.note");
        assertThat(cluster.labels("node4")).containsOnlyKeys("team", "belt.builder");
        assertThat(labels("shop_web")).containsKeys("belt.route.1.host", "belt.autoscale.max");
        assertThat(cluster.api().services().require("shop_web").spec().replicas()).isEqualTo(2);
        assertThat(labels("shop_db")).containsEntry("belt.claims", "shop_data,more");
    }

    private void containerSettingsSurviveAnUpdate() throws Exception {
        cluster.belt(
                "service create -d --name vpn --replicas 0 --privileged --device /dev/net/tun hello");

        run("docker service update -d --user app vpn");

        ContainerSpec container = cluster.api().services().require("vpn").spec().container();
        assertThat(container.user()).isEqualTo("app");
        assertThat(HostAccess.restricted(container))
                .containsExactly("privileged", "device /dev/net/tun");
        run("docker service rm vpn");
    }

    private void labelsCanBeRemoved() throws Exception {
        run("docker node update --label-rm belt.builder node4");
        assertThat(cluster.labels("node4")).containsOnlyKeys("team");
        for (String option : List.of("", "--with-registry-auth")) {
            run("docker service update -d " + option + " --label-rm belt.claims shop_db");
            assertThat(labels("shop_db")).doesNotContainKey("belt.claims");
            run("docker service rollback -d shop_db");
            assertThat(labels("shop_db")).containsKey("belt.claims");
        }
        Files.writeString(
                cluster.folder().resolve("compose.yaml"), COMPOSE.replaceAll(" *routes:.*\n", ""));
        cluster.belt("stack deploy -d --resolve-image never -c compose.yaml shop");
        assertThat(labels("shop_web")).doesNotContainKey("belt.route.1.host");
    }

    private void beltRemovesAndUndoes() {
        cluster.belt("service create -d --name plain --replicas 0 hello");
        ServiceSpec plain = cluster.api().services().require("plain").spec();
        for (String removal :
                List.of(
                        "undo",
                        "service update -d --label-rm belt.claims --device-rm /dev/fuse plain")) {
            cluster.belt(
                    "service update -d --label-add belt.claims=a --device-add /dev/fuse plain");
            assertThat(labels("plain")).containsOnlyKeys("belt.claims");
            cluster.belt(removal);
            assertThat(cluster.api().services().require("plain").spec())
                    .as(removal)
                    .isEqualTo(plain);
        }
        cluster.belt("service rm plain");
    }

    private Map<String, String> labels(String service) {
        return cluster.api().services().require(service).labels();
    }

    private Map<String, String> specs() {
        return cluster.api().services().list().stream()
                .filter(each -> each.name().startsWith("shop_"))
                .collect(Collectors.toMap(ServiceSummary::name, each -> each.spec().toString()));
    }

    private String run(String script) throws Exception {
        TestNode follower = cluster.hosts().nodes().node(cluster.follower());
        var builder =
                new ProcessBuilder("sh", "-c", script)
                        .directory(cluster.folder().toFile())
                        .redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().put("HOME", cluster.folder().toString());
        builder.environment().put("DOCKER_HOST", "unix://" + follower.socket());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
