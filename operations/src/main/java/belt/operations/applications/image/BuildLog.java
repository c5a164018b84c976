package belt.operations.applications.image;

import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/// What a build prints: its steps are shown, and its last lines kept for a failure.
final class BuildLog {
    private static final int KEPT_LINES = 20;
    private static final int MAX_LINE = 500;
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]");
    private static final Pattern ENGINES_OWN =
            Pattern.compile(" ---> .*|Removing intermediate container .*");

    private final Reporter out;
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
        if (line.matches("Step \\d+/\\d+ : .*")) {
            out.say("  " + line);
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
}
