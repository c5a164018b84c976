package belt.agent.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.testing.Wait;
import belt.api.UpgradeMessage.Install;
import belt.api.UpgradeMessage.Orders;
import belt.core.Sha256;
import belt.core.shell.UnpackScript;
import belt.core.tar.TarOutput;
import belt.linux.Command;
import belt.model.NodeBuild;
import belt.model.NodeBuild.Phase;
import belt.model.upgrade.Bundle;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the real scripts in a directory. The test takes the part of the init system, and the daemons are shell scripts.
class LocalInstallationTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    private final AtomicInteger restarts = new AtomicInteger();
    private final List<Process> started = new ArrayList<>();
    private Path root;

    @BeforeEach
    void install(@TempDir Path directory) throws IOException {
        root = directory;
        program("opt/belt/1.0/bin/beltd", "echo old");
        write("opt/belt/1.0/.sha256", "a".repeat(64) + "\n");
        write("opt/belt/1.0/SETUP", "setup\n");
        write("etc/belt/beltd.yaml", "format: 1\n");
        Files.createSymbolicLink(root.resolve("opt/belt/current"), Path.of("1.0"));
    }

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
    }

    private Path write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void program(String path, String line) throws IOException {
        Files.setPosixFilePermissions(
                write(path, "#!/bin/sh\n" + line + "\n"),
                PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Installation daemonOf(String directory) {
        return LocalInstallation.find(
                        root,
                        root.resolve("opt/belt").resolve(directory),
                        restarts::incrementAndGet,
                        InstantSource.system())
                .orElseThrow();
    }

    private Bundle stage(String version, String daemon) throws Exception {
        Path archive = root.resolve("archive");
        try (var out = new GZIPOutputStream(Files.newOutputStream(archive))) {
            var tar = new TarOutput(out);
            tar.file(
                    "bin/beltd",
                    0755,
                    Instant.EPOCH,
                    ("#!/bin/sh\n" + daemon + "\n").getBytes(StandardCharsets.UTF_8));
            tar.finish();
        }
        var bundle =
                new Bundle(version, "x86_64", Sha256.ofFile(archive), Files.size(archive), "setup");
        daemonOf("1.0").stage(bundle, () -> archive);
        return bundle;
    }

    private Bundle beginTrial(String version, String daemon, Duration timeout) throws Exception {
        Bundle bundle = stage(version, daemon);
        daemonOf("1.0").beginTrial("u1", bundle, timeout);
        return bundle;
    }

    private Process launch() throws IOException {
        var builder =
                new ProcessBuilder(
                                root.resolve("opt/belt/current/bin/beltd").toString(),
                                "--config",
                                "file")
                        .redirectErrorStream(true)
                        .redirectOutput(root.resolve("out").toFile());
        builder.environment()
                .merge("PATH", root.resolve("bin").toString(), (usual, own) -> own + ":" + usual);
        started.add(builder.start());
        return started.getLast();
    }

    /// @return the last line that the daemon prints
    private String start() throws Exception {
        launch().waitFor();
        List<String> lines = Files.readAllLines(root.resolve("out"));
        return lines.isEmpty() ? "" : lines.getLast();
    }

    @Test
    void aConfirmedBuildStaysAndOnlyThePreviousOneIsKept() throws Exception {
        write("opt/belt/0.9/.sha256", "b".repeat(64));
        write("opt/belt/.new-0.8/half", "");
        Files.setLastModifiedTime(
                write("opt/belt/.fallback", "0.9\n"), FileTime.from(Instant.EPOCH));
        Bundle bundle = beginTrial("2.0", "echo new", LONG);

        assertThat(restarts).hasValue(1);
        assertThat(start()).isEqualTo("new");
        assertThat(daemonOf("2.0").read().phaseIn("u1")).isEqualTo(Phase.TRIAL);
        daemonOf("2.0").confirm();

        assertThat(daemonOf("2.0").read().phaseIn("u1")).isEqualTo(Phase.DONE);
        assertThat(Files.readSymbolicLink(root.resolve("opt/belt/current"))).hasToString("2.0");
        assertThat(root.resolve("opt/belt").toFile().list())
                .containsExactlyInAnyOrder("1.0", "2.0", "current", ".trial");
        assertThat(root.resolve("etc/belt/.applied"))
                .hasContent(Sha256.ofText(bundle.digest() + "format: 1\n"));
        assertThat(root.resolve("archive")).exists();
    }

    @Test
    void anotherBuildOfTheRunningVersionGetsItsOwnDirectory() throws Exception {
        Bundle bundle = stage("1.0", "echo new");
        assertThat(start()).isEqualTo("old");

        daemonOf("1.0").beginTrial("u1", bundle, LONG);
        assertThat(start()).isEqualTo("new");
        daemonOf("1.0-" + bundle.digest().substring(0, 12)).revert();

        assertThat(start()).isEqualTo("old");
        assertThat(daemonOf("1.0").read().phase()).isEqualTo(Phase.IDLE);
    }

    @Test
    void aBuildThatKeepsEndingIsGivenUpAcrossReboots() throws Exception {
        write("var/log/belt/beltd.log", "the last words\n");
        beginTrial("2.0", "echo new; exit 1", LONG);

        assertThat(List.of(start(), start(), start(), start(), start()))
                .containsExactly("new", "new", "new", "old", "old");
        NodeBuild back = daemonOf("1.0").read();
        assertThat(back.phaseIn("u1")).isEqualTo(Phase.FAILED);
        assertThat(back.error()).contains("rolled back to beltd 1.0", "the last words");
    }

    @Test
    void aBuildThatHangsIsKilledAfterTheTimeout() throws Exception {
        beginTrial("2.0", "exec sleep 600", Duration.ofSeconds(1));

        assertThat(launch().waitFor(Duration.ofSeconds(20))).isTrue();
        assertThat(start()).isEqualTo("old");
        assertThat(daemonOf("1.0").read().error()).contains("did not reconnect");
    }

    @Test
    void theSupervisorIsAskedToStartAgainAfterAFinalExitCode() throws Exception {
        program("etc/belt/supervise", "echo \"$*\" >" + root + "/asked");
        write("run/belt/beltd.last", "2\n");

        assertStartedAgain("restart beltd");
    }

    @Test
    void systemdIsAskedToStartAgainAfterAFinalExitCode() throws Exception {
        Files.createDirectories(root.resolve("run/systemd/system"));
        program("bin/journalctl", ":");
        program("bin/systemctl", "[ $1 = is-failed ] || echo \"$*\" >" + root + "/asked");

        assertStartedAgain("start --no-block beltd");
    }

    private void assertStartedAgain(String request) throws Exception {
        beginTrial("2.0", "exit 2", LONG);
        start();

        Wait.until("a request to start beltd", () -> root.resolve("asked").toFile().length() > 0);
        assertThat(root.resolve("asked")).hasContent(request);
        assertThat(start()).isEqualTo("old");
    }

    @Test
    void aTrialThatPowerLossKeptFromBeginningIsBegunAgain() throws Exception {
        Bundle bundle = beginTrial("2.0", "echo new", LONG);
        Files.delete(root.resolve("opt/belt/current"));
        Files.createSymbolicLink(root.resolve("opt/belt/current"), Path.of("1.0"));
        Installation again = daemonOf("1.0");
        assertThat(again.read().phase()).isEqualTo(Phase.IDLE);

        again.stage(
                bundle,
                () -> {
                    throw new IOException("it is staged already");
                });
        again.beginTrial("u1", bundle, LONG);
        assertThat(start()).isEqualTo("new");
    }

    @Test
    void anArchiveThatCannotBeUnpackedChangesNothing() throws Exception {
        Path archive = write("archive", "not an archive");
        var bundle = new Bundle("2.0", "x86_64", Sha256.ofFile(archive), 1, "setup");

        assertThatThrownBy(() -> daemonOf("1.0").stage(bundle, () -> archive))
                .isInstanceOf(IOException.class);
        assertThat(root.resolve("opt/belt").toFile().list())
                .containsExactlyInAnyOrder("1.0", "current");
    }

    @Test
    void anArchiveThatCannotBeUnpackedIsDeleted() throws Exception {
        String digest = Sha256.ofText("not an archive");
        Path archive = write("upgrades/" + digest, "not an archive");
        var order =
                new Install(
                        "u1",
                        new Bundle("2.0", "x86_64", digest, 14, "setup"),
                        false,
                        LONG,
                        List.of());
        try (var follower =
                new UpgradeFollower(
                        Optional.of(daemonOf("1.0")),
                        new BundleArchives(
                                root.resolve("upgrades"),
                                root.resolve("bundles"),
                                (_, _) -> Optional.empty()),
                        List::of,
                        _ -> true,
                        InstantSource.system())) {
            follower.start();
            follower.received(new Orders(order, List.of()));

            Wait.until("the archive is gone", () -> !Files.exists(archive));
            assertThat(follower.build().error()).contains("cannot unpack the bundle");
        }
    }

    @Test
    void aScriptThatHasOutlivedItsDaemonChangesNothing() throws Exception {
        Bundle bundle = stage("2.0", "echo new");
        Path mark = write("opt/belt/2.0/mark", "");
        assertThat(unpackLate("2.0", bundle)).isZero();

        daemonOf("1.0").beginTrial("u1", bundle, LONG);
        assertThat(unpackLate("1.5", bundle)).isOne();
        assertThat(mark).exists();
    }

    private int unpackLate(String version, Bundle bundle) throws InterruptedException {
        String script =
                UnpackScript.beside(
                        "1.0", root + "/opt/belt", version, root + "/archive", "", bundle.digest());
        return Command.of("sh", "-c", script).run().exit();
    }

    @Test
    void itYieldsToAnInstallationOverSsh() throws Exception {
        Installation running = daemonOf("1.0");
        Bundle bundle = stage("2.0", "echo new");
        Path fallback = write("opt/belt/.fallback", "1.0\n");
        assertThatThrownBy(() -> running.beginTrial("u1", bundle, LONG))
                .isInstanceOf(Unavailable.class);

        Files.delete(fallback);
        write("opt/belt/1.0/.sha256", "c".repeat(64));

        assertThatThrownBy(() -> running.beginTrial("u1", bundle, LONG))
                .isInstanceOf(IOException.class);
        assertThat(restarts).hasValue(0);
    }

    @Test
    void aNodeThatUsesTheSystemsJavaKeepsIt() throws Exception {
        Files.createSymbolicLink(root.resolve("opt/belt/1.0/runtime"), root.resolve("jvm"));
        stage("2.0", "echo new");

        assertThat(Files.readSymbolicLink(root.resolve("opt/belt/2.0/runtime")))
                .isEqualTo(root.resolve("jvm"));
    }
}
