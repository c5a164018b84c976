package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Routes on three managers, with the real HAProxy, and pebble as the CA.
@Tag("full")
class HttpsIT extends SharedCluster {
    private static final List<String> NODES = List.of("node1", "node2", "node3");

    private static final String MACHINES =
            """
            sh "$CLONE/dev/cluster-tests/src/test/resources/haproxy-image.sh"
            belt cluster new --driver local demo; belt use demo
            belt create 1gb 'node[1:3]'; belt init node1; belt join node2 node3; belt node promote node2 node3
            for node in node{1..3}; do
                belt ip $node >$node
                belt --host $node docker import - app <haproxy.tar
                tar -c haproxy-source | belt ssh $node -- 'tar -x -C /srv; dpkg -P haproxy; rm -f /usr/sbin/haproxy /etc/apt/sources.list.d/*; : >/etc/apt/sources.list'
            done
            ip -o route get $(<node1) | grep -oP 'src \\K\\S+' >host
            certificate() {
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=$1 -addext subjectAltName=$2 -out $1.crt -keyout $1.key
            }
            certificate ca IP:$(<host); certificate own DNS:own.test; certificate next DNS:own.test
            cat own.crt next.crt >trusted
            for node in node{1..3}; do
                belt ssh $node -- "echo $(<node3) shop.test www.shop.test new.test >>/etc/hosts"
            done
            """;

    /// Every name leads to node3.
    private static final String CA =
            "sh \"$CLONE/dev/cluster-tests/src/test/resources/pebble.sh\" $(<host) $(<node3)";

    /// The application keeps connections open, and ends at once when it is stopped.
    private static final String FILE =
            """
            x-acme: &acme {directory: "https://HOST:14000/dir", root: ca, email: ops@shop.test}
            x-app: &app
              image: app
              command: [haproxy, -W, -db, -f, /app]
              configs: [app]
              healthcheck: {test: [CMD, wget, -qO-, "http://127.0.0.1/"], interval: 1s, retries: 300}
              deploy: {replicas: 2, update_config: {order: start-first, monitor: 1s}}
            services:
              web:
                <<: *app
                environment: {NAME: RELEASE}
                x-belt:
                  acme: *acme
                  routes:
                    - shop.test
                    - {host: www.shop.test, redirect: shop.test}
                    - {host: own.test, certificate: certificate, key: key}
                    - {host: plain.test, https: false}
                    MORE
              api:
                <<: *app
                environment: {NAME: api}
                x-belt: {routes: [{host: shop.test, path: /api, port: 81}]}
              echo:
                image: app
                command: [nc, -ll, -p, "80", -e, sh, /echo]
                configs: [echo]
                stop_signal: SIGKILL
                deploy: {update_config: {monitor: 1s}}
                x-belt: {routes: [shop.test/echo]}
            secrets: {certificate: {file: OWN.crt}, key: {file: OWN.key}}
            configs:
              ca: {file: ca.crt}
              app:
                content: |
                  global
                    maxconn 500
                  frontend app
                    mode http
                    timeout client 1m
                    bind :80,:81
                    http-request return status 200 content-type text/plain lf-string "%[env(NAME)]:%fp %[path] %[req.fhdr(x-forwarded-for)] %[req.hdr(x-forwarded-proto)]"
              echo:
                content: |
                  read -r method rest
                  while read -r line && [ $${#line} -gt 1 ]; do :; done
                  [ $$method = GET ] || { printf 'HTTP/1.0 200 OK\\r\\n\\r\\n'; exit; }
                  printf 'HTTP/1.1 101 Switching Protocols\\r\\nConnection: upgrade\\r\\nUpgrade: websocket\\r\\n'
                  printf 'Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\\r\\n\\r\\n'
                  exec cat
            """;

    /// `ask NODE WORDS…` is curl for which every name leads to that node.
    private static final String ASK =
            "ask() { curl -sS -m 30 --noproxy '*' --cacert trusted --connect-to ::$(<$1): \"${@:2}\"; }\n";

    private static final String DEPLOY = "belt stack deploy --resolve-image never shop 2>&1";

    /// A second stack, with one route to a closed port.
    private static final String OTHER =
            """
            services:
              web:
                image: app
                command: [nc, -ll, -p, "80", -e, sh, -c, 'read -r line; printf "HTTP/1.0 200 OK\\r\\n\\r\\n"']
                stop_signal: SIGKILL
                deploy: {replicas: 3, update_config: {monitor: 1s}}
                x-belt: {routes: [{host: "*.second.test", https: false, port: $PORT}]}
            """;

    private static final String DEPLOY_OTHER =
            "belt stack deploy --timeout 2m --resolve-image never -c other.yaml other 2>&1";

