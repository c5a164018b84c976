package belt.daemon.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.linux.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the real scripts in a temporary directory, with a stand-in for systemctl.
class JoinHostKeyTest {
    @TempDir Path directory;

    private JoinHostKey key() {
        return new JoinHostKey(
                directory,
                directory,
                script ->
                        Command.of(
                                        "sh",
                                        "-c",
                                        "systemctl() { echo reload >>reloads; }; kill() { false; }\n"
                                                + script.replace("/etc/ssh", "."))
                                .in(directory));
    }

    @Test
    void presentsTheReportedKeyOnlyAfterTheAdmission() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/ssh-keygen")), "needs ssh-keygen");
        Path presented =
                Files.writeString(
                        directory.resolve("ssh_host_ed25519_key.pub"), "key belt-first-boot");
        key().prepare();
        String reported = JoinHostKey.reported(directory);
        key().prepare(); // after a restart
        assertThat(presented).hasContent("key belt-first-boot");

        key().activate();
        key().activate();
        assertThat(JoinHostKey.reported(directory)).startsWith("ssh-ed25519 ").isEqualTo(reported);
        assertThat(presented).hasContent(reported);
        assertThat(directory.resolve("reloads")).hasContent("reload");
    }

    @Test
    void finishesAnInterruptedActivation() throws Exception {
        Path presented =
                Files.writeString(
                        directory.resolve("ssh_host_ed25519_key.pub"), "key belt-first-boot");
        Files.writeString(JoinHostKey.file(directory), "new");
        assertThat(key().activate()).isFalse();

        Files.writeString(directory.resolve("belt_host_key.pub"), "new");

        assertThat(key().activate()).isTrue();
        assertThat(presented).hasContent("new");
    }

    @Test
    void keepsAKeyThatDidNotComeFromBelt() throws Exception {
        Path presented =
                Files.writeString(directory.resolve("ssh_host_ed25519_key.pub"), "key root@w1");
        key().prepare();
        key().activate();
        assertThat(JoinHostKey.reported(directory)).isEmpty();
        assertThat(presented).hasContent("key root@w1");
    }
}
