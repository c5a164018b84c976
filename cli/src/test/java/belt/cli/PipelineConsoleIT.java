package belt.cli;

import static belt.cli.HostedCluster.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.cli.fake.ServedCluster;
import belt.core.Sha256;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.http.testkit.PrivateEngine;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A pipeline's commands in the containers of a real engine, relayed to a worker. The tasks are fakes, so the test creates their containers.
@Tag("full")
class PipelineConsoleIT {
    private static final String INPUT = "0123456789".repeat(300_000);
    private static final String SCRIPT = "cat; echo $WORD >&2; exit 3";

    @TempDir private Path folder;
    @TempDir private Path checkout;

    @Test
    void passesOnStreamsAndExitCodesWithinTheRole() throws Exception {
        assumeTrue(PrivateEngine.missing().isEmpty(), PrivateEngine.missing());
        Files.writeString(
                checkout.resolve("compose.yaml"),
                "{name: shop, services: {web: {image: hello, deploy: {placement: {constraints: [node.role==worker]}}}}}");
        PrivateEngine engine = PrivateEngine.start();
        try (ServedWorld world =
                ServedWorld.in(
                        folder,
                        2,
                        ServedCluster.settings()
                                .machines(machine -> {
                                    if (machine.name().equals("node2")) {
                                        machine.engineSocket(engine.socket());
                                    }
                                }))) {
            BeltRun ci = world.pipeline(checkout, "deploy");

            ci.belt(0, words("-y compose up -d --pull never"));
            world.served().awaitRest();
            FakeTasks tasks = world.served().nodes().tasks();
            FakeTask web = tasks.running().getFirst();
            container(engine, web, "run -d", "cat");
            checkExec(ci);
            checkRun(ci, engine, tasks);
            checkPortForward(ci, engine, world, Sha256.ofText(web.id().value()));

            engine.docker("rm", "-f", Sha256.ofText(web.id().value())).await();
            container(engine, web, "create --label belt.host-access=privileged", "cat");
            ci.belt(4, words("compose exec -T web true"));
            assertThat(ci.err).contains("has host access");
        } finally {
            engine.stop();
        }
        try (Stream<Path> files = Files.walk(checkout)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("PRIVATE KEY"));
        }
    }

    private static void checkExec(BeltRun ci) {
        feed(ci);
        assertEcho(
                ci,
                ci.run("compose", "exec", "-T", "-e", "WORD=finished", "web", "sh", "-c", SCRIPT));
        feed(ci);
        ci.env.put("WORD", "finished");
        assertEcho(ci, ci.run("exec", "-e", "WORD", "shop_web", "--", "sh", "-c", SCRIPT));
        feed(ci);
        // This command leaves its input unread.
        ci.belt(0, words("compose exec -T -w /tmp web sh -c pwd"));
        assertThat(ci.out).isEqualTo("/tmp\n");
        ci.belt(0, words("compose exec -d web sleep 600"));
        ci.in = InputStream.nullInputStream();
        assertThat(ci.run(words("compose exec -T web missing"))).as(ci.err).isIn(126, 127);
    }

    private static void checkRun(BeltRun ci, PrivateEngine engine, FakeTasks tasks)
            throws Exception {
        feed(ci);
        FakeTasks.Rule preparing = tasks.hang(FakeTasks.Step.PREPARE, _ -> true);
        Future<Integer> exit =
                CompletableFuture.supplyAsync(
                        () -> ci.run(words("-y compose run --rm -T --pull never web")));
        container(engine, preparing.awaitTask(), "create -e WORD=finished", SCRIPT);
        preparing.lift();
        assertEcho(ci, exit.get(60, TimeUnit.SECONDS));
        ci.belt(0, words("service ls"));
        assertThat(ci.out).doesNotContain("-run-");
    }

    private static void checkPortForward(
            BeltRun ci, PrivateEngine engine, ServedWorld world, String container)
            throws Exception {
        ci.belt(0, words("compose exec -d web busybox nc -ll -p 7 -e /bin/cat"));
        Await.until(
                "the server listens",
                () -> ci.run(words("compose exec -T web busybox netstat -ltn")) + ci.out,
                text -> text.contains(":7 "));
        String pid =
                engine.docker("inspect", "-f", "{{.State.Pid}}", container).await().out().strip();
        ci.belt(
                0,
                words(
                        "service create -d --name echo --constraint node.role==worker --label %s=%s hello"
                                .formatted(FakeTask.PROCESS, pid)));
        world.served().awaitRest();
        Thread forward = Thread.startVirtualThread(() -> ci.run(words("port-forward -q echo 0:7")));
        try {
            Await.until(
                    "the local port is printed",
                    () -> ci.errSoFar() + ci.outSoFar(),
                    text -> text.matches("(?s)(.*\\n)?\\d+\\n"));
            try (var client =
                    new Socket(
                            InetAddress.ofLiteral("127.0.0.1"),
                            Integer.parseInt(ci.outSoFar().strip()))) {
                client.setSoTimeout(60_000);
                client.getOutputStream().write(42);
                client.shutdownOutput();
                assertThat(client.getInputStream().readAllBytes()).containsExactly(42);
            }
        } finally {
            forward.interrupt();
            forward.join();
        }
    }

    private static void feed(BeltRun ci) {
        ci.in = new ByteArrayInputStream(INPUT.getBytes(StandardCharsets.UTF_8));
    }

    private static void assertEcho(BeltRun ci, int exit) {
        assertThat(exit).as(ci.err).isEqualTo(3);
        assertThat(ci.out.equals(INPUT))
                .as("the %d characters of output equal the input", ci.out.length())
                .isTrue();
        assertThat(ci.err).contains("finished");
    }

    private static void container(PrivateEngine engine, FakeTask task, String verb, String script)
            throws Exception {
        String line =
                verb
                        + " -i --network=none --name "
                        + Sha256.ofText(task.id().value())
                        + " bb:1 sh -c";
        var result =
                engine.docker(
                                Stream.concat(Stream.of(words(line)), Stream.of(script))
                                        .toArray(String[]::new))
                        .await();
        assertThat(result.exit()).as("%s", result).isZero();
    }
}
