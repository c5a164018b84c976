package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What users of Docker Swarm expect of nodes, services and networks, with the unmodified `docker` command.
abstract class ServiceChecks {
    private final Terminal sh;
    private @Nullable Running events;

    ServiceChecks(Terminal sh) {
        this.sh = sh;
    }

    @BeforeEach
    void needCluster() throws InterruptedException {
        sh.needCluster(3);
        events = sh.begin("exec docker events --since $(date +%s) --filter scope=swarm >events");
    }

    @Test
    void aServiceConvergesAndAnswersOnEveryNode() throws Exception {
        sh.ok("docker service rm web");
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
        sh.ok("docker service scale -d web=2");
    }

    @Test
    void aPortThatIsTakenIsRefused() {
        String create = " service create --name second -p 8080:80 hello";
        assertThat(List.of(sh.fails(2, "belt" + create), sh.fails(1, "belt docker" + create)))
                .allSatisfy(error ->
                        assertThat(error)
                                .contains("port '8080' is already in use by service 'web'"));
        assertThat(sh.ok("docker service ls -q -f name=second")).isEmpty();
    }

    @Test
    void updatesGoOneByOneAndAreRolledBack() throws Exception {
        createThree("rolling");
        sh.ok(
                "docker service update -d --image hello:2 --update-parallelism 1 --update-delay 2s rolling");
        sh.await(inspect("UpdateStatus.State"), "completed");
        List<Instant> made =
                sh.ok(
                                "docker inspect -f '{{.CreatedAt}}' $(docker service ps -q -f desired-state=running rolling)"
                                        + " | sed 's/ UTC//' | date -uf - +%FT%T.%NZ")
                        .lines()
                        .map(Instant::parse)
                        .sorted()
                        .toList();
        assertThat(made.get(1)).isAfter(made.get(0).plusSeconds(2));
        assertThat(made.get(2)).isAfter(made.get(1).plusSeconds(2));
        assertThat(sh.ok("docker service ps rolling"))
                .containsPattern(" \\\\_ rolling.1 .* Shutdown");

        assertThat(
                        sh.run(
                                        "docker service update --image hello --entrypoint /missing --update-failure-action rollback rolling")
                                .out())
                .contains("rollback");
        sh.await(inspect("UpdateStatus.State"), "rollback_completed");
        assertThat(sh.ok(inspect("Spec.TaskTemplate.ContainerSpec.Image"))).isEqualTo("hello:2");

        sh.ok("docker service update -d --update-delay 0s --label-add round=1 rolling");
        sh.ok("docker service rollback -d rolling");
        assertThat(sh.ok(inspect("Spec.Labels"))).isEqualTo("map[]");
        sh.ok("docker service rollback -d rolling");
        assertThat(sh.ok(inspect("Spec.Labels"))).isEqualTo("map[round:1]");
        awaitEvent("updatestate.new=completed, updatestate.old=updating");
        sh.ok("docker service rm rolling");
    }

    @Test
    void logsOutliveTheirTasksAndNodesButNotTheirService() throws Exception {
        String create =
                "docker service create -d --no-resolve-image --name runs --mode replicated-job --constraint node.hostname==node4"
                        + " -e RUN=1 --entrypoint sh hello -c 'echo run $RUN'";
        String logs = "belt logs --raw runs | xargs";
        sh.ok(create);
        sh.await(logs, "run 1");
        String middle = sh.ok("date -u +%FT%T.%NZ");
        for (int run = 2; run <= 8; run++) {
            sh.await(
                    "docker service ps --format '{{.CurrentState}}' runs | grep -vc Complete", "0");
            sh.ok(
                    "docker service update -d --no-resolve-image --env-add RUN="
                            + run
                            + (run == 2
                                    ? " --constraint-rm node.hostname==node4 --constraint-add node.hostname==node3"
                                    : "")
                            + " runs");
            sh.await(logs, ".*run " + run);
        }
        sh.await("on node4 ps -aq -f name=runs | wc -l", "0");

        assertThat(sh.ok(logs)).isEqualTo("run 1 run 2 run 3 run 4 run 5 run 6 run 7 run 8");
        assertThat(sh.ok("belt logs --raw --tail 2 runs | xargs")).isEqualTo("run 7 run 8");
        assertThat(sh.ok("belt logs --tail 1 --until " + middle + " runs"))
                .matches("runs\\.\\S+@node4    \\| run 1");
        assertThat(sh.ok("docker service logs runs")).contains("run 8").doesNotContain("run 1");

        String files =
                "belt ssh node4 -- 'ls /var/lib/belt/agent/logs' | grep -c "
                        + sh.ok("docker service inspect -f '{{.ID}}' runs");
        assertThat(sh.ok(files)).isEqualTo("1");
        sh.ok("docker service rm runs");
        sh.await(files, "0");
        sh.ok(create);
        sh.await(logs, "run 1");
        sh.ok("docker service rm runs");
    }

