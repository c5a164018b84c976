package belt.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests namespaces and control groups on the real kernel. All names contain the test's pid.
class KernelIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String NAME = "blt" + ProcessHandle.current().pid();

    private final ControlGroup group =
            CgroupLayout.detect(MountTable.own()).group("belt-test/" + NAME);

    @BeforeEach
    void needsRoot() {
        Assumptions.assumeTrue(
                Capabilities.own()
                        .missing(Capabilities.Right.SYS_ADMIN, Capabilities.Right.NET_ADMIN)
                        .isEmpty(),
                "namespaces and control groups need root: sudo ./mvnw verify");
        Needs.program("ip", "iproute2");
    }

    @AfterEach
    void clean() throws InterruptedException {
        if (NetNamespace.named(NAME).exists()) {
            Command.of("ip", "netns", "del", NAME).run();
        }
        group.kill(TIMEOUT);
        group.remove(TIMEOUT);
        assertThat(group.exists()).isFalse();
    }

    @Test
    void workInANamespaceAndItsChildrenSeeNothingElse() throws InterruptedException {
        Command.of("ip", "netns", "add", NAME).output();
        String inside = Command.of("ip", "-o", "link").in(NetNamespace.named(NAME)).output();
        assertThat(inside.lines()).hasSizeLessThan(10).first().asString().contains("lo:");
        Command.of("ip", "-n", NAME, "link", "add", "only-here", "type", "bridge").output();
        assertThat(Command.of("ip", "link").in(NetNamespace.named(NAME)).output())
                .contains("only-here");
        assertThat(Command.of("ip", "link").output())
                .as("neither this thread nor a carrier was moved")
                .doesNotContain("only-here");
    }

    /// A carrier in the namespace would take any virtual thread there, with its sockets and programs.
    @Test
    void noThreadStaysInANamespace() throws Exception {
        Command.of("ip", "netns", "add", NAME).output();
        NetNamespace namespace = NetNamespace.named(NAME);
        Command program = Command.of("sleep", "0.05").in(namespace);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<String> work = () -> namespace.call(() -> "") + program.output();
            for (Future<String> each : threads.invokeAll(Collections.nCopies(40, work))) {
                each.get();
            }
        }
        String inode = "net:[" + Files.getAttribute(namespace.file(), "unix:ino") + "]";
        String list = "readlink /proc/" + ProcessHandle.current().pid() + "/task/*/ns/net";
        assertThat(Command.of("sh", "-c", list).run().out()).contains("net:").doesNotContain(inode);
        assertThatThrownBy(() -> namespace.call(() -> Command.of("true").run()))
                .hasRootCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    void aNamespacesSettingsAreItsOwn() throws InterruptedException {
        Command.of("ip", "netns", "add", NAME).output();
        String key = "net.ipv4.tcp_keepalive_time";
        String before = Sysctl.own().find(key).orElseThrow();
        String inside =
                NetNamespace.named(NAME)
                        .call(() -> {
                            Sysctl.own().set(key, "4711");
                            return Sysctl.own().find(key).orElseThrow();
                        });
        assertThat(inside).isEqualTo("4711");
        assertThat(Sysctl.own().find(key)).contains(before);
    }

    @Test
    void aHeldNamespaceGetsItsNameBack() throws InterruptedException {
        Command.of("ip", "netns", "add", NAME).output();
        Command.of("ip", "-n", NAME, "link", "add", "name", "mine", "type", "bridge").output();
        try (var held = HeldNamespace.of(NetNamespace.named(NAME))) {
            Command.of("ip", "netns", "del", NAME).output();
            assertThat(NetNamespace.named(NAME).exists()).isFalse();
            held.restore();
        }
        assertThat(Command.of("ip", "-n", NAME, "link").output()).contains("mine");
    }

    @Test
    void passesFailuresOfTheWorkOnAndNamesAMissingNamespace() throws InterruptedException {
        Command.of("ip", "netns", "add", NAME).output();
        assertThatThrownBy(() -> Command.of("false").in(NetNamespace.named(NAME)).output())
                .isInstanceOf(BeltException.OperationFailed.class)
                .hasMessageStartingWith("false exited with status 1");
        assertThatThrownBy(() -> NetNamespace.named("no-such").call(() -> 1))
                .hasMessageContaining("/run/netns/no-such cannot be entered");
        assertThatThrownBy(() -> Command.of("true").in(NetNamespace.named("no-such")).run())
                .hasMessageContaining("/run/netns/no-such cannot be entered");
        assertThatThrownBy(() -> Command.of("no-such").in(NetNamespace.named(NAME)).run())
                .hasMessage("no-such cannot be started");
        assertThat(NetNamespace.of(ProcessHandle.current().pid()).exists()).isTrue();
    }

    @Test
    void aGroupLimitsFreezesAndKillsWhatIsInIt() throws IOException, InterruptedException {
        group.create(new CgroupLimits(64 << 20, 500, 50));
        group.create(new CgroupLimits(128 << 20, 500, 50));
        group.create(new CgroupLimits(32 << 20, 500, 50));
        Process shell =
                new ProcessBuilder("sh", "-c", "read go; while :; do sleep 0.01; done").start();
        group.add(shell.pid());
        shell.getOutputStream().write('\n');
        shell.getOutputStream().flush();
        assertThat(group.processes()).contains(shell.pid());
        group.freeze();
        Deadline.in(TIMEOUT).await(Duration.ofMillis(5), () -> frozen());
        group.thaw();
        group.kill(TIMEOUT);
        assertThat(group.processes()).isEmpty();
        assertThat(shell.waitFor()).isEqualTo(137);
        assertThat(limits()).contains(Integer.toString(32 << 20));
    }

    @Test
    void killsTheProcessesOfAFrozenSubgroup() throws IOException, InterruptedException {
        ControlGroup paused =
                CgroupLayout.detect(MountTable.own()).group("belt-test/" + NAME + "/paused");
        paused.create(CgroupLimits.NONE);
        Process process = new ProcessBuilder("cat").start();
        paused.add(process.pid());
        paused.freeze();
        try {
            group.kill(TIMEOUT);
        } finally {
            paused.thaw();
        }
        assertThat(process.waitFor()).isEqualTo(137);
    }

    /// Removing the last group of a parent removes the parent, possibly while another group is being created in it.
    @Test
    void groupsComeAndGoBesideEachOther() throws Exception {
        CgroupLayout layout = CgroupLayout.detect(MountTable.own());
        try (var threads = Executors.newFixedThreadPool(4)) {
            var all = new ArrayList<Future<?>>();
            for (int thread = 0; thread < 4; thread++) {
                ControlGroup own = layout.group("belt-race-" + NAME + "/" + thread);
                all.add(
                        threads.submit(() -> {
                            for (int i = 0; i < 100; i++) {
                                own.create(CgroupLimits.NONE);
                                own.remove(Duration.ofSeconds(5));
                            }
                            return null;
                        }));
            }
            for (Future<?> each : all) {
                each.get();
            }
        }
        assertThat(layout.group("belt-race-" + NAME).exists()).isFalse();
    }

    @Test
    void groupsBelowAreRemovedToo() throws IOException, InterruptedException {
        group.create(CgroupLimits.NONE);
        for (Path folder : group.folders()) {
            Files.createDirectories(folder.resolve("inner/most"));
        }
        group.remove(TIMEOUT);
        assertThat(group.exists()).isFalse();
        group.remove(TIMEOUT);
    }

    private boolean frozen() {
        return group.folders().stream()
                .anyMatch(folder ->
                        PseudoFile.read(folder.resolve("freezer.state"))
                                        .equals(java.util.Optional.of("FROZEN"))
                                || PseudoFile.read(folder.resolve("cgroup.events"))
                                        .orElse("")
                                        .contains("frozen 1"));
    }

    private List<String> limits() {
        return group.folders().stream()
                .flatMap(folder ->
                        java.util.stream.Stream.of("memory.limit_in_bytes", "memory.max")
                                .flatMap(file -> PseudoFile.read(folder.resolve(file)).stream()))
                .toList();
    }
}
