package belt.playbooks.connection;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.shell.ShellScript;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The replacements for macOS print what the GNU tools print.
class GnuToolsTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stat -c '%a %s %u %g %U %G %Y %Z %i %h %F %n' 'a file' dir link",
                "stat -L -c '%a %F' link",
                "stat -c %a missing || echo failed",
                "find ./ -mindepth 1 -exec stat -c '%a %F %n' {} +",
                "find . -name link",
                "sha256sum <'a file'; sha1sum <'a file'",
                "readlink link; readlink -f link; readlink -m dangling",
                "ln -sfn dir old; ln -s other new; mv -T new old; readlink old"
            })
    void matchesWithoutThem(String script) throws InterruptedException {
        run("echo text >'a file'; mkdir -m 1750 dir bin; ln -s dir link; ln -s missing dangling");
        run(
                "for tool in perl shasum find readlink ln; do ln -s \"$(command -v $tool)\" bin/; done");
        String replacements = ShellScript.load(LocalNode.class, "gnu-tools.sh").text();

        assertThat(run("PATH=$PWD/bin\n" + replacements + script))
                .isNotEmpty()
                .isEqualTo(run(script));
    }

    private String run(String script) throws InterruptedException {
        ExecResult result =
                new LocalNode(folder, Map.of("LC_ALL", "C")).run(RemoteCommand.of(script));
        assertThat(result.ok()).as(result.toString()).isTrue();
        return result.stdout();
    }
}
