package belt.operations.workspace.state;

import belt.core.BeltException;
import belt.core.CoreProblem;
import java.nio.file.Path;

/// The version of the lines in the inventory and the journal. Every release has written the same one and only added optional members, so
/// operators and autoscalers of different releases can share a directory through the mirror.
final class StateFormat {
    static final int CURRENT = 1;

    private StateFormat() {}

    /// Refuses a newer line, since writing it back would lose what it holds.
    static void check(long format, Path file) {
        if (format > CURRENT) {
            throw new BeltException.Refused(
                            CoreProblem.STATE_NEWER,
                            file
                                    + " has format "
                                    + format
                                    + ", but this version of belt supports formats up to "
                                    + CURRENT)
                    .withDetail("it was written by a newer version; nothing was changed");
        }
    }
}
