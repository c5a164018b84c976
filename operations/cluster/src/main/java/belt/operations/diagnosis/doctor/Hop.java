package belt.operations.diagnosis.doctor;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A step of a packet's way.
///
/// @param where it is: `node1`, `node1 → node2`, `web.1 on node2`
/// @param what was read there
/// @param problem null if the packet continues
public record Hop(String where, String what, @Nullable Finding problem) {
    static Hop of(String where, String what, Optional<Finding> problem) {
        return new Hop(where, what, problem.orElse(null));
    }

    public boolean broken() {
        return problem != null;
    }
}
