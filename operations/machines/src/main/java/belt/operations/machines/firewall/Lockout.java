package belt.operations.machines.firewall;

import belt.core.BeltException;
import belt.core.ShellWords;
import java.util.List;
import java.util.Optional;

/// A provider whose machines do not answer, and whose firewall does not, or may not, admit this computer.
///
/// @param address this computer's, as a range; empty if it could not be detected
/// @param options those of `belt firewall apply` that admit it
/// @param selfService whether this operator can run that command as it is
public record Lockout(
        String provider,
        Optional<String> address,
        String message,
        List<String> options,
        boolean selfService) {
    public String remedy() {
        return ("belt firewall apply " + ShellWords.join(options)).strip();
    }

    /// The message with its remedy.
    public String warning() {
        return message + "; run: " + remedy();
    }

    public BeltException failure() {
        return new BeltException.Unreachable(FirewallProblem.LOCKED_OUT, message)
                .withDetail("nothing was changed")
                .withRemedy(remedy());
    }
}
