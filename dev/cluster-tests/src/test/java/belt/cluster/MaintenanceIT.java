package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An application that resolves `db` on every request loses none while beltd is stopped, all nodes are upgraded and all keys are rotated.
@Tag("full")
class MaintenanceIT extends SharedCluster {
    private static final String CLUSTER =
            """
            cluster: demo
            provider: local
            machines:
              - {name: "manager[1:2]", role: manager, size: 1gb}
              - {name: worker1, size: 1gb}
            """;

    private static final String APPLICATION =
            """
            services:
              db:
                image: hello
                deploy: {placement: {constraints: [node.hostname==manager2]}}
              app:
                image: hello
                ports: ["8080:80"]
                configs: [{source: page, target: /www/cgi-bin/index.cgi, mode: 0755}]
                secrets: [password]
                deploy: {placement: {constraints: [node.hostname==worker1]}, update_config: {monitor: 1s}}
            secrets: {password: {content: hunter2}}
            configs: {page: {file: page.sh}}
            """;

    private static final String PAGE =
            """
            #!/bin/sh
            page=$(busybox wget -qO- http://db/ 2>&1) || { printf 'Status: 502 Bad Gateway\\r\\n'; echo "$(busybox date +%T) $page" >&2; }
            printf 'Content-Type: text/plain\\r\\n\\r\\n%s\\n' "$page"
            """;

    /// The same program under another version and checksum: an empty gzip member is appended.
    private static final String NEXT_BUILD =
            """
            mkdir -p share/belt/bundle
            next=share/belt/bundle/beltd-99.0.0-linux-$(uname -m).tar.gz
            { cat "$CLONE"/cluster-runtime/daemon/target/bundle/beltd-%s-*.tar.gz; gzip </dev/null; } >$next
            sha256sum $next >$next.sha256
            """
                    .formatted(Builds.VERSION);

    private static final String ROTATE = "belt cluster rotate-keys -y";
    private static final String TASKS = "belt docker stack ps -q shop | sort";
    private static final String BLOCKER = "/etc/belt/tls/server.pem.next";

    private final Terminal sh = new Terminal();

    @Override
    void make() throws Exception {
        sh.open(operator);
        operator.file("belt.yaml", CLUSTER);
        operator.file("shop.yaml", APPLICATION);
        operator.file("page.sh", PAGE);
        sh.ok("belt up -y; belt use demo");
        // The tasks of a node are replaced after three missed heartbeats.
        sh.ok("belt docker swarm update --dispatcher-heartbeat 60s");
        sh.ok("belt stack deploy --resolve-image never -c shop.yaml shop");
        sh.ok("belt operator create ada --role admin; belt operator create ci --role deploy");
        sh.await(
                "curl -s -m 5 --noproxy '*' http://$(belt ip manager1):8080/",
                "hello from task shop_db.*");
    }

    @Override
    void remove() {
        sh.run("belt down -y --accept-risk data-loss");
    }

    @Override
    String portrait() {
        return sh.run("belt logs shop_app 2>&1 | tail -n 30").out()
                + operator.portrait(List.of("manager1", "manager2", "worker1"));
    }

    @Test
    @UsesItUp
    void losesNoRequestAndLocksOutTheOldFolder() throws Exception {
        String tasks = sh.ok(TASKS);
        String token = sh.ok("belt docker swarm join-token -q worker");
        String root = sh.ok("belt swarm ca");
        sh.ok(
                "mkdir old; tar c --exclude=local .belt | tar x -C old; cd old; belt node ls; belt ssh worker1 -- true");

        var client = new SteadyClient(List.of(sh.ok("belt ip manager1")), 8080);
        try (client) {
            stopBeltd(client);
            upgrade();
            rotateWithInterruptions();
        }

        System.out.println("requests by status: " + client.answers());
        assertThat(sh.ok(TASKS)).isEqualTo(tasks);
        assertThat(sh.ok("belt docker swarm join-token -q worker")).isNotEqualTo(token);
        assertThat(sh.ok("belt swarm ca")).isNotEqualTo(root);
        theOldFoldersAreRefused();
        theNewKeysWork();
        assertThat(client.answers()).containsOnlyKeys(SteadyClient.OK);
    }

