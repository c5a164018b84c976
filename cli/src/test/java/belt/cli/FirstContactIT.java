package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provision.ssh.TestSshd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Machines with unknown host keys, without a terminal.
class FirstContactIT {
    @TempDir private Path folder;

    private BeltRun run;
    @AutoClose private TestSshd one;
    @AutoClose private TestSshd two;

    @BeforeEach
    void begin() throws Exception {
        run = new BeltRun(folder);
        one = TestSshd.start(Files.createDirectory(folder.resolve("one")));
        two = TestSshd.start(Files.createDirectory(folder.resolve("two")));
        record("web1", one);
        record("web2", two);
    }

    private void record(String name, TestSshd sshd) {
        run.belt(
                0,
                "machine",
                "create",
                "--driver=generic",
                "--generic-ip-address=127.0.0.1",
                "--generic-ssh-port=" + sshd.port(),
                "--generic-ssh-key=" + sshd.clientKey(),
                "--bare",
                name);
    }

    private Path known() {
        return folder.resolve(".belt/default/known_hosts");
    }

    @Test
    void theFirstKeyIsPinnedAndToldOnce() throws IOException {
        run.belt(0, "ssh", "web[1:2]", "echo", "hello");
        assertThat(run.out).contains("web1: hello", "web2: hello");
        assertThat(run.err.lines()).containsExactlyInAnyOrder(told("web1", one), told("web2", two));
        assertThat(Files.readAllLines(known())).hasSize(2);

        run.belt(0, "ssh", "web[1:2]", "true");
        assertThat(run.err).isEmpty();
    }

    private static String told(String name, TestSshd sshd) {
        return "notice: first connection to %s (root@127.0.0.1:%d): pinned its host key ssh-ed25519 %s"
                .formatted(name, sshd.port(), sshd.hostKey().fingerprint());
    }

    @Test
    void aChangedKeyStaysAnError() throws IOException {
        run.belt(0, "ssh", "web1", "true");
        String other = two.hostKey().toString();
        String text = Files.readString(known()).replace(one.hostKey().toString(), other);
        Files.writeString(known(), text);

        run.belt(7, "ssh", "-y", "web1", "true");

        assertThat(run.err)
                .contains("[ssh.host-key-changed]")
                .contains(one.hostKey().fingerprint(), two.hostKey().fingerprint());
        assertThat(known()).hasContent(text);
    }

    @Test
    void strictMeansThatNobodyNewIsLetInUnseen() {
        run.belt(10, "ssh", "--strict-host-keys", "-y", "web1", "true");
        assertThat(run.err)
                .contains("[ssh.host-key-unknown]")
                .contains(one.hostKey().fingerprint())
                .containsPattern(Pattern.compile("(?m)^try:  belt ssh --strict-host-keys web1 "));
        assertThat(known()).doesNotExist();

        run.env.put("BELT_STRICT_HOST_KEYS", "true");
        run.belt(10, "ssh", "web1", "true");
        run.belt(0, "ssh", "--strict-host-keys=false", "web1", "true");
        run.belt(0, "ssh", "web1", "true"); // its host key is pinned by now
    }
}
