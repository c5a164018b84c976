package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.LimitedInput;
import belt.core.TextFile;
import belt.operations.workspace.invocation.RequestProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A file with a variable a line, as docker's `--env-file` reads it: `#` begins a comment, quotes are part of the value, a name
/// alone takes the operator's own value.
public final class EnvFile {
    private EnvFile() {}

    /// @return `KEY=VALUE` or `KEY` for each
    /// @throws BeltException.InvalidInput if the file cannot be read, or has a line that is none of these
    public static List<String> read(Path file) {
        String text;
        try {
            text = TextFile.read(file, LimitedInput.DEFINITION_BYTES);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "the --env-file " + file + " cannot be read: " + FileFailure.reason(e),
                    e);
        }
        var variables = new ArrayList<String>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            String variable = line.stripLeading();
            if (variable.isEmpty() || variable.startsWith("#")) {
                continue;
            }
            String key = variable.replaceFirst("(?s)=.*", "");
            if (key.isEmpty() || key.chars().anyMatch(Character::isWhitespace)) {
                // the line may hold a secret, and a name does not
                throw new BeltException.InvalidInput(
                                RequestProblem.BAD_VALUE,
                                file
                                        + ":"
                                        + number
                                        + ": "
                                        + (key.isEmpty()
                                                ? "missing variable name before ="
                                                : variable.contains("=")
                                                        ? "whitespace in the variable name '"
                                                                + key
                                                                + "'"
                                                        : "missing ="))
                        .withDetail(
                                "each line must be KEY=VALUE, or KEY to use the value from your environment");
            }
            variables.add(variable);
        }
        return variables;
    }
}