    private void stopBeltd(SteadyClient client) throws InterruptedException {
        sh.ssh("worker1", "/etc/belt/supervise stop beltd");
        int before = requests(client);
        Operator.await(
                "200 requests without beltd",
                () -> requests(client),
                count -> count >= before + 200);
        sh.ssh("worker1", "/etc/belt/supervise start beltd");
        sh.await("belt --host worker1 docker info -f '{{.Swarm.LocalNodeState}}'", "active");
    }

    private static int requests(SteadyClient client) {
        return client.answers().values().stream().mapToInt(Integer::intValue).sum();
    }

    private void upgrade() {
        sh.ok(NEXT_BUILD + "XDG_DATA_HOME=$PWD/share belt upgrade -y --version 99.0.0");
        assertThat(sh.ssh("@all", "readlink /opt/belt/current").lines())
                .hasSize(3)
                .allMatch(line -> line.contains("99.0.0"));
    }

    /// The first run is killed once it uses the new SSH key. The second fails while nodes have certificates of different CAs.
    private void rotateWithInterruptions() throws Exception {
        Running first = operator.begin("cluster", "rotate-keys", "-y");
        first.awaitErr(Pattern.compile("rotating ssh"));
        Operator.eventually(
                "the new SSH key is in use",
                () -> Files.exists(operator.folder().resolve(".belt/demo/retired-keys")));
        first.kill();

        sh.ssh("manager2", "mkdir " + BLOCKER);
        assertThat(sh.fails(9, ROTATE))
                .contains("manager2", "old keys are still valid")
                .doesNotContain("rotating log");
        sh.ok("for node in manager1 manager2; do belt --host $node docker node ls; done");
        // The old copy synchronizes with the mirror while it still can.
        sh.run("cd old; belt ls --refresh");

        sh.ssh("manager2", "rmdir " + BLOCKER);
        assertThat(sh.ok(ROTATE + " 2>&1"))
                .contains("operators/ada", "operators/ci")
                .doesNotContain("rotating ssh");
    }

    /// They are given the new CA's certificate and the host keys, which are public, so that it is the node that refuses.
    private void theOldFoldersAreRefused() {
        assertThat(sh.fails(7, "cd old; belt node ls"))
                .contains("ask the owner for a new cluster directory");
        for (String folder : List.of("old", "old/.belt/demo/operators/ada")) {
            sh.ok("cp .belt/demo/certs/ca.pem " + folder + "/.belt/demo/certs/");
            sh.ok("cp .belt/demo/known_hosts " + folder + "/.belt/demo/");
            for (String node : List.of("manager1", "manager2", "worker1")) {
                assertThat(sh.run("cd " + folder + "; belt ssh " + node + " -- true").err())
                        .contains("ssh.auth-refused");
                assertThat(status(folder, node)).isIn("000", "403");
                assertThat(status(".", node)).isEqualTo("200");
            }
        }
    }

    private String status(String folder, String node) {
        return sh.run(
                        "ip=$(belt ip %s); cd %s/.belt/demo/certs; curl -s --noproxy '*' --cacert ca.pem --cert cert.pem --key key.pem -o /dev/null -w '%%{http_code}' https://$ip:2376/info"
                                .formatted(node, folder))
                .out()
                .strip();
    }

    private void theNewKeysWork() {
        sh.ok(
                "belt cert verify; cd .belt/demo/operators/ada; belt ssh @all -- true; belt operator create bob --role read; cd .belt/demo/operators/bob; belt node ls");
        assertThat(
                        sh.ok(
                                "cd .belt/demo/operators/ci; belt service update --force shop_app >&2; belt exec shop_app -- busybox cat /run/secrets/password"))
                .isEqualTo("hunter2");
    }
}
