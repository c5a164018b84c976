package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The Docker API for users and programs of a node at `/var/run/docker.sock`. The node runs systemd, as most servers
/// do, and is added by its address.
@Tag("full")
class DockerOnNodeIT extends SharedCluster {

    @Override
    void make() throws Exception {
        operator.belt("cluster", "new", "--driver", "local", "hosts").succeeds();
        operator.belt("-c", "hosts", "create", "--bare", "1gb", "h1", "--define", "init=systemd")
                .succeeds();
        String address = operator.belt("-c", "hosts", "ip", "h1").succeeds().out().strip();
        operator.file(
                "office.yaml",
                """
                cluster: office
                provider: generic
                machines:
                  - name: s1
                    role: manager
                    options:
                      address: %s
                      ssh-key: %s
                """
                        .formatted(address, operator.folder().resolve(".belt/hosts/id_ed25519")));
        operator.belt("up", "-y", "office.yaml").succeeds();
        onServer("tar -cf - -C / usr/bin/busybox | docker import - box");
        onServer("docker run -d --name mine box /usr/bin/busybox sleep 100000");
        onServer("docker service create --name web box /usr/bin/busybox sleep 100000");
    }

    @Override
    void remove() throws Exception {
        operator.belt("-c", "hosts", "rm", "-y", "--accept-risk", "data-loss", "h1").succeeds();
    }

    @Override
    String portrait() {
        return operator.portrait(List.of());
    }

    /// The output of a shell on the server, which has to succeed.
    private String onServer(String script) throws IOException, InterruptedException {
        return operator.belt("-c", "hosts", "ssh", "h1", "--", script).succeeds().out().strip();
    }

    @Test
    void theClusterAnswersAndSoDoesTheEngine() throws Exception {
        assertThat(onServer("docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'"))
                .isEqualTo("s1 Leader");
        assertThat(onServer("docker swarm join-token -q worker")).startsWith("SWMTKN-1-");
        assertThat(onServer("docker ps --format '{{.Names}}' | cut -d. -f1 | sort"))
                .isEqualTo("mine\nweb");
        assertThat(onServer("docker exec mine /usr/bin/busybox echo inside")).isEqualTo("inside");
        assertThat(onServer("stat -Lc '%U %G %a' /var/run/docker.sock"))
                .isEqualTo("root docker 660");
    }

    @Test
    void restartingBeltdClosesNothing() throws Exception {
        // like a container that mounts the socket
        onServer("touch /tmp/mounted && mount --bind /var/run/docker.sock /tmp/mounted");
        String id = onServer("docker node ls -q");
        assertThat(
                        onServer(
                                "systemctl restart beltd && docker node ls -q && docker -H unix:///tmp/mounted node ls -q"))
                .isEqualTo(id + "\n" + id);
        assertThat(
                        onServer(
                                "systemctl kill --kill-whom=main -s KILL beltd && docker -H unix:///tmp/mounted node ls -q"))
                .isEqualTo(id);
        onServer("umount /tmp/mounted");
    }

    @Test
    void theEngineMayBeStartedAnew() throws Exception {
        onServer("systemctl restart docker && docker ps -q | wc -l | grep -x 2");
        onServer("systemctl stop docker; systemctl restart docker.socket; systemctl start docker");
        Operator.eventually(
                "beltd has the path again",
                () -> operator.succeeds("-c", "hosts", "ssh", "h1", "--", "docker node ls"));
        assertThat(onServer("docker ps -q | wc -l")).isEqualTo("2");
    }

    @Test
    void withoutBeltdTheEngineAnswersAndAfterwardsMountsFollow() throws Exception {
        runClient("before", "--restart always");
        onServer("systemctl stop beltd");
        assertThat(onServer("timeout 60 docker ps -q | wc -l")).isEqualTo("3");
        assertThat(onServer("docker node ls 2>&1 || :"))
                .contains("This node is not a swarm manager");
        runClient("meanwhile", "");
        String processes = "docker inspect -f '{{.State.Pid}}' before meanwhile";
        String running = onServer(processes);
        onServer("systemctl start beltd");
        Operator.eventually(
                "beltd has the path again",
                () -> operator.succeeds("-c", "hosts", "ssh", "h1", "--", "docker node ls"));
        awaitClusterIn("before");
        awaitClusterIn("meanwhile");
        assertThat(onServer(processes)).isEqualTo(running);
        assertThat(onServer("docker exec before grep docker.sock /proc/mounts"))
                .hasLineCount(1)
                .contains(" ro,");
        onServer("docker rm -f before meanwhile");
    }

