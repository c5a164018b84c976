package belt.provision;

import belt.core.shell.ShellScript;
import belt.provision.step.Step;
import java.time.Duration;
import java.util.List;

/// Steps whose shell scripts are files beside this class.
final class ScriptStep {
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private ScriptStep() {}

    /// @param purpose an infinitive without "to"
    /// @param arguments the script's `$1`, `$2`, …
    static Step of(String purpose, String file, String... arguments) {
        String environment =
                "export LC_ALL=C PATH=\"$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin\"\n";
        ShellScript script =
                ShellScript.load(ScriptStep.class, file).withArguments(List.of(arguments));
        return new Step.Exec(purpose, environment + script.text(), TIMEOUT);
    }
}
