package belt.core.shell;

import belt.core.BeltException;
import belt.core.ShellWords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// A POSIX shell script from a resource file. Values reach it as quoted variables or arguments, never by text substitution.
///
/// A script declares its variables in a line such as `: "${path?}" "${mode?}"`. This stops it if one is missing, and lets ShellCheck
/// find misspelled names.
///
/// @param text the input for `sh -c`; it appears in process lists, so pass secrets on standard input
public record ShellScript(String text) {
    /// Loads a file from the package of a class.
    public static ShellScript load(Class<?> owner, String file) {
        try (InputStream in = owner.getResourceAsStream(file)) {
            if (in == null) {
                throw new BeltException.Bug(
                        "the script " + file + " is missing from " + owner.getPackageName());
            }
            return new ShellScript(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new BeltException.Bug("cannot read the script " + file, e);
        }
    }

    /// Sets a variable before the script runs.
    public ShellScript with(String variable, String value) {
        return new ShellScript(variable + "=" + ShellWords.quote(value) + "\n" + text);
    }

    public ShellScript with(String variable, long value) {
        return with(variable, Long.toString(value));
    }

    /// Sets a variable to `yes` or `no`.
    public ShellScript with(String variable, boolean value) {
        return with(variable, value ? "yes" : "no");
    }

    /// Sets the positional parameters.
    public ShellScript withArguments(List<String> arguments) {
        return new ShellScript("set -- " + ShellWords.join(arguments) + "\n" + text);
    }

    /// Appends a script that runs in the same shell, and so can use this one's functions.
    public ShellScript then(ShellScript next) {
        return new ShellScript(text + next.text);
    }

    /// Appends a call of one of the script's functions.
    public ShellScript call(String function, List<String> arguments) {
        return new ShellScript(text + function + " " + ShellWords.join(arguments) + "\n");
    }
}
