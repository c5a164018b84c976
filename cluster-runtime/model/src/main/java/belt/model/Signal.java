package belt.model;

import java.util.List;
import java.util.Locale;

/// Signal names as specs have them: `SIGTERM`, `TERM`, `15`.
public final class Signal {
    public static final int KILL = 9;
    private static final int TERM = 15;

    /// By number, from 1 (signal(7), x86 and ARM).
    private static final List<String> NAMES =
            List.of(
                    "HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1",
                    "SEGV", "USR2", "PIPE", "ALRM", "TERM", "STKFLT", "CHLD", "CONT", "STOP",
                    "TSTP", "TTIN", "TTOU", "URG", "XCPU", "XFSZ", "VTALRM", "PROF", "WINCH", "IO",
                    "PWR", "SYS");

    private Signal() {}

    /// Its number; SIGTERM for an empty or unknown name.
    public static int number(String name) {
        String upper = name.strip().toUpperCase(Locale.ROOT);
        if (upper.matches("\\d{1,2}")) {
            return Integer.parseInt(upper);
        }
        int index = NAMES.indexOf(upper.startsWith("SIG") ? upper.substring(3) : upper);
        return index < 0 ? TERM : index + 1;
    }

    /// Whether the Docker Engine accepts the name. An empty one stands for the default.
    public static boolean isValid(String name) {
        String bare = name.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
        return name.matches("(0*[1-9]\\d*)?")
                || NAMES.contains(bare)
                || bare.matches("CLD|IOT|POLL|RTMIN(\\+([1-9]|1[0-5]))?|RTMAX(-([1-9]|1[0-4]))?");
    }
}
