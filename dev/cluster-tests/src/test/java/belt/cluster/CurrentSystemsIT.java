package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.Condition;
import belt.cluster.cloud.OwnServer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The sample project on the systems that new servers and cloud machines have.
@Tag("full")
class CurrentSystemsIT {
    private static final String UP = "belt up -y --accept-risk cost";
    private static final String MIRRORS =
            "sudo docker -H unix:///run/belt/engine.sock info -f '{{.RegistryConfig.Mirrors}} {{.NoProxy}}'";
    private static final String ENGINE =
            "engine: {registry-mirrors: 'https://mirror.test', env: {NO_PROXY: office.test}}";
    private static final String APPLIED = "[https://mirror.test/] office.test";

    private final Terminal sh = new Terminal();
    @TempDir private Path folder;
    private @Nullable CloudBed running;

    private CloudBed start(Condition system) throws Exception {
        Needs.assumeMet();
        Needs.assumeProgram("debootstrap");
        SampleProject.assumePrograms();
        CloudBed bed = CloudBed.start(Operator.CLONE, folder.resolve("disks"), system);
        running = bed;
        SampleProject.publish(bed.network());
        SampleProject.copyTo(folder.resolve("visits"));
        sh.open(new Operator(Operator.CLONE, folder.resolve("visits")).with(bed.environment()));
        return bed;
    }

    @AfterEach
    void stop() throws InterruptedException {
        CloudBed bed = running;
        if (bed != null) {
            System.out.println(
                    bed.askAll("journalctl -n 40 --no-pager; tail /var/log/belt/join.log"));
            bed.close();
        }
    }

    @Test
    void deploysToAServerWithRustToolsAndARunningContainer() throws Exception {
        CloudBed bed = start(Condition.RUST_TOOLS);
        sh.operator()
                .file(
                        "belt.yaml",
                        """
                        cluster: office
                        project: .
                        machines:
                          - {name: server, role: manager, provider: generic, options: {address: "%s", ssh-user: %s, ssh-key: "%s"}}
                        """
                                .formatted(OwnServer.SSH, OwnServer.USER, bed.ownServer().key()));
        assertThat(
                        bed.askAll(
                                """
                                export DEBIAN_FRONTEND=noninteractive http_proxy= TMPDIR=/tmp
                                sudo --version; readlink /usr/bin/stat; ssh -V
                                apt-get -qq update && apt-get -qq install --no-install-recommends docker.io docker-cli </dev/null
                                docker run -d --name own busybox sleep 1d && docker inspect -f '{{.State.Pid}}' own >/run/own && echo it runs
                                """))
                .contains("sudo-rs", "/usr/bin/coreutils", "OpenSSH_10", "it runs");

        sh.ok(UP + "; belt use office");
        awaitServing("server");
        assertThat(
                        sh.ssh(
                                "server",
                                "sudo docker inspect -f '{{.HostConfig.LogConfig}}' $(sudo docker ps -qf name=web)"))
                .contains("max-size:10m");

        assertThat(sh.ok("echo \"" + ENGINE + "\" >>belt.yaml; " + UP + " 2>&1"))
                .contains("+ registry-mirrors");
        assertThat(sh.ssh("server", MIRRORS)).isEqualTo(APPLIED);
        sh.ok("sed -i /^engine/d belt.yaml; " + UP);
        assertThat(sh.ssh("server", MIRRORS)).isEqualTo("[]");
        awaitServing("server");

        sh.ok("belt down -y --accept-risk data-loss");
        assertThat(
                        bed.askAll(
                                "docker inspect -f '{{.State.Pid}}' own | cmp - /run/own && echo it still runs"))
                .contains("it still runs");
    }

    @Test
    void buildsOnTheDefaultCloudImageAndPassesEngineOptionsToLaterMachines() throws Exception {
        start(Condition.DEBIAN_13);
        sh.operator()
                .file(
                        "belt.yaml",
                        """
                        cluster: sky
                        provider: aws
                        project: .
                        machines:
                          - {name: manager1, role: manager}
                          - {name: "pool[1:2]", max: 1, labels: {tier: pool}}
                        autoscale: {budget: none}
                        """
                                + ENGINE);
        sh.ok(UP + "; belt use sky");
        assertThat(sh.ok("belt ls -o json")).contains("debian-13").doesNotContain("ubuntu");
        awaitServing("manager1");
        assertThat(sh.ssh("manager1", MIRRORS)).isEqualTo(APPLIED);

        sh.ok("belt service create -d --name extra --constraint node.labels.tier==pool busybox");
        sh.ok("belt cluster autoscale >../decisions 2>&1 & echo $! >../pid");
        try {
            sh.await("belt node inspect pool1; cat ../decisions", ".*mirror.test.*");
        } finally {
            sh.ok("kill $(<../pid); while kill -0 $(<../pid); do sleep 0.2; done");
        }
        assertThat(sh.ssh("pool1", MIRRORS)).isEqualTo(APPLIED);
        assertThat(sh.ok("belt up --plan 2>&1")).doesNotContain("registry-mirrors");

        sh.ok("belt create -y --accept-risk cost 1gb spare; belt node replace -y pool1 spare");
        assertThat(sh.ssh("spare", MIRRORS)).isEqualTo(APPLIED);
    }

    private void awaitServing(String node) throws InterruptedException {
        String request =
                "belt ssh %s -- sudo docker run --rm --network host busybox wget -qO- http://127.0.0.1%s"
                        .formatted(node, SampleProject.PORT_AND_PATH);
        SampleProject.awaitServing(() -> sh.run(request).out());
    }
}
