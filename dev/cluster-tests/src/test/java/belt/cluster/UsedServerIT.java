package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.linux.Command;
import belt.linux.NetNamespace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A server with a past becomes the node `web` of the provider `generic`, and is given back. It is the local machine
/// `server` of another cluster, through which the test looks at it.
@Tag("full")
class UsedServerIT {
    private static final String ADOPT =
            "belt machine create -d generic --generic-ip-address $(belt -c lab ip server) --generic-ssh-key .belt/lab/id_ed25519 web ";
    private static final String REMOVE = "belt rm -y --accept-risk data-loss,lose-quorum web";
    private static final String OWN_CONTAINER =
            "tar -cC /bin busybox | docker import - box && docker run -d --name own box /busybox sleep 1d";

    private final Terminal sh = new Terminal();

    @TempDir private Path folder;

    @BeforeAll
    static void needsAHost() {
        Needs.assumeMet();
    }

    private void boot(String init) {
        sh.open(new Operator(Operator.CLONE, folder));
        sh.ok(
                """
                belt cluster new --driver local lab; belt cluster new --driver generic own; belt use own
                belt -c lab create --bare 1gb server --define init=%s
                belt -c lab scp "$CLONE/dev/cluster-tests/src/test/resources/server-state.sh" server:/root/state
                """
                        .formatted(init));
    }

    @AfterEach
    void removeTheMachine() {
        sh.run("belt -c lab rm -y --accept-risk data-loss server");
    }

    private String server(String script) {
        return sh.ssh("-c lab server", "set -e\n" + script);
    }

    private void isAsFound() throws InterruptedException {
        // systemd lists the removed unit until the socket holder's last sleep has ended.
        Operator.eventually(
                "the sleep has ended", () -> server("pgrep -xf 'sleep 2' || true").isEmpty());
        server("sh state | diff /tmp/found -");
    }

    @Test
    void isRefusedInASwarmAndGivenBackAsItWasFound() throws Exception {
        boot("systemd");
        server(
                """
                echo 'DOCKER_OPTS="--label rack=7 --log-driver journald"' >>/etc/default/docker
                mkdir -p /etc/docker; echo '{ "debug":false }' >/etc/docker/daemon.json; chmod 600 /etc/docker/daemon.json
                systemctl enable --now docker
                docker swarm init --advertise-addr eth0
                find /etc >/tmp/files
                """);
        assertThat(sh.fails(1, ADOPT)).contains("is already part of a Docker swarm");
        sh.ok(REMOVE);
        server(
                "find /etc | diff /tmp/files -; docker node ls; docker swarm leave --force; systemctl restart docker");
        server(OWN_CONTAINER + "; sh state >/tmp/found");

        sh.ok(ADOPT);
        server("systemctl restart docker");
        runTasks();
        assertThat(sh.ok(REMOVE + " 2>&1")).doesNotContain("not uninstalled");
        isAsFound();

        // The same holds if a bare machine of the node's own cluster has its address.
        sh.ok("belt use lab; " + ADOPT);
        sh.ok(REMOVE);
        isAsFound();
    }

    @Test
    void usesAProxyAndIsGivenBackAlsoIfItsBeltdIsStopped() throws Exception {
        boot("systemd");
        server(
                "echo 'deb http://127.0.0.2/ ./' >/etc/apt/sources.list; echo 'Acquire::Retries 0;' >/etc/apt/apt.conf");
        server("systemctl enable --now docker; " + OWN_CONTAINER + "; sh state >/tmp/found");
        sh.ok(ADOPT + "--engine-env HTTP_PROXY=http://127.0.0.1:3128");
        assertThat(server("docker info")).contains("HTTP Proxy: http://127.0.0.1:3128");
        // a host may forbid a score below zero, and any other one would be inherited alike
        server("echo 300 >/proc/$(systemctl show -P MainPID beltd)/oom_score_adj");
        runTasks();
        assertThat(server("cat /proc/$(pgrep -xf 'sleep 777')/oom_score_adj")).isEqualTo("0");
        assertThat(sh.fails(1, "belt node upgrade -y --system web")).contains("127.0.0.1:3128");
        assertThat(server("systemctl stop beltd; systemctl show -P Result beltd"))
                .isEqualTo("success");
        assertThat(sh.ok(REMOVE + " 2>&1")).doesNotContain("not uninstalled");
        isAsFound();
    }

    private void runTasks() throws InterruptedException {
        sh.ok(
                """
                belt init web
                belt docker network create -d overlay --opt encrypted inner
                belt docker service create -d --no-resolve-image --stop-grace-period 1s --name a --network inner -p 8080:80 box /busybox httpd -f
                belt service create -d --name b --runtime exec -p 8081:80 sleep 777
                """);
        sh.await("belt docker service ls --format '{{.Replicas}}' | xargs", "1/1 1/1");
    }

    @Test
    void namesTheRulesThatItsFirewallLacks() throws Exception {
        boot("systemd");
        install("ufw", "firewalld", "needrestart");
        server(
                "ufw logging off; ufw allow 22/tcp; ufw --force enable; systemctl start docker; "
                        + OWN_CONTAINER);
        follow(
                sh.ok(
                        "belt create any web --define address=$(belt -c lab ip server) --define ssh-key=.belt/lab/id_ed25519 2>&1"),
                "ufw");
        runTasks();
        String published = "curl -sm 3 -o /dev/null -w '%{http_code}' $(belt ip web):8080";
        sh.await(published, "404");

        server("ufw disable; systemctl start firewalld; firewall-cmd --state");
        follow(sh.ok("belt machine provision web 2>&1"), "firewalld");
        sh.ok("belt node ls");
        sh.await(published, "404");

        assertThat(
                        server(
                                """
                                libc=$(ls /usr/lib/*-linux-gnu/libc.so.6); cp -p $libc $libc.new; mv $libc.new $libc
                                needrestart -l -r l -u NeedRestart::UI::stdio 2>&1
                                """))
                .containsPattern("(?s)deferred:.*beltd.service");
    }

    /// Runs the command of a warning, which is then not given again.
    private void follow(String printed, String firewall) {
        assertThat(printed).contains(firewall + " is active");
        sh.ok(printed.substring(printed.indexOf("belt ssh web")).lines().toList().getFirst());
        assertThat(sh.ok("belt machine provision web 2>&1")).doesNotContain("is active");
    }

    private void install(String... packages) throws InterruptedException {
        var fetch = new ArrayList<>(List.of(Operator.CLONE + "/dev/cloud-packages", "servers"));
        fetch.addAll(List.of(packages));
        Path hostNetwork =
                Path.of(System.getenv().getOrDefault("HOST_NETWORK", "/proc/self/ns/net"));
        Command.of(fetch).in(new NetNamespace(hostNetwork)).within(Duration.ofMinutes(10)).output();
        sh.ok("belt -c lab scp -r /var/cache/belt-clouds/servers server:/srv/");
        server(
                """
                echo 'deb [trusted=yes] file:/srv/servers ./' >/etc/apt/sources.list
                echo 'exit 101' | install /dev/stdin /usr/sbin/policy-rc.d
                export DEBIAN_FRONTEND=noninteractive
                apt-get -qq update; apt-get -qq -o Dpkg::Options::=--force-unsafe-io --no-install-recommends install %s
                """
                        .formatted(String.join(" ", packages)));
    }
}
