package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.NetworkBed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two admins and a pipeline at different addresses, behind the fake Hetzner's firewall.
@Tag("full")
class TeamFirewallIT extends SharedCluster {
    private static final String NEW_HOME = "198.51.100.20";
    private static final String ADA = "198.51.100.30";
    private static final String RUNNER = "198.51.100.40";
    private static final String AS_ADA = "cd .belt/sky/operators/ada; ";
    private static final String APPLY = "belt firewall apply -y --accept-risk lose-access";

    /// A YAML block scalar.
    private static final Pattern SCRIPT =
            Pattern.compile("(?m)(?:run:|-) \\|\\n(( +).*\\n(?:\\2.*\\n)*)");

    @SuppressWarnings("NullAway.Init") // set by make
    private CloudBed bed;

    @Override
    List<String> programs() {
        return NetworkBed.PROGRAMS;
    }

    @Override
    void make() throws Exception {
        bed = CloudBed.start(Operator.CLONE, operator.folder().resolve("disks"));
        operator = operator.with(bed.environment());
        operator.file(
                "belt.yaml",
                """
                cluster: sky
                provider: hetzner
                machines:
                  - {name: manager1, role: manager}
                  - {name: worker1}
                services:
                  web: {image: hello}
                """);
        ok("belt up -y --accept-risk cost");
    }

    @Test
    void adminsMoveAndAPipelineDeploys() throws Exception {
        String manager = ok("belt ip manager1");
        String worker = ok("belt ip worker1");
        ok("belt operator create ada --role admin");
        bed.moveOperator(ADA);
        assertThat(sh(AS_ADA + "belt node ls").err()).contains("your address is now " + ADA);
        ok(AS_ADA + APPLY + "; belt ssh worker1 -- true");

        bed.moveOperator(CloudBed.OPERATOR);
        String guide = Files.readString(Operator.CLONE.resolve("docs/guides/ci.md"));
        List<String> setup = guide.lines().filter(line -> line.startsWith("belt ")).toList();
        String credential = ok(setup.getFirst());
        ok(setup.get(1) + " -y --accept-risk expose --publish 8081");

        bed.moveOperator(RUNNER);
        assertThat(List.of(reaches(manager, 2376), reaches(manager, 22), reaches(worker, 2376)))
                .containsExactly(true, false, false);
        for (String system : List.of("GitHub", "GitLab")) {
            runPipeline(
                    system, guide.split("\n## " + system, 2)[1].split("\n## ", 2)[0], credential);
            assertThat(ok("curl -fsS --retry 5 --retry-all-errors -m 5 " + worker + ":8081/page"))
                    .isEqualTo(system);
        }

        // The managers' API is open to everyone now, which must not hide the lockout.
        bed.moveOperator(NEW_HOME);
        assertThat(sh("belt up -y").err()).contains("firewall.locked-out", NEW_HOME);
        assertThat(sh("belt ssh worker1 -- true").err())
                .contains("your address is now " + NEW_HOME);
        ok(APPLY);
        assertThat(ok("belt up -y")).contains("nothing to do");
        assertThat(ok("belt firewall plan"))
                .contains(ADA + "/32")
                .doesNotContain(CloudBed.OPERATOR + "/32");

        ok("belt operator revoke ada; belt operator revoke ci; belt up -y");
        bed.moveOperator(ADA);
        assertThat(List.of(reaches(manager, 2376), reaches(manager, 22))).containsOnly(false);

        operator.file(
                "agree.py",
                """
                import os, pty
                def agree(terminal):
                    text = os.read(terminal, 65536)
                    if b"[y/N]" in text:
                        os.write(terminal, b"y\\n")
                    return text
                pty.spawn(["belt", "node", "ls"], agree)
                """);
        assertThat(ok("timeout 90 python3 agree.py")).containsOnlyOnce("[y/N]");
        ok("belt node ls");
    }

    /// The archive links to this clone's launcher; `PortableArchiveIT` tests the real one.
    private void runPipeline(String name, String section, String credential) throws Exception {
        ok(
                "mkdir -p %1$s/checkout %1$s/belt-0; cd %1$s; ln -s \"$(command -v belt)\" belt-0; tar -czf belt.tgz belt-0"
                        .formatted(name));
        operator.file(name + "/checkout/page", name);
        operator.file(name + "/checkout/Dockerfile", "FROM hello\nCOPY . /www\n");
        operator.file(
                name + "/checkout/compose.yaml",
                """
                services:
                  app:
                    build: .
                    ports: ["8081:80"]
                    stop_grace_period: 1s
                    deploy: {placement: {constraints: [node.role==worker]}}
                """);
        String home = operator.folder().resolve(name).toString();
        Operator runner =
                new Operator(Operator.CLONE, Path.of(home, "checkout"))
                        .with(
                                Map.of(
                                        "HOME",
                                        home,
                                        "XDG_CACHE_HOME",
                                        home + "/.cache",
                                        "TMPDIR",
                                        home,
                                        "RUNNER_TEMP",
                                        home,
                                        "BELT_ADDRESS_URL",
                                        "none",
                                        "BELT_ARCHIVE_URL",
                                        "file://" + home + "/belt.tgz",
                                        "BELT_CREDENTIAL",
                                        credential));
        for (String script :
                SCRIPT.matcher(section).results().map(each -> each.group(1)).toList()) {
            bash(runner, script).succeeds();
        }
        String exec =
                Operator.CLONE
                        + "/belt compose -p shop exec -T app busybox cat /www/page </dev/null | cmp - page";
        bash(runner, exec).succeeds();
        assertThat(sh("grep -rlE 'PRIVATE KEY|belt1[.]' " + name).code())
                .as("grep finds no key")
                .isOne();
    }

    private boolean reaches(String address, int port) throws Exception {
        return sh("timeout 2 bash -c '</dev/tcp/%s/%d'".formatted(address, port)).code() == 0;
    }

    private String ok(String script) throws Exception {
        return sh(script).succeeds().out().strip();
    }

    private Operator.Result sh(String script) throws Exception {
        return bash(operator, "PATH='" + Operator.CLONE + "':$PATH; " + script);
    }

    private static Operator.Result bash(Operator who, String script) throws Exception {
        return who.run(List.of("bash", "-ec", script));
    }

    @Override
    void remove() throws Exception {
        try {
            ok("belt down -y --accept-risk data-loss");
        } finally {
            bed.close();
        }
    }

    @Override
    String portrait() throws InterruptedException {
        return bed.askAll("journalctl --no-pager -o cat -n 30 -u beltd");
    }
}
