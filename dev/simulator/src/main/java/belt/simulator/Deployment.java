package belt.simulator;

import org.jspecify.annotations.Nullable;

/// The life of one service.
///
/// @param update null if there was none
record Deployment(Phase start, @Nullable Phase update, Phase removal) {
    String rows(String label) {
        return start.row(label)
                + (update == null ? "" : "\n" + update.row("  its update"))
                + "\n"
                + removal.row("  its removal");
    }
}
