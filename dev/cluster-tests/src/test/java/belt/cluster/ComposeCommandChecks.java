package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Assertions;

/// Checks the commands that work on a running project.
final class ComposeCommandChecks {
    private static final String PAGE = "fetch $(address_of node2):8020 | xargs";

    private final Terminal terminal;
    private final ComposeSide compose;
    private final ComposeSide belt;

    ComposeCommandChecks(Terminal terminal) throws IOException {
        this.terminal = terminal;
        ComposeProject project =
                ComposeProject.read(ComposeProject.RESOURCES.resolve("commands.txt"));
        compose = ComposeSide.create(terminal, "compose", project);
        belt = ComposeSide.create(terminal, "belt", project);
    }

    void run() throws InterruptedException {
        compose.compose("up -d");
        belt.compose("up -d");
        await(PAGE, "one first");
        belt.compose("exec -T web cp /version /kept/first");
        Assertions.assertAll(
                () -> behavesAsCompose("exec -T -u app -w /site -e EXTRA=1"),
                () -> behavesAsCompose("run --rm -T --no-deps -u app -w /site -e EXTRA=1"),
                this::supportsTheCommandsOfScripts,
                this::portZeroIsAssigned,
                this::portForwardReachesAnUnpublishedPort,
                this::logsFollowAnUpdate,
                this::failedDeploymentsChangeNothing,
                this::rollbackRestoresImagesAndFilesWithoutMigrating,
                this::imageVolumesLastUntilTheyAreDeleted);
    }

    private void behavesAsCompose(String command) {
        String script =
                "echo input | compose "
                        + command
                        + " web sh -c 'echo $GREETING $EXTRA; id -u; cat - page /state/migrations; wget -qO- private:81; echo problem >&2; exit 7'";
        for (ComposeSide side : List.of(compose, belt)) {
            Operator.Result result = side.run(script);
            assertThat(result.out())
                    .as("%s %s: %s", side.tool(), command, result)
                    .isEqualTo("hello 1\n1000\ninput\nfirst\none\nprivate\n");
            assertThat(result.err()).contains("problem");
            assertThat(result.code()).isEqualTo(7);
        }
    }

    private void supportsTheCommandsOfScripts() {
        belt.ok(
                "mkdir ../scripts && cd ../scripts && export -f compose && SIDE=belt BASE=127.0.0.1:5000/python bash '%s/script-commands.sh'"
                        .formatted(ComposeProject.RESOURCES));
    }

    private void portZeroIsAssigned() throws InterruptedException {
        String port = belt.ok("compose ps | tee /dev/stderr | grep -oP '\\d+(?=->82)'");
        await("fetch $(address_of node3):" + port, "ephemeral");
    }

    private void portForwardReachesAnUnpublishedPort() throws InterruptedException {
        Running forward =
                terminal.begin(
                        belt.script(
                                "exec belt port-forward commands_private 8021:81 &>../forward.log"));
        try {
            await("fetch 127.0.0.1:8021 || cat ../forward.log", "private");
            belt.compose("restart private");
            await("fetch 127.0.0.1:8021 || cat ../forward.log", "private");
        } finally {
            forward.kill();
        }
    }

    private void logsFollowAnUpdate() throws InterruptedException {
        Running own = terminal.begin(belt.script("exec belt compose logs -f &>../belt.log"));
        Running docker =
                terminal.begin(
                        belt.script(
                                "exec docker -H unix://$(root_of node1)/run/docker.sock service logs -f commands_web &>../docker.log"));
        String starts = "grep -ho 'started .*' ../belt.log ../docker.log | xargs";
        try {
            await(starts, "started one started one");
            belt.ok("echo two >app/version; echo second >site/page; compose up -d --build");
            await(PAGE, "two second");
            await(starts, "started one started two started one started two");
        } finally {
            own.kill();
            docker.kill();
        }
    }

    private void failedDeploymentsChangeNothing() {
        belt.ok("sed -i 's/echo private/echo changed/' compose.yaml; echo third >site/page");
        Assertions.assertAll(
                () ->
                        isRefused(
                                "echo 'RUN exit 3' >>app/Dockerfile",
                                "sed -i '$d' app/Dockerfile",
                                "app/Dockerfile:4"),
                () -> isRefused("mv app/version .", "mv version app", "version"),
                () ->
                        isRefused(
                                "mv site ../outside; ln -s ../outside site",
                                "rm site; mv ../outside site",
                                "site"));
    }

    private void isRefused(String damage, String repair, String named) {
        String release = "containers commands | cut -d' ' -f1-4 | sort; " + PAGE;
        String before = belt.ok(release);
        belt.ok(damage);
        Operator.Result result = belt.run("compose up -d --build");
        belt.ok(repair);
        assertThat(result.code()).as("%s: %s", damage, result).isIn(1, 2);
        assertThat(result.err()).contains(named);
        assertThat(belt.ok(release)).isEqualTo(before);
    }

    private void rollbackRestoresImagesAndFilesWithoutMigrating() throws InterruptedException {
        belt.compose("rollback -y");
        await(PAGE, "one first");
        assertThat(belt.ok("compose exec -T web cat /state/migrations")).isEqualTo("one\ntwo");
    }

    private void imageVolumesLastUntilTheyAreDeleted() throws InterruptedException {
        assertThat(belt.ok("compose exec -T web cat /kept/first")).isEqualTo("one");
        String starts =
                "for i in 1 2; do compose exec -T --index $i cache cat /var/lib/redis/starts </dev/null || true; echo; done | xargs";
        await(starts, "x x");
        belt.run("compose exec -T --index 2 cache touch /tmp/crash");
        await(starts, "x xx");
        belt.compose("up -d --force-recreate cache");
        await(starts, "xx xxx");
        belt.compose("down -v -y --accept-risk data-loss cache");
        belt.compose("up -d cache");
        await(starts, "x x");
    }

    private void await(String script, String expected) throws InterruptedException {
        terminal.await(belt.script(script), expected);
    }
}
