package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.ContainerImage;
import belt.cluster.cloud.NetworkBed;
import belt.cluster.cloud.Registry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Services survive a registry that refuses them. node1 and node3 have the host's engine, and node2 has the containerd image store.
@Tag("full")
class RegistryOutageIT {
    private static final String IMAGE = Registry.PRIVATE + "/team/app:";
    private static final String DEPLOY = " -d --with-registry-auth --update-monitor 1s ";
    private static final List<String> NODES = List.of("node1", "node2", "node3");

    private final Terminal sh = new Terminal();

    @Test
    void nodesShareImagesAndAFailedPullStopsNothing(@TempDir Path folder) throws Exception {
        Needs.assumeMet();
        Needs.assumeProgram("slirp4netns");
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        String current = Images.currentEngine();
        NetworkBed network = NetworkBed.start(folder);
        var environment = new HashMap<>(network.environment());
        environment.put("DOCKER_CONFIG", folder.toString());
        sh.open(new Operator(Operator.CLONE, folder).with(environment));
        try {
            sh.ok(
                    "belt cluster new --driver local pulls; belt use pulls; belt create 1gb node1 node3");
            sh.ok(
                    "belt create --image "
                            + current
                            + " 1gb node2; belt init node1; belt join node2 node3");
            Registry registry = network.privateRegistry();
            logIn(registry);
            rollOut(registry);
            refuseUpdate(registry);
            failOver(registry);
        } catch (AssertionError e) {
            NODES.forEach(node ->
                    System.out.println(
                            sh.run("belt logs --unit beltd " + node + " | grep -i image")));
            throw e;
        } finally {
            sh.run("belt rm -y --accept-risk data-loss,lose-quorum @all");
            network.close();
        }
    }

    private void deploy(int exitCode, String image) {
        sh.ok(
                """
                cat >compose.yaml <<END
                services:
                  all:
                    image: %s
                    ports: [{published: 81, target: 80, mode: host}]
                    deploy: {mode: global, update_config: {parallelism: 0, monitor: 1s}}
                END
                """
                        .formatted(image));
        // Skips the image check of the CLI, so that the nodes meet the registry's refusal.
        Operator.Result result =
                sh.run("belt stack deploy -y --resolve-image never --with-registry-auth app");
        assertThat(result.code()).as("%s", result).isEqualTo(exitCode);
    }

    private void rollOut(Registry registry) throws Exception {
        deploy(0, push(registry, "one"));
        awaitEverywhere("one");
        assertThat(registry.pulls()).isEqualTo(1);
    }

    private void refuseUpdate(Registry registry) throws Exception {
        String image = push(registry, "two");
        String tasks = sh.ok("belt service ps -q app_all");
        registry.expireLogin();
        deploy(1, image);
        assertThat(sh.run("belt why app_all").out()).contains("failure to get the image");
        assertThat(sh.ok("belt service ps -q app_all")).isEqualTo(tasks);
        awaitEverywhere("one");

        logIn(registry);
        deploy(0, image);
        awaitEverywhere("two");
    }

    /// Each image store is the source once, and node2's image is needed after node2 is gone.
    private void failOver(Registry registry) throws Exception {
        sh.ok(
                "belt node update --label-add runs=a node2; belt node update --label-add runs=b node3");
        sh.ok(
                "belt service create --name a --constraint node.labels.runs==a -p published=82,target=80,mode=host"
                        + DEPLOY
                        + push(registry, "a").replaceFirst("@.*", ""));
        sh.ok(
                "belt service create --name b --constraint node.labels.runs==b -p published=83,target=80,mode=host"
                        + DEPLOY
                        + push(registry, "b"));
        awaitPage("node2", 82, "a");
        awaitPage("node3", 83, "b");
        sh.await("belt ssh node1 -- ls /var/lib/belt/images/index | wc -l", "4");
        registry.expireLogin();

        sh.ok(
                "belt service update -d --constraint-rm node.labels.runs==b --constraint-add node.hostname==node2 b");
        awaitPage("node2", 83, "b");
        sh.ok("belt node update --label-add runs=a node3; belt machine kill -y node2");
        awaitPage("node3", 82, "a");
    }

    private static String push(Registry registry, String text) throws Exception {
        return IMAGE + text + "@" + registry.push("team/app:" + text, ContainerImage.busybox(text));
    }

    private void logIn(Registry registry) {
        String auth =
                Base64.getEncoder()
                        .encodeToString(
                                (Registry.USER + ":" + registry.password())
                                        .getBytes(StandardCharsets.UTF_8));
        sh.ok(
                "echo '{\"auths\":{\"%s\":{\"auth\":\"%s\"}}}' >\"$DOCKER_CONFIG/config.json\""
                        .formatted(Registry.PRIVATE, auth));
    }

    private void awaitEverywhere(String text) throws InterruptedException {
        for (String node : NODES) {
            awaitPage(node, 81, text);
        }
    }

    private void awaitPage(String node, int port, String text) throws InterruptedException {
        sh.await("curl -s -m 5 --noproxy '*' " + sh.ok("belt ip " + node) + ":" + port, text);
    }
}
