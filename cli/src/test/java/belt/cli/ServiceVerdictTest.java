package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.client.ClusterOverview;
import belt.client.ServiceSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Availability;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.TaskStatus;
import belt.model.UpdateStatus;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import belt.model.state.GroupPolicy;
import belt.store.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A deployment's wait, `belt why`, the dashboard and alerts name the same cause.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServiceVerdictTest {
    private final AtomicLong skippedSeconds = new AtomicLong();
    private final InstantSource clock = () -> Instant.now().plusSeconds(skippedSeconds.get());
    private Path folder;
    private ServedWorld world;
    private BeltRun run;
    private TestCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        folder = directory;
        world = ServedWorld.in(folder, 1, ServedCluster.settings().clock(clock));
        run = world.run();
        run.env.put("BELT_TIMEOUT", "30s");
        cluster = world.served().nodes();
    }

    @BeforeEach
    void resetClock() {
        run.clock = clock;
    }

    @AfterEach
    void removeServices() {
        cluster.api()
                .services()
                .list()
                .forEach(each -> run.belt(0, "service", "rm", "-y", each.name()));
    }

    @AfterAll
    void stop() {
        world.close();
    }

    static Stream<ServiceCause> failingCauses() {
        return Arrays.stream(ServiceCause.values())
                .filter(cause ->
                        cause.state() == ServiceCause.State.FAILING && cause != ServiceCause.OTHER);
    }

    @ParameterizedTest
    @MethodSource("failingCauses")
    void allViewsAgree(ServiceCause cause) throws IOException {
        assertAllName(cause, cause.id(), provoke(cause, cause.id()));
    }

    @Test
    void aGlobalServiceThatIsNotRestartedHasNotConverged() throws IOException {
        cluster.tasks().exit(FakeTask.ofService("global_app"), 3);
        deploy("global", "mode: global, restart_policy: {condition: none}");
        assertAllName(ServiceCause.NOT_RESTARTED, "global", "allows no further attempt");
    }

    @Test
    void anUnchangedComposeUpFailsUntilTheCrashLoopEnds() throws IOException {
        FakeTasks.Rule crashing = cluster.tasks().exit(FakeTask.ofService("shop_app"), 3);
        write("restart_policy: {condition: any, delay: 50ms}, update_config: {monitor: 200ms}");
        run.belt(0, "compose", "up", "-d", "-p", "shop");
        awaitCause("shop_app", ServiceCause.CRASH_LOOP);
        run.belt(1, "compose", "up", "-d", "-p", "shop");
        assertThat(run.out + run.err)
                .contains("it keeps restarting")
                .doesNotContain("nothing to do");

        crashing.lift();
        Await.until(
                "the loop has ended",
                () -> {
                    skippedSeconds.incrementAndGet();
                    return causeIn(cluster.api().system().overview(), "shop_app").state()
                            == ServiceCause.State.HEALTHY;
                });
        run.belt(0, "compose", "up", "-d", "-p", "shop");
        assertThat(run.out).contains("nothing to do");
    }

    @Test
    void anUpdateWaitsForAnUnhealthyTaskUnlessItShouldRollBack() throws IOException {
        String slow =
                "restart_policy: {delay: 1ms}, update_config: {monitor: 50ms%s}, resources: {limits: {memory: %dM}}";
        deploy("slow", slow.formatted("", 64));
        cluster.awaitRunning("slow_app", 1);
        FakeTasks.Rule recovering =
                cluster.tasks().unhealthy(FakeTask.ofService("slow_app"), "busy");
        deploy("slow", slow.formatted("", 65));
        awaitCause("slow_app", ServiceCause.UNHEALTHY);
        recovering.lift();
        awaitUpdate("slow_app", UpdateStatus.State.COMPLETED);
        assertThat(recovering.awaitTask().isRunning()).isTrue();
        awaitCause("slow_app", ServiceCause.NONE);

        cluster.tasks().unhealthy(FakeTask.ofService("slow_app"), "broken");
        deploy("slow", slow.formatted(", order: start-first, failure_action: rollback", 66));
        awaitUpdate("slow_app", UpdateStatus.State.ROLLBACK_COMPLETED);
        awaitCause("slow_app", ServiceCause.NONE);
        assertThat(recovering.awaitTask().isRunning()).isTrue();
    }

    private void awaitUpdate(String name, UpdateStatus.State state) {
        Await.until(
                "the update is " + state,
                () ->
                        cluster.api()
                                .services()
                                .require(name)
                                .updateStatus()
                                .map(UpdateStatus::state),
                Optional.of(state)::equals);
    }

    @Test
    void aLoopOfSuccessfulExitsIsOnlyAWarning() throws IOException {
        cluster.tasks().exit(FakeTask.ofService("setup_app"), 0);
        write("restart_policy: {condition: any, delay: 50ms}");
        run.belt(0, "compose", "up", "-d", "-p", "setup");
        awaitCause("setup_app", ServiceCause.CRASH_LOOP);
        run.belt(0, "compose", "up", "-d", "-p", "setup");
        assertThat(run.err).contains("it keeps restarting");
    }

    @Test
    void anApplicationThatCrashesUntilItsDatabaseIsUpIsDeployed() throws IOException {
        var starts = new AtomicLong();
        cluster.tasks()
                .exit(FakeTask.ofService("late_app").and(_ -> starts.incrementAndGet() <= 2), 1);
        write("restart_policy: {delay: 50ms}, update_config: {monitor: 200ms}");
        run.belt(0, "stack", "deploy", "--resolve-image", "never", "late");
        awaitCause("late_app", ServiceCause.RESTARTED);
    }

    @Test
    void aContainerThatNeverStartedHasOneLineOfErrorAndNoLogs() throws IOException {
        cluster.tasks()
                .fail(
                        FakeTasks.Step.START,
                        FakeTask.ofService("shim_app"),
                        TaskStatus.START_FAILED
                                + "shim:\n\npthread_create failed\nSIGABRT: abort\ngoroutine 0 [idle]:\n");
        write("restart_policy: {delay: 50ms}");
        run.belt(1, "stack", "deploy", "--resolve-image", "never", "shim");
        assertThat(run.err)
                .contains("shim: pthread_create failed")
                .doesNotContain("SIGABRT", "belt logs");
        for (String line :
                List.of("why shim_app", "why " + cluster.leader().name(), "service ps shim_app")) {
            run.belt(0, line.split(" "));
            assertThat(run.out + run.err)
                    .contains("shim: pthread_create failed")
                    .doesNotContain("SIGABRT", "belt logs");
        }
        run.belt(0, "service", "ps", "-o", "json", "shim_app");
        assertThat(run.out).contains("SIGABRT");
    }

    @Test
    void aMissingHelloImageIsAwaitedOnlyIfAnAutoscalerCanUploadIt() throws IOException {
        write("restart_policy: {delay: 50ms}, update_config: {monitor: 200ms}");
        cluster.tasks()
                .fail(FakeTasks.Step.PREPARE, FakeTask.ofService("fixed_app"), "no such image");
        run.belt(1, "stack", "deploy", "--resolve-image", "never", "fixed");

        GroupPolicy defaults = GroupPolicy.NONE;
        var policy =
                new GroupPolicy(
                        List.of(),
                        GroupPolicy.Controller.SERVICE,
                        defaults.budget(),
                        defaults.replacements(),
                        defaults.down(),
                        defaults.idle());
        cluster.api().resources().put(GroupPolicy.KIND, GroupPolicy.NAME, policy);
        try {
            var attempts = new AtomicLong();
            cluster.tasks()
                    .fail(
                            FakeTasks.Step.PREPARE,
                            FakeTask.ofService("scaled_app")
                                    .and(_ -> attempts.incrementAndGet() <= 20),
                            "no such image");
            run.belt(0, "stack", "deploy", "--resolve-image", "never", "scaled");
        } finally {
            cluster.api().resources().remove(GroupPolicy.KIND, GroupPolicy.NAME);
        }
    }

    @Test
    void aDrainedTaskThatIsNotRestartedIsNotStarting() throws IOException {
        deploy("drained", "restart_policy: {condition: none}");
        cluster.awaitRunning("drained_app", 1);
        setAvailability(Availability.DRAIN);
        try {
            awaitCause("drained_app", ServiceCause.NOT_RESTARTED);
        } finally {
            setAvailability(Availability.ACTIVE);
        }
        assertAllName(ServiceCause.NOT_RESTARTED, "drained", "a task was stopped");
    }

    private void setAvailability(Availability availability) {
        cluster.api()
                .nodes()
                .change(cluster.leader().id(), spec -> spec.withAvailability(availability));
    }

    /// @return the text that every view must show
    private String provoke(ServiceCause cause, String stack) throws IOException {
        String name = stack + "_app";
        return switch (cause) {
            case CRASH_LOOP -> {
                cluster.tasks().exit(FakeTask.ofService(name), 3);
                deploy(stack, "restart_policy: {delay: 50ms}");
                yield "keeps restarting: task: non-zero exit (3)";
            }
            case UNHEALTHY -> {
                cluster.tasks().unhealthy(FakeTask.ofService(name), "replaying the log");
                deploy(stack, "");
                yield "has not become healthy: the health check fails: replaying the log";
            }
            case REJECTED -> {
                cluster.tasks()
                        .fail(FakeTasks.Step.PREPARE, FakeTask.ofService(name), "no such image");
                deploy(stack, "restart_policy: {delay: 50ms}");
                yield "keeps being rejected: no such image";
            }
            case NOT_RESTARTED -> {
                cluster.tasks().exit(FakeTask.ofService(name), 3);
                deploy(stack, "restart_policy: {delay: 1ms, max_attempts: 1}");
                yield "allows no further attempt: task: non-zero exit (3)";
            }
            case JOB_FAILED -> {
                cluster.tasks().exit(FakeTask.ofService(name), 3);
                deploy(stack, "mode: replicated-job, restart_policy: {condition: none}");
                yield "failed: task: non-zero exit (3)";
            }
            case UNSCHEDULABLE -> {
                deploy(stack, "placement: {constraints: [node.hostname==none]}");
                yield "cannot start: no suitable node";
            }
            case NODE_DOWN -> {
                TestNode worker = cluster.addWorker();
                deploy(stack, "placement: {constraints: [node.role==worker]}");
                cluster.awaitRunning(name, 1);
                var id = new NodeId(worker.id());
                worker.kill();
                propose(new Action.SetNodeDown(id, true, "heartbeat failure"));
                yield "its node is down";
            }
            case UPDATE_PAUSED -> pause(stack, " due to failure or early termination of task 1");
            case IMAGE_UNAVAILABLE -> pause(stack, UpdateStatus.PULL_FAILED + "node1: denied");
            case VOLUME_IN_USE ->
                    pause(stack, UpdateStatus.VOLUME_IN_USE + "container shell on node1");
            default -> throw new AssertionError("no scenario for " + cause);
        };
    }

    /// Stores the status directly, because fake machines neither pull images nor run other containers.
    private String pause(String stack, String reason) throws IOException {
        cluster.tasks().hang(FakeTasks.Step.START, FakeTask.ofService(stack + "_app"));
        deploy(stack, "");
        var status =
                new UpdateStatus(
                        UpdateStatus.State.PAUSED, clock.instant(), null, "update paused" + reason);
        store(cluster.api().services().require(stack + "_app"), status);
        return status.message();
    }

    private void store(ServiceSummary service, UpdateStatus status) {
        propose(new Action.SetUpdateStatus(new ServiceId(service.id()), status));
    }

    private void propose(Action action) {
        cluster.leader().manager().raft().propose(List.of(action)).join();
    }

    private void write(String settings) throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "services: {app: {image: hello, deploy: {" + settings + "}}}");
    }

    private void deploy(String stack, String settings) throws IOException {
        write(settings);
        run.belt(0, "stack", "deploy", "-d", "--resolve-image", "never", stack);
    }

    private static ServiceCause causeIn(ClusterOverview overview, String name) {
        return overview.verdicts().getOrDefault(name, ServiceVerdict.HEALTHY).cause();
    }

    private void awaitCause(String name, ServiceCause cause) {
        Await.until(
                "the leader finds " + cause,
                () -> causeIn(cluster.api().system().overview(), name),
                cause::equals);
    }

    private void assertAllName(ServiceCause cause, String stack, String text) {
        String name = stack + "_app";
        String remedy = cause.remedy(name);
        awaitCause(name, cause);

        run.belt(0, "dashboard", "-o", "json");
        assertThat(run.out).contains(text, remedy);

        run.belt(0, "why", "-o", "json", name);
        assertThat(run.out)
                .contains(
                        text,
                        "\"verdict\": \"failing\"",
                        "\"cause\": \"" + cause.id() + "\"",
                        cause.findFix(name).orElse(""));

        Await.until(
                "an alert names the cause",
                () -> {
                    skippedSeconds.addAndGet(5);
                    return cluster.api().health().problems();
                },
                problems ->
                        problems.stream()
                                .anyMatch(each ->
                                        each.owner().equals(name)
                                                && each.message().contains(text)
                                                && each.command().equals(remedy)));

        // A fast clock shortens the time that the command allows for a cause to clear.
        Instant start = clock.instant();
        run.clock =
                () ->
                        start.plus(
                                Duration.between(start, clock.instant())
                                        .multipliedBy(cause.isLoop() ? 1 : 50));
        ServiceSummary before = cluster.api().services().require(name);
        var deployment =
                CompletableFuture.runAsync(
                        () -> run.belt(1, "stack", "deploy", "--resolve-image", "never", stack));
        if (before.isPausedByObstacle()) {
            Await.until(
                    "the deployment retries the update",
                    () -> !cluster.api().services().require(name).isPausedByObstacle());
            store(before, before.updateStatus().orElseThrow());
        }
        deployment.join();
        assertThat(run.err).contains(text, remedy);
    }
}