    private final Terminal sh = new Terminal();

    @Override
    List<String> programs() {
        return List.of("haproxy", "pebble", "openssl");
    }

    @Override
    void make() {
        sh.open(operator);
        sh.ok(MACHINES);
        sh.ok(CA);
    }

    @Override
    void remove() {
        sh.ok(
                "rm -f loading; kill -9 $(cat *.pid) || :; belt rm -y --accept-risk data-loss,lose-quorum @all");
    }

    @Override
    String portrait() {
        return operator.portrait(NODES)
                + sh.run(
                        "belt service ps belt-proxy; belt logs --tail 20 belt-proxy; belt why shop_web; tail -n 30 pebble.log");
    }

    private void write(String release, String own, String more) throws IOException {
        operator.file(
                "compose.yaml",
                FILE.replace("HOST", sh.ok("cat host"))
                        .replace("RELEASE", release)
                        .replace("OWN", own)
                        .replace("MORE", more));
    }

    private String ask(String node, String words) {
        return sh.ok(ASK + "ask " + node + " " + words);
    }

    @Test
    @UsesItUp
    void servesRoutesThroughChangesAndTheLossOfTheLeader() throws Exception {
        aNodeWithoutPackagesIsExplained();
        assertThat(sh.ok(DEPLOY))
                .contains(
                        "shop_web is served at https://shop.test/",
                        "shop_api is served at https://shop.test/api");
        everyNodeServesEveryRoute();
        aClosedPortIsNotAnnouncedAsServed();
        changesLoseNoRequest();
        settingsComeFromTheClusterFile();
        drainingTheOnlyProxyNodeLosesNoRequest();
        aNewLeaderFinishesTheOrder();

        sh.ok("belt docker stack rm shop");
        sh.await("belt service ls -q; belt config ls -q; echo none", "none");
    }

    private void aNodeWithoutPackagesIsExplained() throws Exception {
        write("one", "own", "");
        assertThat(sh.ok("! " + DEPLOY))
                .contains("shop.test/ needs the proxy, which is failing to start");
        sh.await(
                "belt why belt-proxy",
                ".*haproxy is not on this node, and could not be installed.*");
        for (String node : NODES) {
            sh.ssh(
                    node,
                    "echo 'deb [trusted=yes] file:/srv/haproxy-source ./' >/etc/apt/sources.list");
        }
        sh.await("belt why belt-proxy | head -n 1", "belt-proxy: 3 of 3 tasks running");
    }

    private void everyNodeServesEveryRoute() {
        String client = sh.ok("cat host");
        for (String node : NODES) {
            assertThat(
                            ask(
                                    node,
                                    "-w ' %{http_version}' -H 'X-Forwarded-For: 192.0.2.1' https://shop.test/apis"))
                    .isEqualTo("one:80 /apis " + client + " https 2");
        }
        assertThat(ask("node1", "--http1.1 -d x https://SHOP.test:443/api/a"))
                .startsWith("api:81 /api/a ");
        assertThat(ask("node1", "https://own.test/")).startsWith("one:80 / ");
        assertThat(ask("node1", "http://plain.test/")).endsWith(" http");
        assertThat(ask("node1", "http://other.test/")).startsWith("no route");
        assertThat(
                        ask(
                                        "node1",
                                        "-w '%{http_code} %{redirect_url}\\n' 'http://shop.test/a?b' 'https://www.shop.test/a?b'")
                                .lines())
                .containsExactly("308 https://shop.test/a?b", "308 https://shop.test/a?b");
    }

