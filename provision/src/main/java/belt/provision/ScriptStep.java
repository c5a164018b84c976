package belt.provision;

import belt.core.BeltException;
import belt.core.ShellWords;
import belt.provision.step.Step;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// Steps whose shell scripts are files beside this class.
final class ScriptStep {
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private ScriptStep() {}

    /// @param purpose an infinitive without "to"
    /// @param arguments the script's `$1`, `$2`, …
    static Step of(String purpose, String file, String... arguments) {
        try (InputStream in = ScriptStep.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new BeltException.Bug(file + " is not on the class path");
            }
            String head =
                    "export LC_ALL=C PATH=\"$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin\"\nset -- "
                            + ShellWords.join(List.of(arguments))
                            + "\n";
            return new Step.Exec(
                    purpose, head + new String(in.readAllBytes(), StandardCharsets.UTF_8), TIMEOUT);
        } catch (IOException e) {
            throw new BeltException.Bug("cannot read " + file, e);
        }
    }
}
