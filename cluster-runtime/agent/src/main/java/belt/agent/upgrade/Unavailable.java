package belt.agent.upgrade;

import java.io.IOException;

/// A bundle cannot be installed now, but a later attempt may succeed.
final class Unavailable extends IOException {

    private static final long serialVersionUID = 1L;

    /// Whether it is only a matter of waiting for one's turn.
    final boolean busy;

    Unavailable(String why, boolean busy) {
        super(why);
        this.busy = busy;
    }
}