    /// New tasks of the application, a new route and a new certificate, while three kinds of clients ask and a WebSocket is open.
    private void changesLoseNoRequest() throws Exception {
        sh.ok("touch loading");
        Running load =
                sh.begin(
                        ASK
                                + """
                                load() { while [ -e loading ]; do ask "$@" --rate 50/s -w ' %{http_code}\\n' 'https://shop.test/[1-100]' || :; done; }
                                load node1 >get.log 2>&1 &
                                load node2 --http1.1 -d x >post.log 2>&1 &
                                load node3 --http1.1 -H 'Connection: close' >new.log 2>&1 &
                                {
                                    printf 'GET /echo HTTP/1.1\\r\\nHost: shop.test\\r\\nConnection: upgrade\\r\\nUpgrade: websocket\\r\\n'
                                    printf 'Sec-WebSocket-Version: 13\\r\\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\\r\\n\\r\\n'
                                    while [ -e loading ]; do sleep 0.2; done
                                    echo still open
                                    timeout 30 sh -c 'until grep -q "still open" socket.log; do sleep 0.2; done'
                                } | openssl s_client -quiet -no_ign_eof -servername shop.test -connect $(<node1):443 >socket.log
                                wait
                                """);
        sh.await("cat socket.log", "HTTP/1.1 101.*");
        write("two", "next", "- {host: nowhere.test}");
        assertThat(sh.ok(DEPLOY))
                .contains("nowhere.test has no certificate: the name does not resolve");
        assertThat(ask("node2", "-w '%{certs}' https://own.test/"))
                .startsWith("two:80")
                .contains(sh.ok("sed -n 2p next.crt"));
        assertThat(sh.ok("belt why nowhere.test")).contains("next attempt at");
        assertThat(sh.ok("belt stack rm -y other; PORT=80 " + DEPLOY_OTHER))
                .as("while the WebSocket's proxy is still attached to the removed network")
                .contains("other_web is served at http://*.second.test/");
        sh.ok("belt stack rm -y other");
        sh.ok("belt service update --force belt-proxy; rm loading");
        load.end().succeeds();
        for (String log : List.of("get.log", "post.log", "new.log")) {
            assertThat(sh.ok("sed -E 's/:80 .* / /' " + log + " | sort -u").lines())
                    .as(log)
                    .containsExactly("one 200", "two 200");
        }
        assertThat(sh.ok("cat socket.log")).endsWith("still open");
    }

    private void aClosedPortIsNotAnnouncedAsServed() throws IOException {
        operator.file("other.yaml", OTHER);
        String reason = "other_web accepts no connections on port 99";
        assertThat(sh.ok("! PORT=99 " + DEPLOY_OTHER)).contains(reason).doesNotContain("served at");
        assertThat(sh.ok("belt why a.second.test")).contains(reason);
    }

    private void settingsComeFromTheClusterFile() throws Exception {
        operator.file(
                "demo.yaml",
                """
                cluster: demo
                machines: [{name: "node[1:3]", role: manager}]
                proxy: {trusted_proxies: [%s], access_log: true}
                """
                        .formatted(sh.ok("cat host")));
        sh.ok("belt up -y demo.yaml");
        sh.await(
                ASK + "ask node1 -H 'X-Forwarded-For: 192.0.2.1' https://shop.test/",
                "two:80 / 192.0.2.1 https");
        // The replaced proxy process writes many lines when it ends, which can be after the
        // request.
        sh.await("belt logs belt-proxy | grep -oF 192.0.2.1 | sort -u", "192.0.2.1");
    }

    private void drainingTheOnlyProxyNodeLosesNoRequest() throws Exception {
        String nodes =
                "belt docker service ps -f desired-state=running --format '{{.Node}}' belt-proxy | sort | xargs";
        sh.ok("belt node update --label-add belt.proxy=true node2; touch loading");
        sh.await(nodes, "node2");
        Running load =
                sh.begin(
                        ASK
                                + """
                                while [ -e loading ]; do
                                    ask node1 -o /dev/null -w '%{http_code}\\n' http://any.test/.well-known/belt/health || :
                                    sleep 0.1
                                done >health.log 2>&1
                                """);
        sh.ok("belt node drain -y node2; rm loading");
        load.end().succeeds();
        assertThat(sh.ok("sort -u health.log")).isEqualTo("200");
        assertThat(sh.ok(nodes)).isEqualTo("node1 node3");
        sh.ok("belt node update --availability active --label-rm belt.proxy node2");
        sh.await(nodes, "node1 node2 node3");
    }

    /// The CA is frozen once it has signed, before the leader has fetched the certificate, and wakes up when that is dead.
    private void aNewLeaderFinishesTheOrder() throws Exception {
        String counts =
                "for words in 'Added order' 'Issued certificate'; do grep -c \"$words\" pebble.log; done | xargs";
        assertThat(sh.ok(counts)).isEqualTo("2 2");
        write("two", "next", "- new.test");
        String secrets =
                sh.ok(
                        """
                        belt stack deploy -d --resolve-image never shop >deploy.log 2>&1 &
                        timeout 300 sh -c 'until [ $(grep -c "Issued certificate" pebble.log) = 3 ]; do sleep 0.05; done'
                        kill -STOP $(<pebble.pid)
                        wait
                        belt secret ls
                        """);
        assertThat(secrets).contains("belt-order-new.test").doesNotContain("belt-cert-new.test");
        String leader =
                sh.ok(
                        "belt docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | awk '/Leader/ {print $1}'");
        sh.ok("belt machine kill -y " + leader + "; kill -CONT $(<pebble.pid)");
        for (String node : NODES) {
            if (!node.equals(leader)) {
                sh.await(ASK + "ask " + node + " https://new.test/", "two:80 .*");
                sh.ok("belt active " + node);
            }
        }
        assertThat(sh.ok(counts)).isEqualTo("3 3");
    }
}
