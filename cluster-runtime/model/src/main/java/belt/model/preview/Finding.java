package belt.model.preview;

import java.util.List;

/// What the leader has to say about a change: a warning, a risk that needs consent, or a node's reason to refuse it.
///
/// @param text a statement
/// @param subjects of a risk, each thing that it endangers. A deployment's consent covers these and no others
/// @param detail of a refusal, further lines
/// @param remedy of a refusal, a command that helps
public record Finding(Kind kind, String text, List<String> subjects, String detail, String remedy) {
    /// The request header with the risks that the operator has accepted, separated by commas. With it, a change that has another risk is refused.
    public static final String HEADER = "X-Belt-Accept-Risk";

    /// Marks the refusal of such a change.
    public static final String AROSE = "arose after the command had checked the change";

    private static final int NAMED = 10;

    /// Stored by position: add new kinds at the end.
    public enum Kind {
        WARNING(""),
        DATA_LOSS("data-loss"),

        /// A way into a protected or private service. Docker's clients cannot accept it, and are refused.
        ENTRANCE("expose"),

        /// Access that an earlier spec granted, or that a network used to prevent.
        REOPENING("expose"),

        /// A less protected route serves an address while its own route is missing.
        MISSING_ROUTE("expose"),

        /// A network whose traffic the nodes cannot filter. It is a risk only at a cloud, which the leader does not know of.
        METADATA("expose"),
        PORT_IN_USE(""),
        FOREIGN_WRITER(""),
        /// The change cannot be judged, because it was planned from an earlier state.
        OUTDATED(""),

        /// A variable or secret becomes empty, or returns to a value that was replaced.
        LOST_VALUE("config-change");

        private final String risk;

        Kind(String risk) {
            this.risk = risk;
        }

        /// Its name in `--accept-risk`; empty if it cannot be accepted, or need not be.
        public String risk() {
            return risk;
        }
    }

    public Finding {
        subjects = List.copyOf(subjects);
    }

    public static Finding warning(String text) {
        return new Finding(Kind.WARNING, text, List.of(), "", "");
    }

    public static Finding refusal(Kind kind, String text, String detail, String remedy) {
        return new Finding(kind, text, List.of(), detail, remedy);
    }

    /// A risk whose statement names the first few subjects between two texts; none without subjects.
    static List<Finding> about(Kind kind, String before, List<String> subjects, String after) {
        return subjects.isEmpty()
                ? List.of()
                : List.of(new Finding(kind, before + named(subjects) + after, subjects, "", ""));
    }

    /// `node1, node2 and 40 more`: the first ten.
    public static String named(List<String> names) {
        return names.size() <= NAMED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMED))
                        + " and "
                        + (names.size() - NAMED)
                        + " more";
    }

    public boolean isRisk() {
        return !kind.risk.isEmpty();
    }
}