    /// A container with the socket and the server's own `docker`, in an image whose `/var/run` is a link.
    private void runClient(String name, String options) throws Exception {
        onServer(
                """
                mkdir -p /tmp/client/run /tmp/client/var && cd /tmp/client && ln -sfn /run var/run &&
                ln -sfn usr/lib lib && ln -sfn usr/lib64 lib64 && tar -c . | docker import - client &&
                docker run -d --init --name %s %s -v /usr:/usr:ro \
                -v /var/run/docker.sock:/var/run/docker.sock:ro client sleep 100000\
                """
                        .formatted(name, options));
    }

    private void awaitClusterIn(String container) throws Exception {
        String ask = "docker exec " + container + " docker node ls";
        Operator.eventually(
                container + " reaches the cluster",
                () -> operator.succeeds("-c", "hosts", "ssh", "h1", "--", ask));
    }

    @Test
    void containersHaveTheirSocketAndNetworksAfterAReboot() throws Exception {
        onServer("docker network create -d overlay --attachable front");
        runClient("console", "--restart always");
        runClient("proxy", "--restart unless-stopped --network front");
        runClient("stopped", "--restart unless-stopped --network front");
        onServer("docker stop stopped");

        operator.belt("-c", "hosts", "restart", "-y", "h1").succeeds();

        awaitClusterIn("console");
        awaitClusterIn("proxy");
        assertThat(onServer("docker inspect -f '{{.State.Status}}' stopped")).isEqualTo("exited");
        onServer("docker rm -f console proxy stopped && docker start mine");
        String asBefore = "docker ps | grep web && docker network rm front";
        Operator.eventually(
                "all is as before",
                () -> operator.succeeds("-c", "hosts", "ssh", "h1", "--", asBefore));
    }

    @Test
    void aNodeThatAnOlderBeltSetUpIsMoved() throws Exception {
        String containers = onServer("docker ps -q | sort");
        onServer("sed -i /^docker-socket/d /etc/belt/beltd.yaml && systemctl restart beltd");
        Operator.eventually(
                "the engine has the path, as on such a node",
                () ->
                        operator.succeeds(
                                "-c",
                                "hosts",
                                "ssh",
                                "h1",
                                "--",
                                "[ ! /run/docker.sock -ef /run/belt/shared.sock ]"));
        operator.belt("-c", "office", "machine", "provision", "s1").succeeds();
        assertThat(onServer("docker node ls -q | wc -l; docker ps -q | sort"))
                .isEqualTo("1\n" + containers);
    }

    @Test
    void anotherClusterDoesNotTakeIt() throws Exception {
        String file = Files.readString(operator.folder().resolve("office.yaml"));
        operator.file("second.yaml", file.replace("cluster: office", "cluster: second"));
        Operator.Result refused = operator.belt("up", "-y", "second.yaml");
        assertThat(refused.code()).isNotZero();
        assertThat(refused.err())
                .contains("is a node of the cluster office", "try:  belt -c office rm s1");
        operator.belt("down", "-y", "--accept-risk", "data-loss", "second.yaml").succeeds();
        assertThat(onServer("docker node ls -q | wc -l; docker ps -q | wc -l")).isEqualTo("1\n2");
    }

    @Test
    @UsesItUp
    void aServerThatIsRemovedIsWhatItWas() throws Exception {
        operator.belt("-c", "office", "rm", "-y", "--accept-risk", "data-loss", "s1").succeeds();
        assertThat(onServer("docker ps --format '{{.Names}}'")).isEqualTo("mine");
        assertThat(onServer("docker node ls 2>&1 || :"))
                .contains("This node is not a swarm manager");
        assertThat(onServer("ls -d /etc/belt /opt/belt /var/lib/belt /run/belt 2>/dev/null || :"))
                .isEmpty();
        assertThat(onServer("ps -eo args | grep '[b]eltd' || :")).isEmpty();
    }
}
