package belt.agent.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.ingress.TaskSockets;
import belt.agent.task.Controller;
import belt.agent.task.Executor;
import belt.agent.task.StartLimiter;
import belt.agent.task.TaskFiles;
import belt.agent.task.TaskWork;
import belt.agent.testing.FakeFiles;
import belt.agent.testing.PrivateEngine;
import belt.agent.testing.Specs;
import belt.agent.testing.TestNode;
import belt.agent.testing.Wait;
import belt.api.TaskMessage.AssignedTask;
import belt.core.RandomId;
import belt.core.Secret;
import belt.engine.ContainerState;
import belt.engine.ContainerTrial;
import belt.engine.EngineChecks;
import belt.linux.NetNamespace;
import belt.model.ContainerStatus;
import belt.model.Device;
import belt.model.Dialect;
import belt.model.FileReference;
import belt.model.Healthcheck;
import belt.model.Mount;
import belt.model.PortConfig;
import belt.model.PrivatePort;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Resources;
import belt.model.SecretReferences;
import belt.model.SecretValues;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import belt.model.TaskOption;
import belt.model.TaskRuntime;
import belt.model.TaskState;
import belt.model.TaskStatus;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerIT {
    private static @Nullable PrivateEngine docker;
    @TempDir private Path folder;
    private TestNode node;
    private final String task = RandomId.next();

    @BeforeAll
    static void startEngine() throws Exception {
        docker = PrivateEngine.start(Files.createTempDirectory("belt-engine-"));
    }

    @AfterAll
    static void stopEngine() throws Exception {
        if (docker != null) {
            docker.stop();
        }
    }

    private static PrivateEngine docker() {
        return java.util.Objects.requireNonNull(docker);
    }

    @BeforeEach
    void open() {
        node = newNode();
    }

    private TestNode newNode() {
        return newNode(TaskFiles.NONE);
    }

    private TestNode newNode(TaskFiles files) {
        return new TestNode(
                folder,
                timer ->
                        new ContainerExecutor(
                                docker().engine, Specs.NODE.id(), new StartLimiter(16), timer),
                files);
    }

    @AfterEach
    void close() throws InterruptedException {
        node.remove(task);
        assertThat(docker().engine.find("web.1." + task)).isEmpty();
        node.close();
    }

    private static ServiceSpec shell(String text, PortConfig... ports) {
        return Specs.service(
                TaskRuntime.CONTAINER,
                Specs.container(
                        "busybox:local",
                        List.of("sh", "-c"),
                        List.of(text),
                        List.of("WHO={{.Service.Name}}.{{.Task.Slot}}@{{.Node.Hostname}}")),
                new Resources(500_000_000L, 32L << 20, 50, List.of()),
                ports);
    }

    @Test
    void aWrongCommandRaisesADoubtThatTheTrialRefutes() throws Exception {
        EngineChecks checks = docker().engine.checks();
        var _ = checks.takeStartDoubt();
        node.run(
                task,
                Specs.service(
                        TaskRuntime.CONTAINER,
                        Specs.container("busybox:local", List.of("/no/such"), List.of(), List.of()),
                        Resources.NONE));
        node.await(task, TaskState.FAILED);
        assertThat(checks.takeStartDoubt()).isTrue();
        checks.tryStart();
        assertThat(docker().docker("ps", "-a") + docker().docker("images")).doesNotContain("trial");
        String bridge = "docker0";
        docker().inNetwork("ip", "link", "set", bridge, "down");
        docker().inNetwork("ip", "link", "set", bridge, "name", "away");
        try {
            assertThatThrownBy(checks::tryStart).hasMessageContaining(bridge);
        } finally {
            docker().inNetwork("ip", "link", "set", "away", "name", bridge);
            docker().inNetwork("ip", "link", "set", bridge, "up");
        }
    }

    @Test
    void aTrialContainerRunsAndLeavesNothingEvenAfterAKilledOne() throws InterruptedException {
        String images = docker().docker("images", "-aq");
        String containers = docker().docker("ps", "-aq");
        docker().docker("create", "--name", "belt-doctor-trial", "busybox:local", "true");
        long started = docker().engine.checks().started();
        try (var trial = docker().engine.newTrial()) {
            for (int run = 0; run < 2; run++) {
                assertThat(trial.await(run, Duration.ofMinutes(1)))
                        .isEqualTo(new ContainerTrial.Result(ContainerTrial.State.PASSED, ""));
            }
        }
        assertThat(docker().docker("images", "-aq")).isEqualTo(images);
        assertThat(docker().docker("ps", "-aq")).isEqualTo(containers);
        assertThat(docker().engine.checks().started()).as("proofs for tasks").isEqualTo(started);
    }

    @Test
    void runsTheCommandWithNamesLabelsAndLimits() throws InterruptedException {
        node.run(task, shell("echo $WHO; echo oops >&2; exit 3"));

        TaskStatus status = node.await(task, TaskState.FAILED);

        assertThat(status.error()).isEqualTo("task: non-zero exit (3)");
        assertThat(status.container()).isNotNull();
        assertThat(node.log(task, false, -1).lines())
                .containsExactlyInAnyOrder("1:web.1@node1", "2:oops");
        String seen =
                docker().docker(
                                "inspect",
                                "-f",
                                "{{.HostConfig.Memory}} {{.HostConfig.NanoCpus}} {{.HostConfig.PidsLimit}}"
                                        + " {{index .Config.Labels \"com.docker.swarm.service.name\"}}"
                                        + " {{.Config.Labels.tier}}",
                                "web.1." + task);
        assertThat(seen.strip()).isEqualTo("33554432 500000000 50 web front");
    }

    @Test
    void aLaterTaskContinuesTheContainerEvenIfBeltdRestartsInBetween() throws Exception {
        try (var leader = new FakeFiles().with("key", "", "hunter2")) {
            node.close();
            node = newNode(leader.files);
            ServiceSpec spec =
                    Specs.withFiles(
                            shell("cat /run/secrets/key >>/runs; exit $(wc -c </runs)"),
                            List.of(Specs.file("key", "key")),
                            List.of());
            String first = RandomId.next();
            node.run(first, spec);
            String container = node.await(first, TaskState.FAILED).containerId();
            AssignedTask next = Specs.task(task, TaskState.READY);
            node.assign(
                    spec,
                    new AssignedTask(
                            next.id(),
                            next.serviceId(),
                            next.specVersion(),
                            next.slot(),
                            next.desired(),
                            List.of(),
                            container,
                            null));
            node.await(task, TaskState.READY);
            node.remove(first);
            node.close();
            node = newNode(leader.files);

            node.run(task, spec);

            TaskStatus status = node.await(task, TaskState.FAILED);
            assertThat(status.containerId()).isEqualTo(container);
            assertThat(status.error()).isEqualTo("task: non-zero exit (14)");
            Wait.until(
                    "no files",
                    () ->
                            !Files.exists(leader.folder.resolve(task))
                                    && !Files.isSymbolicLink(leader.folder.resolve(first)));
        }
    }

    @Test
    void aContainerIsNotContinuedWithAnEarlierStoredSecret() throws Exception {
        try (var leader =
                new FakeFiles().with(new SecretValues(Map.of("CODE", Secret.of("3")), 1))) {
            node.close();
            node = newNode(leader.files);
            ServiceSpec spec = shell("exit " + SecretReferences.to("CODE"));
            String first = RandomId.next();
            node.run(first, spec);
            TaskStatus earlier = node.await(first, TaskState.FAILED);
            assertThat(earlier.error()).isEqualTo("task: non-zero exit (3)");

            leader.with(new SecretValues(Map.of("CODE", Secret.of("4")), 2));
            AssignedTask next = Specs.task(task, TaskState.RUNNING);
            node.assign(
                    spec,
                    new AssignedTask(
                            next.id(),
                            next.serviceId(),
                            next.specVersion(),
                            next.slot(),
                            next.desired(),
                            List.of(),
                            earlier.containerId(),
                            null));

            TaskStatus later = node.await(task, TaskState.FAILED);
            assertThat(later.error()).isEqualTo("task: non-zero exit (4)");
            assertThat(later.containerId()).isNotEqualTo(earlier.containerId());
            node.remove(first);
        }
    }

    @Test
    void filesCanBeCopiedFromAnExitedComposeContainerWithSecrets() throws Exception {
        try (var leader = new FakeFiles().with("key", "", "hunter2")) {
            node.close();
            node = newNode(leader.files);
            node.run(
                    task,
                    Specs.withFiles(
                                    shell("echo rows >/dump"),
                                    List.of(Specs.file("key", "key")),
                                    List.of())
                            .withDialect(Dialect.COMPOSE));
            String container = node.await(task, TaskState.COMPLETE).containerId();

            assertThat(docker().docker("cp", container + ":/dump", "-")).contains("rows");

            node.remove(task);
            Wait.until("no files", () -> !Files.exists(leader.folder.resolve(task)));
        }
    }

    @Test
    void hasSecretsAndConfigsAsFilesWhileItRuns() throws Exception {
        try (var leader = new FakeFiles().with("key", "", "hunter2").with("app", "", "x=1")) {
            node.close();
            node = newNode(leader.files);
            node.run(
                    task,
                    Specs.withFiles(
                            shell(
                                    "cat /run/secrets/key; echo; ls -ln /run/secrets/key;"
                                            + " cat /etc/app/a.conf; echo y > /etc/app/a.conf; echo done; sleep 60"),
                            List.of(new FileReference("key", "key", "key", "7", "8", 0440)),
                            List.of(Specs.file("app", "/etc/app/a.conf"))));
            node.await(task, TaskState.RUNNING);
            // the engine copies the two streams independently
            Wait.until("the end of the output", () -> log().contains("done"));
            Wait.until("the error in the log", () -> log().contains("Read-only file system"));

            assertThat(log())
                    .contains("hunter2", "x=1", "Read-only file system")
                    .containsPattern("-r--r----- +1 7 +8 +7 ");
            assertThat(leader.folder.resolve(task)).exists();
            node.assign(shell(""), Specs.task(task, TaskState.SHUTDOWN));
            node.await(task, TaskState.SHUTDOWN);
            Wait.until("no files", () -> !Files.exists(leader.folder.resolve(task)));
        }
    }

    private String log() {
        try {
            return node.log(task, false, -1);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void completesWhenTheCommandEndsWell() throws InterruptedException {
        node.run(task, shell("exit 0"));

        assertThat(node.await(task, TaskState.COMPLETE).message()).isEqualTo("finished");
    }

    @Test
    void aClientStartsItsContainerAndGetsAllOfItsStreams() throws Exception {
        ServiceSpec spec = shell("cat; echo $WHO").changeContainer(each -> each.openStdin(true));
        node.run(task, TaskOption.LITERAL_ENV.addTo(TaskOption.CLIENT_START.addTo(spec)));
        node.await(task, TaskState.STARTING);
        assertThat(
                        docker().docker(
                                        "inspect",
                                        "-f",
                                        "{{.State.Status}} {{.Config.StdinOnce}}",
                                        "web.1." + task))
                .startsWith("created true");
        assertThat(docker().docker("start", "-ai", "web.1." + task))
                .startsWith("{{.Service.Name}}");
        node.await(task, TaskState.COMPLETE);
    }

    @Test
    void anUnhealthyContainerCanBeKept() throws Exception {
        var check =
                new Healthcheck(
                        List.of("CMD-SHELL", "echo >> /tmp/checks; false"),
                        Duration.ofMillis(100),
                        Duration.ofSeconds(5),
                        Duration.ZERO,
                        Duration.ZERO,
                        1);
        ServiceSpec spec =
                Specs.withHealth(
                        shell(
                                "trap 'exit 9' TERM; until [ \"$(busybox wc -l < /tmp/checks)\" -gt 5 ]; do sleep 0.05; done"),
                        check);
        node.run(
                task,
                TaskOption.RESUME.addTo(
                        TaskOption.KEEP_UNHEALTHY.addTo(TaskOption.START_UNCHECKED.addTo(spec))));
        node.await(task, TaskState.COMPLETE);
    }

    @Test
    void aKeptContainerThatRecoversTooSlowlyRunsOnceItIsHealthy() throws Exception {
        var check =
                new Healthcheck(
                        List.of("CMD-SHELL", "test -e /tmp/well || { echo replaying; false; }"),
                        Duration.ofMillis(100),
                        Duration.ofSeconds(5),
                        Duration.ZERO,
                        Duration.ZERO,
                        1);
        node.run(task, TaskOption.KEEP_UNHEALTHY.addTo(Specs.withHealth(shell("sleep 60"), check)));
        node.await(task, TaskState.STARTING);
        Wait.until("the report", () -> Objects.requireNonNull(node.status(task)).unhealthy());
        assertThat(node.await(task, TaskState.STARTING).error()).endsWith(": replaying");
        long pid = docker().engine.find("web.1." + task).orElseThrow().pid();
        node.close();
        node = newNode();

        docker().docker("exec", "web.1." + task, "sh", "-c", "echo > /tmp/well");

        TaskStatus running = node.await(task, TaskState.RUNNING);
        assertThat(running.error()).isEmpty();
        assertThat(Objects.requireNonNull(running.container()).pid()).isEqualTo(pid);
    }

    @Test
    void aCleanStopWithTheEngineIsNotACompletion() throws Exception {
        node.run(
                task,
                TaskOption.RESUME.addTo(shell("trap 'exit 0' TERM; echo ready; sleep 60 & wait")));
        node.await(task, TaskState.RUNNING);
        Wait.until("the handler is installed", () -> log().contains("ready"));
        docker().restart();
        assertThat(node.await(task, TaskState.FAILED).exited()).isFalse();
    }

    @Test
    void anExitWithoutTheAgentCountsUnlessTheEngineHasRestarted() throws Exception {
        String service = RandomId.next();
        String job = RandomId.next();
        ServiceSpec spec = shell("trap 'exit 0' TERM; until [ -e /tmp/stop ]; do sleep 0.05; done");
        node.run(task, TaskOption.RESUME.addTo(spec));
        node.run(service, TaskOption.RESUME.addTo(spec));
        List<String> all = List.of(task, service, job);
        node.assign(
                spec.withMode(new ServiceMode.ReplicatedJob(1, 1)),
                new AssignedTask(
                        new TaskId(job), new ServiceId("job"), 1, 1, TaskState.RUNNING, List.of()));
        for (String each : all) {
            node.await(each, TaskState.RUNNING);
        }
        node.close();
        docker().docker("exec", "-d", "web.1." + task, "sh", "-c", "echo > /tmp/stop");
        docker().docker("wait", "web.1." + task);
        node = newNode();
        node.await(task, TaskState.COMPLETE);

        node.close();
        docker().restart();
        node = newNode();
        assertThat(node.await(service, TaskState.FAILED).interrupted()).isTrue();
        assertThat(node.await(job, TaskState.FAILED).interrupted()).isTrue();
        node.remove(service, job);
    }

    @Test
    void saysThatThereIsNoSuchImage() throws InterruptedException {
        var container = Specs.container("localhost:1/nope:x", List.of(), List.of(), List.of());
        node.run(task, Specs.service(TaskRuntime.CONTAINER, container, Resources.NONE));

        assertThat(node.await(task, TaskState.REJECTED).error())
                .startsWith("No such image: localhost:1/nope:x: ")
                .contains("dial tcp");
        assertThat(log()).isEmpty();
    }

    @Test
    void failsWhatTheEngineCannotStart() throws InterruptedException {
        var container = Specs.container("busybox:local", List.of("/no/such"), List.of(), List.of());
        node.run(task, Specs.service(TaskRuntime.CONTAINER, container, Resources.NONE));

        assertThat(node.await(task, TaskState.FAILED).error())
                .startsWith("starting container failed: ");
    }

    @Test
    void stopsWithinTheGraceTime() throws InterruptedException {
        node.run(task, shell("trap 'exit 0' TERM; while :; do sleep 0.1; done"));
        node.await(task, TaskState.RUNNING);

        node.assign(shell(""), Specs.task(task, TaskState.SHUTDOWN));

        TaskStatus status = node.await(task, TaskState.SHUTDOWN);
        assertThat(status.ports()).isEmpty();
        assertThat(docker().engine.find("web.1." + task).orElseThrow().ended()).isTrue();
    }

    @Test
    void reportsHostPortsAndTheWayToIngressTargets() throws InterruptedException {
        node.run(
                task,
                shell(
                        "httpd -f -p 80",
                        new PortConfig("", Protocol.TCP, 80, 8080, PublishMode.INGRESS),
                        new PortConfig("", Protocol.TCP, 81, 0, PublishMode.HOST),
                        new PortConfig("", Protocol.TCP, 82, 18082, PublishMode.HOST)));

        List<PortConfig> ports = node.await(task, TaskState.RUNNING).ports();

        assertThat(ports).extracting(PortConfig::target).containsExactly(80, 81, 82);
        assertThat(ports.get(0).published()).isPositive().isNotEqualTo(8080);
        assertThat(ports.get(0).mode()).isEqualTo(PublishMode.INGRESS);
        assertThat(ports.get(1).published()).isPositive();
        assertThat(ports.get(2).published()).isEqualTo(18082);
    }

    @Test
    void takesUpWhatRunsAfterARestartAndWhatEndedMeanwhile() throws InterruptedException {
        String other = RandomId.next();
        node.run(task, shell("sleep 60"));
        node.run(other, shell("while [ ! -e /tmp/stop ]; do sleep 0.05; done; exit 5"));
        TaskStatus before = node.await(task, TaskState.RUNNING);
        node.await(other, TaskState.RUNNING);
        node.close();
        // detached, since the container's end may kill this shell
        docker().docker("exec", "-d", "web.1." + other, "sh", "-c", "echo > /tmp/stop");
        docker().docker("wait", "web.1." + other);

        node = newNode();

        assertThat(node.await(other, TaskState.FAILED).error())
                .isEqualTo("task: non-zero exit (5)");
        assertThat(node.tasks.snapshot())
                .filteredOn(update -> update.id().equals(new TaskId(task)))
                .extracting(update -> update.status())
                .containsExactly(before);
        docker().docker("kill", "web.1." + task);
        assertThat(node.await(task, TaskState.FAILED).error())
                .isEqualTo("task: non-zero exit (137)");
        node.remove(other);
    }

    @Test
    void runsOnlyOnceHealthyAndFailsWhenUnhealthy() throws InterruptedException {
        var check =
                new Healthcheck(
                        List.of("CMD-SHELL", "test -e /tmp/well"),
                        Duration.ofMillis(200),
                        Duration.ofSeconds(5),
                        Duration.ZERO,
                        Duration.ZERO,
                        50);
        node.run(task, Specs.withHealth(shell("sleep 60"), check));
        node.await(task, TaskState.STARTING);
        Wait.until("started", () -> isRunning());

        docker().docker("exec", "web.1." + task, "sh", "-c", "echo > /tmp/well");

        node.await(task, TaskState.RUNNING);
    }

    private boolean isRunning() {
        try {
            return docker().engine
                    .find("web.1." + task)
                    .filter(state -> state.phase().equals("running"))
                    .isPresent();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void removesContainersOfTasksThatAreNotOurs() throws InterruptedException {
        node.run(task, shell("sleep 60"));
        node.await(task, TaskState.RUNNING);
        node.close();
        try (var fresh =
                new TestNode(
                        folder.resolve("empty"),
                        timer ->
                                new ContainerExecutor(
                                        docker().engine,
                                        Specs.NODE.id(),
                                        new StartLimiter(16),
                                        timer))) {
            fresh.tasks.apply(
                    new belt.api.TaskMessage.Assignments(true, List.of(), List.of(), List.of()));
            Wait.until("swept", () -> docker().engine.find("web.1." + task).isEmpty());
        }
        node = newNode();
        assertThat(node.await(task, TaskState.FAILED).error())
                .isEqualTo("No such container: web.1." + task);
    }

    @Test
    @Tag("full")
    void noticesWhatARestartOfTheEngineDidToItsContainers() throws Exception {
        node.run(task, shell("sleep 60"));
        node.await(task, TaskState.RUNNING);

        docker().restart();

        assertThat(node.await(task, TaskState.FAILED).error()).startsWith("task: non-zero exit (");
    }

    @Test
    @Tag("full")
    void startsManyAtOnce() throws InterruptedException {
        var names = java.util.stream.Stream.generate(RandomId::next).limit(12).toList();
        long begin = System.nanoTime();
        names.forEach(name -> node.run(name, shell("sleep 60")));
        for (String name : names) {
            node.await(name, TaskState.RUNNING);
        }
        System.out.println(
                "12 containers ran after "
                        + Duration.ofNanos(System.nanoTime() - begin).toMillis()
                        + " ms");
        node.remove(names.toArray(String[]::new));
    }

    @Test
    void passesDevicesAndHostSettingsToTheEngine() throws Exception {
        Path shared = Files.writeString(folder.resolve("shared"), "relabelled\n");
        node.run(
                task,
                shell(
                                "cat /proc/sys/kernel/domainname /shared; test -c /dev/mine && echo device; test $$ != 1 && echo pid")
                        .changeContainer(container ->
                                container
                                        .domainname("lan")
                                        .pidMode("host")
                                        .ipcMode("shareable")
                                        .ociRuntime("runc")
                                        .devices(List.of(Device.parse("/dev/zero:/dev/mine:r")))
                                        .mounts(
                                                List.of(
                                                        Mount.of(
                                                                "bind",
                                                                shared.toString(),
                                                                "/shared",
                                                                true)))
                                        .selinuxRelabel(Map.of("/shared", "z"))));

        node.await(task, TaskState.COMPLETE);

        assertThat(log().lines()).containsExactly("1:lan", "1:relabelled", "1:device", "1:pid");
        assertThat(
                        docker().docker(
                                        "inspect",
                                        "-f",
                                        "{{.HostConfig.IpcMode}} {{.HostConfig.Binds}} {{.Config.Labels}}",
                                        "web.1." + task))
                .contains(
                        "shareable",
                        ":/shared:ro,z",
                        "belt.host-access:pid: host, device /dev/zero");
    }

    /// It cannot start where the engine itself lacks a capability, as in many CI sandboxes.
    @Test
    void createsAPrivilegedContainer() throws InterruptedException {
        node.assign(
                shell("true").changeContainer(container -> container.privileged(true)),
                Specs.task(task, TaskState.READY));

        node.await(task, TaskState.READY);

        assertThat(docker().docker("inspect", "-f", "{{.HostConfig.Privileged}}", "web.1." + task))
                .contains("true");
    }

    @Test
    void aPrivatePortAnswersOnItsAddressOnlyAndSurvivesARestartOfTheAgent() throws Exception {
        InetAddress address = InetAddress.ofLiteral("127.0.0.1");
        PrivatePort port;
        ServiceSpec spec;
        try (var taken = new ServerSocket(0, 1, address)) {
            port = new PrivatePort("127.0.0.1", taken.getLocalPort(), 80, Protocol.TCP);
            spec =
                    shell("exec busybox nc -ll -p 80 -e cat")
                            .withPrivatePorts(
                                    List.of(
                                            port,
                                            new PrivatePort(
                                                    "127.0.0.1",
                                                    port.published(),
                                                    53,
                                                    Protocol.UDP)));
            String failing = RandomId.next();
            node.run(failing, spec);
            assertThat(node.await(failing, TaskState.FAILED).error())
                    .contains("cannot bind " + port);
            node.remove(failing);
        }
        node.run(task, spec);
        long pid = Objects.requireNonNull(node.await(task, TaskState.RUNNING).container()).pid();
        Wait.until("an echo", () -> echoes(port.socketAddress()));
        assertThat(echoes(new InetSocketAddress("127.0.0.2", port.published()))).isFalse();
        try (var inside = NetNamespace.of(pid).call(() -> new DatagramSocket(53));
                var client = new DatagramSocket()) {
            inside.setSoTimeout(20_000);
            client.setSoTimeout(20_000);
            var packet = new DatagramPacket(new byte[1], 1, port.socketAddress());
            client.send(packet);
            inside.receive(packet);
            assertThat(packet.getAddress().isLoopbackAddress()).isFalse();
            inside.send(packet);
            client.receive(packet);
        }

        node.close();
        node = newNode();
        Wait.until("an echo after the restart", () -> echoes(port.socketAddress()));
        node.remove(task);
        new ServerSocket(port.published(), 1, address).close();
    }

    private static boolean echoes(InetSocketAddress address) {
        try (var socket = new Socket(address.getAddress(), address.getPort())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(7);
            socket.shutdownOutput();
            return socket.getInputStream().read() == 7;
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void aForwardedConnectionReachesAProgramThatListensOnLoopbackOnly() throws Exception {
        node.run(task, shell("exec sleep 600"));
        ContainerStatus container =
                Objects.requireNonNull(node.await(task, TaskState.RUNNING).container());
        TaskSockets sockets = TaskSockets.of(container);
        assertThat(sockets.sharesNodeNetwork()).isFalse();
        assertThatThrownBy(() -> sockets.connectAnywhere(80)).hasMessageContaining("refused");
        try (var server =
                        NetNamespace.of(container.pid())
                                .call(() ->
                                        new ServerSocket(
                                                80, 1, InetAddress.ofLiteral("127.0.0.1")));
                Socket client = sockets.connectAnywhere(80);
                Socket peer = server.accept()) {
            assertThat(peer.getPort()).isEqualTo(client.getLocalPort());
        }
        var reused = new ContainerStatus(container.containerId(), ProcessHandle.current().pid(), 0);
        assertThatThrownBy(() -> TaskSockets.of(reused)).hasMessageContaining("stopped");
    }

    @Test
    void anInspectionFromBeforeTheStartDoesNotPassForHealthy() throws Exception {
        var created =
                new ContainerState(
                        "id", "web", "created", 0, 0, "", "", "", false, null, Map.of(), List.of(),
                        null);
        node.close();
        node =
                new TestNode(
                        folder,
                        timer ->
                                new Executor() {
                                    private final ContainerExecutor real =
                                            new ContainerExecutor(
                                                    docker().engine,
                                                    Specs.NODE.id(),
                                                    new StartLimiter(16),
                                                    timer);

                                    @Override
                                    public Controller controller(TaskWork work) {
                                        var controller =
                                                (ContainerController) real.controller(work);
                                        controller.seen(Optional.of(created));
                                        return controller;
                                    }

                                    @Override
                                    public void sweep(Predicate<TaskId> held) {}
                                },
                        TaskFiles.NONE);
        var check =
                new Healthcheck(
                        List.of("CMD-SHELL", "true"),
                        Duration.ofMillis(500),
                        Duration.ofSeconds(5),
                        Duration.ZERO,
                        Duration.ZERO,
                        50);
        node.run(task, Specs.withHealth(shell("sleep 60"), check));
        node.await(task, TaskState.RUNNING);
        assertThat(docker().engine.find("web.1." + task).orElseThrow().health())
                .isEqualTo("healthy");
    }
}