    @Test
    void scalingKeepsTheTasksSpread() throws Exception {
        createThree("scaled");
        sh.ok("docker service scale -d scaled=10");
        sh.awaitReplicas("scaled", 10);
        sh.ok("docker service scale -d scaled=2");
        sh.awaitReplicas("scaled", 2);
        assertThat(
                        sh.ok(
                                        "docker service ps -f desired-state=running --format '{{.Node}}' scaled")
                                .lines())
                .hasSize(2)
                .doesNotHaveDuplicates();
        sh.await("docker service ps -q -f desired-state=remove scaled | wc -l", "0");
        awaitEvent("replicas.new=10, replicas.old=3");
        sh.ok("docker service rm scaled");
    }

    @Test
    void failedTasksAreRestartedAsTheirPolicySays() throws Exception {
        sh.ok(
                """
                create() { docker service create -d --no-resolve-image "$@"; }
                create --name sick --health-cmd 'exit 1' --health-interval 1s --health-retries 1 --restart-max-attempts 1 hello
                create --name twice --restart-condition on-failure --restart-max-attempts 2 --restart-delay 1s --entrypoint busybox hello false
                """);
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
    void aTaskWaitsForItsConstraint() throws Exception {
        sh.ok("docker service create -d --name picky --constraint node.labels.x==1 hello");
        sh.await(
                "docker service ps --no-trunc picky",
                ".*no suitable node \\(scheduling constraints not satisfied on 4 nodes\\).*");
        assertThat(sh.ok("belt why picky"))
                .contains(
                        "picky: 0 of 1 task running",
                        "4 of 4 nodes: constraint node.labels.x==1 is not met",
                        "node1 fits if you drop node.labels.x==1");
        assertThat(sh.ok("belt why node4"))
                .contains("picky has a pending task that cannot run here");
        sh.ok("docker node update --label-add x=1 node4");
        sh.awaitReplicas("picky", 1);
        sh.ok("docker service rm picky; docker node update --label-rm x node4");
    }

    @Test
    void aDrainedNodeLosesItsTasksAndGetsNoneBack() throws Exception {
        sh.ok("docker node update --label-add x=1 node4");
        sh.ok("docker service create -d --name picky --constraint node.labels.x==1 hello");
        sh.awaitReplicas("picky", 1);
        sh.ok("docker service create -d --name glob --mode global hello");
        assertThat(sh.fails(1, "docker service scale glob=3")).contains("scale can only be used");
        sh.awaitReplicas("glob", 4);
        sh.ok("docker node update --label-add x=1 node3; belt node drain node4");
        assertThat(sh.ok("on node4 ps -q; belt why picky.1"))
                .isEqualTo("picky.1: running on node3");
        sh.ok("docker node update --availability active node4");
        sh.await("on node4 ps --format '{{.Names}}'", "glob\\S+");
        sh.ok("docker service rm glob picky");
        sh.ok("for n in node3 node4; do docker node update --label-rm x $n; done");
        awaitEvent("availability.new=drain, availability.old=active");
    }

    @Test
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
        awaitEvent("network create");
    }

    @Test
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

    @AfterEach
    void endEvents() throws InterruptedException {
        if (events != null) {
            events.kill();
        }
    }

    private void awaitEvent(String text) throws InterruptedException {
        sh.await("cat events", ".*" + Pattern.quote(text) + ".*");
    }

    private void createThree(String service) {
        sh.ok(
                "docker service create --replicas 3 --update-monitor 1s --rollback-monitor 1s --restart-delay 1s --name "
                        + service
                        + " hello");
    }

    private static String inspect(String member) {
        return "docker service inspect -f '{{." + member + "}}' rolling";
    }
}
