package belt.operations.membership.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.shell.AuthorizedKeysEdit;
import belt.core.shell.ShellScript;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorizedKeysTest {
    @TempDir private Path folder;

    @Test
    void keepsOptionsAndOtherKeysAndCanBeRepeated() throws Exception {
        Path file = folder.resolve("authorized_keys");
        String before =
                """
                ssh-rsa OTHER $(someone) \\n
                command="echo a & b",no-pty ssh-ed25519 OLD+/1 belt-cluster:demo:
                ssh-ed25519 ABANDONED mark:
                ssh-rsa IMPORTED\
                """;
        Files.writeString(file, before);

        String both = edit(file, "add");
        assertThat(both.lines()).containsAll(before.lines().toList()).hasSize(6);
        assertThat(edit(file, "add")).isEqualTo(both);
        assertThat(edit(file, "remove"))
                .isEqualTo(
                        """
                        ssh-rsa OTHER $(someone) \\n
                        command="echo a & b",no-pty ssh-ed25519 NEW belt-cluster:demo: mark:
                        ssh-ed25519 NEW mark:
                        """)
                .isEqualTo(edit(file, "add"));
    }

    @Test
    void listsTheNewKeyAndThoseThatAreToBeRemoved() throws Exception {
        String keys =
                "ssh-rsa OTHER\n# ssh-ed25519 NEW\nssh-ed25519 OLD+/1\nssh-ed25519 ABANDONED mark:\nssh-ed25519 NEW mark:\n";
        Path file = Files.writeString(folder.resolve("authorized_keys"), keys);

        assertThat(run(file, "list")).isEqualTo("old\nold\nnew\n");
        assertThat(file).hasContent(keys);
    }

    private static String edit(Path file, String mode) throws Exception {
        assertThat(run(file, mode)).isEmpty();
        return Files.readString(file);
    }

    private static String run(Path file, String mode) throws Exception {
        String script =
                ShellScript.load(AuthorizedKeysEdit.class, "edit-authorized-keys.sh")
                        .with("mode", mode)
                        .with("old", "OLD+/1 IMPORTED")
                        .with("new", "ssh-ed25519 NEW")
                        .with("mark", "mark:")
                        .text();
        Process process = new ProcessBuilder("sh", "-c", script, "sh", file.toString()).start();
        assertThat(process.waitFor()).isZero();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
