package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/// What users of Docker Swarm expect of nodes, services and networks, with the unmodified `docker` command. Forms the
/// cluster: three managers and a worker.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ServiceChecks {
    private final Terminal sh;
    private @Nullable Running events;

    ServiceChecks(Terminal sh) {
        this.sh = sh;
    }

    @Test
    @Order(1)
    void nodesJoinWithTheRightTokenOnly() throws Exception {
        assertThat(sh.ok("docker swarm init --advertise-addr $node1"))
                .containsPattern("--token SWMTKN-1-\\S{76} " + sh.ok("echo $node1") + ":2377");
        assertThat(sh.fails(1, "docker node demote node1")).contains("demote the last manager");
        String old = sh.ok("docker swarm join-token -q worker");
        sh.ok("docker swarm join-token --rotate worker");
        for (String wrong : List.of(old, old.substring(0, 80) + "00000")) {
            assertThat(sh.fails(1, "on node4 swarm join $node1:2377 --token " + wrong))
                    .contains("A valid join token is necessary to join this cluster");
        }
        sh.ok(
                """
                on node4 swarm join --token $(docker swarm join-token -q worker) $node1:2377
                for n in node2 node3; do on $n swarm join --token $(docker swarm join-token -q manager) $node1:2377; done
                """);
        sh.awaitNodes();
        assertThat(sh.fails(1, "on node4 node ls"))
                .contains("This node is not a swarm manager. Worker nodes can't be used");
        assertThat(sh.fails(1, "docker node rm --force node2")).contains("must be demoted");
        assertThat(sh.fails(1, "docker node rm node4")).contains("is not down");
        assertThat(sh.ok("docker info --format '{{json .Swarm}}'"))
                .contains(
                        "\"LocalNodeState\":\"active\"",
                        "\"ControlAvailable\":true",
                        "\"Nodes\":4",
                        "\"Managers\":3",
                        "\"RemoteManagers\":[{",
                        "\"Cluster\":{");
        assertThat(sh.ok("on node4 info --format '{{.Swarm.ControlAvailable}}'"))
                .isEqualTo("false");
    }

    @Test
    @Order(2)
    void aServiceConvergesAndAnswersOnEveryNode() throws Exception {
        events = sh.begin("exec docker events --filter scope=swarm >events");
        sh.ok(
                """
                # later tests look at what has become of these
                create() { docker service create -d --no-resolve-image "$@"; }
                create --name sick --health-cmd 'exit 1' --health-interval 1s --health-retries 1 --restart-max-attempts 1 hello
                create --name twice --restart-condition on-failure --restart-max-attempts 2 --restart-delay 1s --entrypoint busybox hello false
                for n in node{1..4}; do on $n tag hello hello:2; done
                """);
        assertThat(
                        sh.ok(
                                "docker service create --name web --replicas 3 -p 8080:80"
                                        + " --update-monitor 1s --rollback-monitor 1s --restart-delay 1s hello"))
                .contains("3 out of 3 tasks", "verify:", "converged");
        for (String node : Terminal.NODES) {
            sh.await("curl -s -m 5 $" + node + ":8080", "hello from task web.*");
        }
        assertThat(
                        sh.ok(
                                "on node4 run --rm --net host --entrypoint busybox hello wget -qO- 127.0.0.1:8080"))
                .startsWith("hello from task web.");
        assertThat(sh.fails(1, "docker service create --name web hello"))
                .contains("name conflicts with an existing object");
        assertThat(sh.ok("DOCKER_API_VERSION=1.24 docker service ls -f name=web"))
                .contains(" 3/3 ");
    }

    @Test
    @Order(3)
    void updatesGoOneByOneAndAreRolledBack() throws Exception {
        sh.ok(
                "docker service update -d --image hello:2 --update-parallelism 1 --update-delay 2s web");
        sh.await(inspect("UpdateStatus.State"), "completed");
        List<Instant> made =
                sh.ok(
                                "docker inspect -f '{{.CreatedAt}}' $(docker service ps -q -f desired-state=running web)"
                                        + " | sed 's/ UTC//' | date -uf - +%FT%T.%NZ")
                        .lines()
                        .map(Instant::parse)
                        .sorted()
                        .toList();
        assertThat(made.get(1)).isAfter(made.get(0).plusSeconds(2));
        assertThat(made.get(2)).isAfter(made.get(1).plusSeconds(2));
        assertThat(sh.ok("docker service ps web")).containsPattern(" \\\\_ web.1 .* Shutdown");

        assertThat(
                        sh.run(
                                        "docker service update --image hello --entrypoint /missing --update-failure-action rollback web")
                                .out())
                .contains("rollback");
        sh.await(inspect("UpdateStatus.State"), "rollback_completed");
        assertThat(sh.ok(inspect("Spec.TaskTemplate.ContainerSpec.Image"))).isEqualTo("hello:2");

        sh.ok("docker service update -d --update-delay 0s --label-add round=1 web");
        sh.ok("docker service rollback -d web");
        assertThat(sh.ok(inspect("Spec.Labels"))).isEqualTo("map[]");
        sh.ok("docker service rollback -d web");
        assertThat(sh.ok(inspect("Spec.Labels"))).isEqualTo("map[round:1]");
    }

    @Test
    @Order(4)
    void scalingKeepsTheTasksSpread() throws Exception {
        sh.ok("docker service scale -d web=10");
        sh.awaitReplicas("web", 10);
        sh.ok("docker service scale -d web=2");
        sh.awaitReplicas("web", 2);
        assertThat(
                        sh.ok("docker service ps -f desired-state=running --format '{{.Node}}' web")
                                .lines())
                .hasSize(2)
                .doesNotHaveDuplicates();
        sh.await("docker service ps -q -f desired-state=remove web | wc -l", "0");
    }

    @Test
    @Order(5)
    void failedTasksAreRestartedAsTheirPolicySays() throws Exception {
        sh.await("docker service ps --no-trunc sick | grep -c 'Failed.*unhealthy container'", "2");
        sh.await("docker service ps --format '{{.DesiredState}}' twice | uniq -c", "3 Shutdown");
        sh.ok(
                "docker service create -d --name often --restart-delay 1ms --entrypoint busybox hello false");
        sh.await("docker service ps -q often >>seen; sort -u seen | wc -l", "\\d\\d+");
        sh.await("docker service ps -q often | wc -l", "5");
        assertThat(sh.ok("belt why twice.1"))
                .contains("twice.1: failed on node", "3 tasks failed", "non-zero exit (1)");
        sh.ok("docker service rm sick twice often");
    }

    @Test
    @Order(6)
    void aJobCompletes() throws Exception {
        assertThat(
                        sh.ok(
                                "docker service create --name job --mode replicated-job --replicas 5 --max-concurrent 2"
                                        + " --entrypoint busybox hello true"))
                .contains("job complete");
        assertThat(sh.ok("docker inspect -f '{{.Slot}}' $(docker service ps -q job)").lines())
                .containsExactlyInAnyOrder("0", "1", "2", "3", "4");
        sh.ok("docker service rm job");
    }

    @Test
    @Order(7)
    void aTaskWaitsForItsConstraint() throws Exception {
        sh.ok("docker service create -d --name picky --constraint node.labels.x==1 hello");
        sh.await(
                "docker service ps --no-trunc picky",
                ".*no suitable node \\(scheduling constraints not satisfied on 4 nodes\\).*");
        assertThat(sh.ok("belt why picky"))
                .contains(
                        "picky: 0 of 1 task runs",
                        "4 of 4 nodes: constraint node.labels.x==1 is not met",
                        "node1 fits if you drop node.labels.x==1");
        assertThat(sh.ok("belt why node4")).contains("picky lacks a task that cannot run here");
        sh.ok("docker node update --label-add x=1 node4");
        sh.awaitReplicas("picky", 1);
    }

    @Test
    @Order(8)
    void aDrainedNodeLosesItsTasksAndGetsNoneBack() throws Exception {
        sh.ok("docker service create -d --name glob --mode global hello");
        assertThat(sh.fails(1, "docker service scale glob=3")).contains("scale can only be used");
        sh.awaitReplicas("glob", 4);
        sh.ok("docker node update --label-add x=1 node3; belt node drain node4");
        assertThat(sh.ok("on node4 ps -q; belt why picky.1"))
                .isEqualTo("picky.1: running on node3");
        sh.ok("docker node update --availability active node4");
        sh.await("on node4 ps --format '{{.Names}}'", "glob\\S+");
        sh.ok("docker service rm glob picky");
    }

    @Test
    @Order(9)
    void aStackHasNamesOnItsNetworkAndKeepsWhatItUses() throws Exception {
        sh.ok(
                """
                cat >compose.yaml <<'END'
                version: "3.8"
                services:
                  api: {image: hello, networks: {n: {aliases: [backend]}}, secrets: [key]}
                  talk: {image: hello, networks: [n], entrypoint: [sh, -c, "echo ready; exec hello"]}
                networks: {n: {attachable: true}}
                secrets: {key: {external: true}}
                END
                echo secret | docker secret create key -
                docker stack deploy -c compose.yaml app
                """);
        sh.awaitReplicas("app_api", 1);
        sh.awaitReplicas("app_talk", 1);
        String tasks = sh.ok("docker stack ps -q app");
        assertThat(sh.ok("docker stack deploy -c compose.yaml app"))
                .contains("Updating service app_api");
        sh.await(
                """
                on node4 run --rm --network app_n --entrypoint sh hello -ec 'busybox ping -c 1 api >&2
                    for name in api tasks.api backend; do busybox wget -qO- $name; done' | grep -c 'task app_api.1'
                """,
                "3");
        assertThat(sh.ok("docker service logs app_talk"))
                .matches("app_talk\\.1\\.\\w+@node\\d    \\| ready");
        assertThat(sh.fails(1, "docker network rm app_n")).contains("is in use by");
        assertThat(sh.fails(1, "docker secret rm key")).contains("is in use by");
        assertThat(sh.ok("docker stack ps -q app")).isEqualTo(tasks);
        sh.ok("docker stack rm app; docker secret rm key");
        sh.await(
                "docker network ls -f driver=overlay --format '{{.Name}}'; docker service ls --format '{{.Name}}'",
                "ingress\nweb");
    }

    @Test
    @Order(10)
    void dockersPythonLibraryChangesAServiceAndIsRefusedWithAnOldVersion() throws Exception {
        assertThat(
                        sh.ok(
                                """
                                unset REQUESTS_CA_BUNDLE CURL_CA_BUNDLE
                                /usr/bin/python3 - <<'END'
                                import docker
                                client = docker.from_env()
                                first = client.services.create("hello", name="py", constraints=["node.labels.none==1"])
                                def change(how):
                                    while True: # the updater writes to the service too
                                        try:
                                            return how(client.services.get("py"))
                                        except docker.errors.APIError as e:
                                            if "out of sequence" not in e.explanation:
                                                print(e.status_code, e.explanation)
                                                return
                                change(lambda s: s.update(image="hello:2"))
                                change(lambda s: s.scale(3))
                                change(lambda s: s.force_update())
                                change(lambda s: s.update(mode=docker.types.ServiceMode("global")))
                                list(first.logs(stdout=True))
                                try:
                                    first.scale(2)
                                except docker.errors.APIError as e:
                                    print(e.status_code, e.explanation)
                                first.remove()
                                END
                                """))
                .matches("501 .*mode change is not allowed\n500 .*update out of sequence");
    }

    @Test
    @Order(11)
    void eventsTellOldAndNewValues() throws Exception {
        Objects.requireNonNull(events).kill();
        assertThat(sh.ok("cat events"))
                .contains(
                        "replicas.new=10, replicas.old=3",
                        "availability.new=drain, availability.old=active",
                        "updatestate.new=completed, updatestate.old=updating",
                        "network create");
    }

    private static String inspect(String member) {
        return "docker service inspect -f '{{." + member + "}}' web";
    }
}
