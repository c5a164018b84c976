package belt.model.preview;

/// Something that a change of a service puts at risk.
///
/// @param text a statement
public record Finding(Kind kind, String text) {
    /// The request header with the risks that the operator has accepted, separated by commas. With it, a change that has another risk is refused.
    public static final String HEADER = "X-Belt-Accept-Risk";

    /// Marks the refusal of such a change.
    public static final String AROSE = "arose after the command had checked the change";

    /// Stored by position: add new kinds at the end.
    public enum Kind {
        WARNING(""),
        DATA_LOSS("data-loss"),
        /// A way into a protected or private service. Docker's clients cannot accept it, and are refused.
        ENTRANCE("expose"),
        /// Access that an earlier spec granted.
        REOPENING("expose");

        private final String risk;

        Kind(String risk) {
            this.risk = risk;
        }

        /// Its name in `--accept-risk`; empty if it needs no consent.
        public String risk() {
            return risk;
        }
    }
}
