package belt.provider.sshconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.BeltException;
import belt.provider.sshconfig.OpenSshReading.Settings;
import belt.provider.sshconfig.SshConfig.Operator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Gives generated files to `ssh -G` and to belt. Both must find the same settings, unless belt names the file's odd
/// line in a refusal or a notice. `-Dbelt.seed` is the first seed, `-Dbelt.files` their number.
@Tag("full")
class GeneratedConfigIT {
    @TempDir private Path home;

    @Test
    void nothingDiffersInSilence() throws Exception {
        assumeTrue(Files.isExecutable(OpenSshReading.PROGRAM), "needs openssh-client");
        long first = Long.getLong("belt.seed", 1);
        int files = Integer.getInteger("belt.files", 1500);
        var operator =
                new Operator(
                        home,
                        System.getProperty("user.name"),
                        Map.of(
                                "HOME", home.toString(),
                                "SSH_AUTH_SOCK", "/run/agent",
                                "KEYS", "/more keys",
                                "TILDE", "~",
                                "PERCENT", "%h",
                                "A.B", "dotted"));
        var differences = new ArrayList<String>();
        for (long seed = first; seed < first + files; seed++) {
            var file = new GeneratedConfig(seed, home.resolve(".ssh"));
            var ssh =
                    new OpenSshReading(
                            operator,
                            file.alias(),
                            file.oneIn(5) ? "ada" : null,
                            file.oneIn(5) ? 2200 : 0);
            Optional<String> found = difference(file, ssh);
            if (found.isPresent()) {
                String line = "seed " + seed + ", " + ssh.alias() + ": " + found.get();
                System.out.println(line + "\n" + file);
                differences.add(line);
            }
        }
        assertThat(differences.stream().limit(10).toList())
                .as("%d of %d files differ", differences.size(), files)
                .isEmpty();
    }

    private Optional<String> difference(GeneratedConfig file, OpenSshReading ssh) throws Exception {
        List<String> said;
        try {
            SshConfig config = SshConfig.read(ssh.operator(), home.resolve("none"));
            Settings ours = ssh.of(config.host(ssh.alias(), ssh.user(), ssh.port()));
            said = config.leftOut();
            if (said.isEmpty()) {
                Optional<Settings> theirs = ssh.ask();
                return theirs.equals(Optional.of(ours))
                        ? Optional.empty()
                        : Optional.of(
                                "\nbelt "
                                        + ours
                                        + "\nssh  "
                                        + theirs.map(Settings::toString).orElse("refuses"));
            }
        } catch (BeltException.InvalidInput e) {
            said = List.of(String.valueOf(e.getMessage()));
        }
        return said.stream().filter(message -> !file.blamesOddLine(message)).findFirst();
    }
}
