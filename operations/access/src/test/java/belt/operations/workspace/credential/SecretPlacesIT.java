package belt.operations.workspace.credential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.operations.SilentEnvironment;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every source of a secret, and its possible errors.
class SecretPlacesIT {
    private static final String WHOSE = "account work: token";

    @TempDir Path folder;
    private Environment environment = environment();

    @BeforeEach
    void begin() {
        environment =
                environment(
                        "PATH", folder + ":/usr/bin:/bin", "HELD", "from-variable", "BLANK", " ");
    }

    private Environment environment(String... env) {
        var variables = new java.util.HashMap<String, String>();
        for (int i = 0; i < env.length; i += 2) {
            variables.put(env[i], env[i + 1]);
        }
        return SilentEnvironment.of(folder, variables, "");
    }

    private String fetch(String place) throws InterruptedException {
        return SecretSource.parse("token", place).fetch(environment, WHOSE).reveal();
    }

    private void fails(String place, String message, String remedy) {
        assertThatThrownBy(() -> fetch(place))
                .isInstanceOfSatisfying(
                        BeltException.MissingCredentials.class,
                        e -> {
                            assertThat(e).hasMessage(WHOSE + ": " + message);
                            assertThat(e.remedy().orElse("")).isEqualTo(remedy);
                        });
    }

    private Path write(String name, String text, String rights) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(rights));
    }

    @Test
    void variables() throws InterruptedException {
        assertThat(fetch("env:HELD")).isEqualTo("from-variable");
        fails("env:NONE", "variable NONE is not set", "export NONE=…");
        fails("env:BLANK", "variable BLANK is not set", "export BLANK=…");
    }

    @Test
    void files() throws Exception {
        write("good", "  from-file \nnotes\n", "rw-------");
        assertThat(fetch("file:good")).isEqualTo("from-file");
        // as an editor of Windows saves it
        Files.writeString(folder.resolve("good"), "\ufefffrom-windows\r\n");
        assertThat(fetch("file:good")).isEqualTo("from-windows");
        Path empty = write("empty", "\n", "rw-------");
        fails("file:empty", "file " + empty + " is empty", "");
        fails("file:none", "file " + folder.resolve("none") + " does not exist", "");
        Path open = write("open", "x", "rw-r-----");
        fails(
                "file:open",
                "other users can read file " + open + " (rw-r-----)",
                "chmod 600 " + open);
        assertThatThrownBy(() -> fetch("file:open"))
                .hasFieldOrPropertyWithValue("code", AccountProblem.OPEN_FILE);
        assertThat(SecretSource.parse("token", "file:good").settled(environment).text())
                .isEqualTo("file:" + folder.resolve("good"));
    }

    @Test
    void commands() throws InterruptedException {
        assertThat(fetch("command:printf 'one\\ntwo\\n'")).isEqualTo("one");
        assertThat(fetch("command:echo \"$HELD\"")).isEqualTo("from-variable");
        fails("command:exit 3", "command 'exit 3' exited with code 3", "");
        fails("command:true", "command 'true' printed nothing", "");
        fails("command:no-such 2>&-", "command 'no-such 2>&-' exited with code 127", "");
        var hasty = new SecretCommand(environment, Duration.ofMillis(100));
        assertThatThrownBy(() -> hasty.run(List.of("sh", "-c", "sleep 60 & wait"), "it"))
                .hasMessage("it timed out after 100ms");
    }

    @Test
    void theKeyringThroughLibsecret() throws Exception {
        write(
                "secret-tool",
                "#!/bin/sh\n[ \"$*\" = 'lookup belt work' ] && printf from-keyring || exit 1\n",
                "rwx------");
        assertThat(fetch("keyring:work")).isEqualTo("from-keyring");
        fails(
                "keyring:other",
                "the keyring has no entry other for belt",
                "secret-tool store --label 'belt other' belt other");
    }

    @Test
    void theKeyringOfAMac() throws Exception {
        environment = environment("PATH", folder.toString());
        fails(
                "keyring:work",
                "cannot query the keyring because secret-tool is not installed",
                "apt-get install libsecret-tools");
        write(
                "security",
                "#!/bin/sh\n[ \"$*\" = 'find-generic-password -s belt -a work -w' ] && echo from-mac || exit 44\n",
                "rwx------");
        assertThat(fetch("keyring:work")).isEqualTo("from-mac");
        fails(
                "keyring:other",
                "the keyring has no entry other for belt",
                "security add-generic-password -s belt -a other -w");
    }
}
