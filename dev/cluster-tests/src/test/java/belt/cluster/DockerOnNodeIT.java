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
    void withoutBeltdTheEngineAnswers() throws Exception {
        onServer("systemctl stop beltd");
        assertThat(onServer("timeout 60 docker ps -q | wc -l")).isEqualTo("2");
        assertThat(onServer("docker node ls 2>&1 || :"))
                .contains("This node is not a swarm manager");
        onServer("systemctl start beltd");
        Operator.eventually(
                "beltd has the path again",
                () -> operator.succeeds("-c", "hosts", "ssh", "h1", "--", "docker node ls"));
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
        assertThat(refused.err()).contains("is a node of another belt cluster");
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
