package belt.control.https;

import java.time.Instant;
import java.util.Optional;

/// Work of the leader that reads the store anew each time and, unlike a control loop, may block. Used by one thread.
interface Duty {
    /// Does what is to be done now.
    ///
    /// @return when to run again although nothing has changed
    Optional<Instant> run();
}
