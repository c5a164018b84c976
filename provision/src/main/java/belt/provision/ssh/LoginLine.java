package belt.provision.ssh;

import belt.core.ShellWords;
import java.util.List;

/// The command line that makes any login shell hand a script to `/bin/sh`. Between single quotes csh still minds `!` and
/// line ends, and fish backslashes; so these travel as escapes, which `printf` turns back.
final class LoginLine {
    private LoginLine() {}

    /// @param before a program that starts the shell, such as sudo; its words need no quotes
    static String of(List<String> before, String script) {
        String escaped =
                script.replace("\\", "\\0134")
                        .replace("'", "\\0047")
                        .replace("!", "\\0041")
                        .replace("\r", "\\r")
                        .replace("\n", "\\n");
        return "exec /bin/sh -c 'exec "
                + ShellWords.join(before)
                + " /bin/sh -c \"$(printf %b \"$0\")\"' '"
                + escaped
                + "'";
    }
}
