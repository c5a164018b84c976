package belt.model;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A job that a node cannot do although it is alive. A node has at most one condition of each kind.
///
/// @param cause what the node saw, with the path, address or error; cut to one short line
/// @param since by the node's clock
public record NodeCondition(Kind kind, String cause, Instant since) {
    /// The container and image with which a node tests whether it can start tasks.
    public static final String START_TRIAL = "belt-start-trial";

    private static final int MAX_CAUSE = 240;

    /// Stored by position: add new kinds at the end.
    public enum Kind {
        STORAGE("cannot write to its disk", Bars.TASKS, "belt ssh %s sudo dmesg"),
        ENGINE("has a container engine that does not work", Bars.TASKS, "belt restart %s"),
        TASK_START("cannot start tasks", Bars.TASKS, "belt restart %s"),
        NETWORK_STATE(
                "cannot apply its network state",
                Bars.TASKS_AND_TRAFFIC,
                "belt repair --restart %s"),
        CONNECTIONS("cannot open connections", Bars.TASKS_AND_TRAFFIC, "belt doctor"),
        NAMES("cannot resolve names", Bars.TASKS, "belt ssh %s cat /etc/resolv.conf"),
        LOOP("has a part of beltd that makes no progress", Bars.TASKS, "belt repair --restart %s"),
        RAFT_LOG("cannot write its Raft log", Bars.NOTHING, "belt node replace %s"),

        /// Never stored: {@link Node#conditions} derives it from the node's features.
        OUTDATED("runs an unsupported version of beltd", Bars.TASKS, "belt repair %s");

        private enum Bars {
            NOTHING,
            TASKS,
            TASKS_AND_TRAFFIC
        }

        private final String summary;
        private final Bars bars;
        private final String command;

        Kind(String summary, Bars bars, String command) {
            this.summary = summary;
            this.bars = bars;
            this.command = command;
        }

        public static Optional<Kind> find(String word) {
            return Stream.of(values()).filter(kind -> kind.word().equals(word)).findFirst();
        }

        /// Its name in the API and in tables: `task-start`.
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /// Continues a sentence that begins with the node's name.
        public String summary() {
            return summary;
        }

        /// Whether new tasks avoid the node.
        public boolean barsTasks() {
            return bars != Bars.NOTHING;
        }

        /// Whether new connections avoid the node.
        public boolean barsTraffic() {
            return bars == Bars.TASKS_AND_TRAFFIC;
        }

        /// The command that helps.
        public String command(String node) {
            return command.formatted(node);
        }
    }

    public NodeCondition {
        cause = shorten(cause);
    }

    /// The first line, without its middle if it is long: the engine's errors end with the reason.
    public static String shorten(String cause) {
        String line = cause.strip().lines().findFirst().orElse("").replaceAll("\\p{Cntrl}", " ");
        int half = MAX_CAUSE / 2;
        return line.length() <= MAX_CAUSE
                ? line
                : line.substring(0, half - 1) + "…" + line.substring(line.length() - half);
    }

    /// Continues a sentence that begins with the node's name.
    public String text() {
        return kind.summary() + ": " + cause;
    }
}
