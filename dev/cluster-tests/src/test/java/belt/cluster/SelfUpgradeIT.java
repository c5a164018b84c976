package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Workers upgrade themselves, under belt's supervisor and under systemd, while a replicated service answers.
@Tag("full")
class SelfUpgradeIT extends SharedCluster {

    private static final String CLUSTER =
            """
            cluster: demo
            provider: local
            machines:
              - {name: "manager[1:3]", role: manager, size: 1gb}
              - {name: "worker[1:2]", size: 1gb}
              - {name: worker3, size: 1gb, options: {init: systemd}}
            services:
              web: {image: hello, replicas: 3, ports: ["8080:80"], constraints: [node.role==worker]}
            """;

    /// `build VERSION` is the same program with another checksum, and `broken VERSION LINE` a shell script.
    private static final String BUILDS =
            """
            export XDG_DATA_HOME=$PWD/share
            mkdir -p share/belt/bundle small/bin
            real="$CLONE"/cluster-runtime/daemon/target/bundle/beltd-%s-linux-$(uname -m).tar.gz
            put() { to=share/belt/bundle/beltd-$1-linux-$(uname -m).tar.gz; cat >$to; sha256sum $to >$to.sha256; }
            build() { { cat "$real"; gzip </dev/null; } | put $1; }
            broken() {
                tar -C small -xzf "$real" --occurrence SETUP
                printf '#!/bin/sh\\n%%s\\n' "$2" >small/bin/beltd
                chmod 755 small/bin/beltd
                tar -C small -cz SETUP bin | put $1
            }
            """
                    .formatted(Builds.VERSION);

    private static final String LINKS =
            "belt ssh 'worker[1:3]' -- readlink /opt/belt/current | awk '{ print $NF }' | xargs";
    private static final String UPGRADES =
            "belt op ls -o 'template={{id}} {{state}} {{progress}}' | grep ^upgrade/ | tail -n 1";
    private static final String LEADER =
            "belt node ls --format '{{.Hostname}} {{.ManagerStatus}}' | awk '/Leader/ { print $1 }'";
    private static final String CONTAINERS = "belt ssh worker1,worker3 -- docker ps -q | sort";

    private final Terminal sh = new Terminal();

    @Override
    void make() throws Exception {
        sh.open(operator);
        operator.file("belt.yaml", CLUSTER);
        sh.ok("belt up -y; belt use demo");
    }

    @Override
    void remove() {
        sh.run("belt down -y --accept-risk data-loss");
    }

    @Override
    String portrait() {
        return sh.run(
                                "belt op ls; belt node ls; belt ssh @all -- ls -lA /opt/belt /opt/belt/.trial")
                        .out()
                + operator.portrait(
                        List.of(
                                "manager1",
                                "manager2",
                                "manager3",
                                "worker1",
                                "worker2",
                                "worker3"));
    }

    @Test
    void aNodeRollsBackADaemonThatCannotStart() throws Exception {
        String before = sh.ok(LINKS);
        String containers = sh.ok(CONTAINERS);

        assertThat(
                        sh.fails(
                                1,
                                BUILDS
                                        + "broken 98.0.0 'echo no such setting; exit 2'; belt upgrade -y --version 98.0.0 'worker[1:3]'"))
                .contains(
                        "worker1: the new beltd did not start; rolled back",
                        "no such setting",
                        "2 machines left untouched");
        assertThat(sh.fails(1, BUILDS + "belt upgrade -y --version 98.0.0 worker3"))
                .contains("worker3: the new beltd did not start; rolled back", "no such setting");
        assertThat(sh.ok(CONTAINERS)).isEqualTo(containers);

        // This one hangs until its machine loses power, and no command is left to help.
        sh.ok(
                BUILDS
                        + "broken 98.0.1 '[ ! -e /var/tmp/hung ] || exit 1; touch /var/tmp/hung; exec sleep 1000'");
        Running upgrade = sh.begin(BUILDS + "exec belt upgrade -y --version 98.0.1 worker3");
        sh.await("belt ssh worker3 -- ls /var/tmp", ".*hung.*");
        upgrade.kill();
        sh.ok("belt machine kill -y worker3; belt start worker3");
        sh.await(UPGRADES, ".* failed .*worker3: the new beltd was started 3 times.*");
        assertThat(sh.ok(LINKS)).isEqualTo(before);
        sh.await("belt service ls --format '{{.Replicas}}'", "3/3");
    }

    @Test
    @UsesItUp
    void losesNoRequestWithoutItsCommandItsLeaderAndOneWorkersPower() throws Exception {
        String containers = sh.ok(CONTAINERS);
        String leader = sh.ok(LEADER);
        sh.ok(BUILDS + "build 99.0.0");
        List<String> entrances = sh.ok("belt ip 'manager[1:3]'").lines().toList();
        var client = new SteadyClient(entrances, 8080);
        try (client) {
            Running unpacking =
                    sh.begin(
                            "belt ssh worker2 -- 'until [ -e /opt/belt/.new-99.0.0 ]; do sleep 0.1; done'");
            Running upgrade = sh.begin(BUILDS + "exec belt node upgrade -y --version 99.0.0");
            upgrade.awaitErr(Pattern.compile("getting the bundle"));
            upgrade.kill();
            sh.ssh(leader, "/etc/belt/supervise stop beltd");

            unpacking.end().succeeds();
            sh.ok("belt machine kill -y worker2");
            assertThat(sh.ok(LEADER)).isNotEmpty().isNotEqualTo(leader);
            sh.await(UPGRADES, ".* (done 2 upgraded|running .*worker2: installing).*");
            sh.ok("belt start worker2");
            sh.await(UPGRADES, ".* done 3 upgraded.*");
        }
        System.out.println("requests by status: " + client.answers());

        assertThat(sh.ok(LINKS)).isEqualTo("99.0.0 99.0.0 99.0.0");
        assertThat(sh.ok(CONTAINERS).lines()).containsAll(containers.lines().toList());
        assertThat(sh.ok(BUILDS + "belt node upgrade -y --version 99.0.0"))
                .isEqualTo("nothing to do");
        assertThat(
                        sh.ok(
                                BUILDS
                                        + "BELT_NODE_VERSION=99.0.0 belt repair --plan worker1 worker3 2>&1"))
                .doesNotContain("restart");
        assertThat(client.answers()).containsOnlyKeys(SteadyClient.OK);
    }
}
