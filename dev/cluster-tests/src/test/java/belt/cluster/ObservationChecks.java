package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// History, operations, measurements, support bundles and `belt manage`, with real managers and engines.
abstract class ObservationChecks {
    private final Terminal sh;

    ObservationChecks(Terminal sh) {
        this.sh = sh;
    }

    @BeforeEach
    void needCluster() throws InterruptedException {
        sh.needCluster(1);
    }

    @Test
    void changesAreUndoneOrRefusedWithTheReason() throws Exception {
        String state =
                """
                docker service inspect -f '{{json .Spec}}' idle
                docker node inspect -f '{{.Spec.Labels}}' node3
                docker network ls -f driver=overlay --format '{{.Name}}'
                """;
        sh.ok("docker network create -d overlay spare");
        sh.ok("belt service create -d --name idle --replicas 0 -e PASSWORD=planted-1 hello");
        String before = sh.ok(state);
        for (String change :
                List.of(
                        "belt service scale -d idle=1",
                        "belt service update -d --image hello:2 idle",
                        "docker service rm idle",
                        "docker node update --label-add a=b node3",
                        "docker network create -d overlay more",
                        "docker network rm spare")) {
            sh.ok(change);
            assertThat(sh.run(state).out().strip()).as(change).isNotEqualTo(before);
            sh.ok("belt undo -y");
            assertThat(sh.ok(state)).as(change).isEqualTo(before);
        }
        sh.ok("echo x | docker secret create gone -; docker secret rm gone");
        assertThat(sh.fails(10, "belt undo -y")).contains("content");
        sh.ok("docker service rm idle; docker network rm spare");
    }

    @Test
    void aSupportBundleHasNoSecrets() throws Exception {
        sh.ok("belt service create -d --name idle --replicas 0 -e PASSWORD=planted-1 hello");
        sh.ok("echo planted-2 | docker secret create planted -; belt support bundle help.zip");
        assertThat(sh.ok("busybox unzip -p help.zip"))
                .contains("PASSWORD", "became leader")
                .doesNotContain(
                        "planted-1",
                        "planted-2",
                        "PRIVATE KEY",
                        sh.ok("docker swarm join-token -q worker"));
        sh.ok("docker secret rm planted; docker service rm idle");
    }

    @Test
    void aRecordedPlaybookMakesTheSameStateOnce() throws Exception {
        String spec = "docker service inspect -f '{{json .Spec}}' noted";
        sh.ok(
                """
                belt service create -d --name noted --replicas 0 -e A=b hello
                belt record --since $(belt history -q | tail -n 1) noted.yaml
                """);
        String recorded = sh.ok(spec);
        String play = "belt -c demo play noted.yaml -o 'jsonpath=[0].changed'";
        sh.ok("docker service rm noted; belt cluster new --driver local other; belt use other");
        try {
            assertThat(sh.ok(play)).isEqualTo("1");
        } finally {
            sh.ok("belt use demo");
        }
        assertThat(sh.ok(spec)).isEqualTo(recorded);
        assertThat(sh.ok(play)).isEqualTo("0");
        sh.ok("docker service rm noted");
    }

    @Test
    void anUpThatWasKilledIsAnOperationThatOthersCanFinish() throws Exception {
        writeTheClustersFile();
        sh.ok("on node2 swarm leave; docker node rm --force node2");
        String hold = " OUTPUT -p tcp --dport 2377 -j DROP"; // so that it is killed in the middle
        sh.ssh("node2", "iptables -I" + hold);
        Running up = sh.begin("exec belt up -y belt.yaml");
        sh.await("belt op ls", ".*running.*belt up.*");
        up.kill();
        sh.ssh("node2", "iptables -D" + hold);
        assertThat(sh.ok("docker service ls --format '{{.Name}}'")).doesNotContain("late");
        sh.await("belt op ls", ".*interrupted.*belt up.*");
        sh.ok("belt op attach -y $(belt op ls | grep interrupted | cut -f 1)");
        assertThat(sh.ok("belt op ls")).doesNotContain("interrupted", "running");
        assertThat(sh.ok("belt up -y belt.yaml")).startsWith("nothing to do");
        sh.ok("docker service rm late; rm belt.yaml");
    }

    private void writeTheClustersFile() throws IOException {
        sh.operator()
                .file(
                        "belt.yaml",
                        """
                        cluster: demo
                        provider: local
                        machines:
                          - {name: node1, role: manager, size: 1gb}
                          - {name: "node[2:4]", size: 1gb}
                        services:
                          late: {image: hello}
                        """);
    }

    @Test
    void upJoinsANodeThatLeftAndPastEventsTellOfIt() throws Exception {
        writeTheClustersFile();
        sh.ok("on node3 swarm leave; belt up -y belt.yaml");
        sh.awaitNodes();
        assertThat(sh.ok("belt events --since 1h --until 0s --filter node=node3"))
                .containsSubsequence("state ready → down", "→ ready");
        assertThat(sh.ok("docker events --since 1h --until 0s --filter service=late"))
                .contains("service create");
        sh.ok("docker service rm late; rm belt.yaml");
    }

    @Test
    void aMeasurementIsSavedAndARegressionEndsWithThree() throws Exception {
        assertThat(sh.ok("belt bench run --save before.json")).contains("MEDIAN");
        sh.ok("belt bench compare before.json before.json");
        sh.ok("sed -E 's/(\"median\\w*\": *)/\\1999/' before.json >after.json");
        assertThat(sh.fails(3, "belt bench compare before.json after.json")).contains("worse");
    }

    @Test
    void allEnginesLookLikeOne() throws Exception {
        Running manage = sh.begin("exec belt manage -H unix://$PWD/all.sock");
        try {
            String docker = "DOCKER_TLS_VERIFY= docker -H unix://$PWD/all.sock ";
            sh.await(docker + "info", ".*Nodes: 4.*");
            sh.ok(docker + "run -d --name one -e constraint:node==node3 hello");
            sh.ok(
                    docker
                            + "run --name two -e affinity:container==one --entrypoint busybox hello echo near");
            assertThat(sh.ok(docker + "ps -a")).contains("node3/one", "node3/two");
            assertThat(sh.ok(docker + "logs two")).isEqualTo("near");
            assertThat(sh.ok("echo in | " + docker + "exec -i node3/one busybox cat"))
                    .isEqualTo("in");
            sh.ok(docker + "rm -f one two");
        } finally {
            manage.kill();
        }
    }

    @Test
    void shellsCompleteTheNamesOfServices() {

        assertThat(
                        sh.ok(
"""
set +e
. <(belt completion bash)
COMP_WORDS=(belt service ps w) COMP_CWORD=3 COMP_LINE='belt service ps w' COMP_POINT=17
_belt
echo "${COMPREPLY[@]}"
fish -c 'belt completion fish | source; complete -C "belt service ps we"'
""")
                                .lines())
                .containsExactly("web", "web");
    }
}
