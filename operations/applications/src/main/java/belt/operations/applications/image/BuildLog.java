package belt.operations.applications.image;

import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a build prints: its steps are shown, and its last lines kept for a failure.
final class BuildLog {
    private static final int KEPT_LINES = 20;
    private static final int MAX_LINE = 500;
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]");
    private static final Pattern ENGINES_OWN =
            Pattern.compile(
                    " ---> .*|Removing intermediate container .*|-{6,}|#\\d+ (DONE .*|CACHED)");

    private static final Pattern STEP =
            Pattern.compile(
                    "Step \\d+/\\d+ : .*|#\\d+ \\[[^]]*\\d+/\\d+] .*|WARNING: cannot pull .*");
    private static final Pattern LOCATION = Pattern.compile("Dockerfile(:\\d+)");

    private final Reporter out;
    private final Set<String> steps = new HashSet<>();
    private String location = "";
    private final Deque<String> last = new ArrayDeque<>();
    private final StringBuilder open = new StringBuilder();

    BuildLog(Reporter out) {
        this.out = out;
    }

    void add(String piece) {
        for (int i = 0; i < piece.length(); i++) {
            char next = piece.charAt(i);
            if (next == '\n' || next == '\r') {
                endLine();
            } else if (open.length() < MAX_LINE) {
                open.append(next);
            }
        }
    }

    private void endLine() {
        String line =
                COLOUR.matcher(open).replaceAll("").replaceAll("\\p{Cc}", " ").stripTrailing();
        open.setLength(0);
        if (line.isEmpty()) {
            return;
        }
        Matcher failed = LOCATION.matcher(line);
        if (failed.matches()) {
            location = failed.group(1);
        }
        if (STEP.matcher(line).matches() && steps.add(line)) {
            out.say("  " + line.replaceFirst("^#\\d+ ", ""));
        } else {
            out.detail(line);
        }
        if (!ENGINES_OWN.matcher(line).matches()) {
            last.addLast(line);
        }
        if (last.size() > KEPT_LINES) {
            last.removeFirst();
        }
    }

    /// Its last lines.
    String end() {
        endLine();
        return String.join("\n", last);
    }

    /// The Dockerfile line at which BuildKit failed, as in `:4`; empty if unknown.
    String location() {
        return location;
    }
}
