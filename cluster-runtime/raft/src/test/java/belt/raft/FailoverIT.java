package belt.raft;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import belt.core.RandomId;
import belt.core.testkit.Ports;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Three managers in three processes, with the defaults of a daemon, killed with SIGKILL.
@Timeout(120)
@Tag("slow")
class FailoverIT {
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    @TempDir Path directory;
    private final String cluster = RandomId.next();
    private final List<Remote> managers = new ArrayList<>();
    private final List<Path> groups = new ArrayList<>();
    private Duration look = Duration.ofMillis(5);

    /// A manager process with its input and output lines.
    private final class Remote {
        final String id = RandomId.next();
        final int port = Ports.free();
        private Process process;
        private BufferedReader out;
        private BufferedWriter in;

        Remote(StartMode mode) throws IOException {
            start(mode);
        }

        void start(StartMode mode) throws IOException {
            process =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-XX:+UseSerialGC",
                                    "-XX:TieredStopAtLevel=1",
                                    "-Xmx64m",
                                    "--enable-native-access=ALL-UNNAMED",
                                    "--sun-misc-unsafe-memory-access=allow",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    ManagerProcess.class.getName(),
                                    cluster,
                                    id,
                                    Integer.toString(port),
                                    directory.resolve(id).toString(),
                                    mode.name())
                            .redirectError(
                                    ProcessBuilder.Redirect.appendTo(
                                            new File(directory.toFile(), id + ".log")))
                            .start();
            out = process.inputReader(StandardCharsets.UTF_8);
            in = process.outputWriter(StandardCharsets.UTF_8);
            assertThat(out.readLine()).isEqualTo("started");
        }

        String ask(String line) throws IOException {
            in.write(line + "\n");
            in.flush();
            String answer = out.readLine();
            if (answer == null) {
                throw new IOException(id + " has ended");
            }
            return answer;
        }

        boolean leads() {
            try {
                return process.isAlive() && ask("leads").equals("true");
            } catch (IOException _) {
                return false;
            }
        }

        void kill() throws InterruptedException {
            process.destroyForcibly();
            process.waitFor();
        }
    }

    @AfterEach
    void killAll() throws Exception {
        for (Remote each : managers) {
            each.kill();
        }
        while (!groups.isEmpty()) {
            Files.delete(groups.removeLast());
        }
    }

    private Remote leader() throws Exception {
        var found = new ArrayList<Remote>();
        boolean led =
                Deadline.in(Duration.ofSeconds(60))
                        .await(
                                look,
                                () -> {
                                    managers.stream()
                                            .filter(Remote::leads)
                                            .findFirst()
                                            .ifPresent(found::add);
                                    return !found.isEmpty();
                                });
        assertThat(led).as("somebody leads").isTrue();
        return found.getFirst();
    }

    private void formGroup() throws Exception {
        managers.add(new Remote(StartMode.NEW_CLUSTER));
        Remote first = leader();
        for (int i = 0; i < 2; i++) {
            var joiner = new Remote(StartMode.JOIN);
            managers.add(joiner);
            assertThat(first.ask("add " + joiner.id + " 127.0.0.1:" + joiner.port)).isEqualTo("ok");
        }
    }

    /// Holds a manager to 4% of a processor.
    private void starve(Remote manager) throws IOException {
        boolean unified = Files.exists(CGROUPS.resolve("cgroup.controllers"));
        Path group =
                Files.createDirectory(
                        (unified ? CGROUPS : CGROUPS.resolve("cpu"))
                                .resolve("belt-test-" + manager.id));
        groups.add(group);
        Files.writeString(group.resolve(unified ? "cpu.max" : "cpu.cfs_quota_us"), "4000");
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(manager.process.pid()));
    }

    @Test
    @Tag("full")
    @Timeout(240)
    void starvedManagersReplaceAKilledLeaderWithinAMinute() throws Exception {
        Assumptions.assumeTrue(
                "root".equals(System.getProperty("user.name")), "control groups need root");
        formGroup();
        Remote first = leader();
        assertThat(first.ask("put before")).isEqualTo("ok");
        look = Duration.ofMillis(500); // answering takes their time too
        for (Remote each : managers) {
            starve(each);
        }

        first.kill();
        Remote next = leader();

        for (int i = 0; i < 10; i++) {
            assertThat(next.ask("put after" + i)).isEqualTo("ok");
        }
        assertThat(next.ask("names")).contains("before", "after9");
    }

    @Test
    void aKilledLeaderIsReplacedAndNothingAcknowledgedIsLost() throws Exception {
        formGroup();
        var stored = new ArrayList<String>();
        for (int round = 0; round < 3; round++) {
            Remote leader = leader();
            for (int i = 0; i < 20; i++) {
                String name = "r" + round + "n" + i;
                assertThat(leader.ask("put " + name)).isEqualTo("ok");
                stored.add(name);
            }
            leader.kill();
            String name = "after" + round;
            assertThat(leader().ask("put " + name)).isEqualTo("ok");
            stored.add(name);
            leader.start(StartMode.RESTART);
        }
        assertThat(leader().ask("names").split(",", -1)).containsExactlyElementsOf(stored);

        killAll();
        for (Remote each : managers) {
            each.start(StartMode.RESTART);
        }
        assertThat(leader().ask("names").split(",", -1)).containsExactlyElementsOf(stored);
    }
}
