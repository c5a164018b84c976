package belt.operations.applications.stack;

import java.util.Map;

/// What becomes of a stack's objects that the files no longer name.
public enum Leftovers {
    /// They stay and are shown.
    KEEP,
    /// Services are removed, as with `docker stack deploy --prune`.
    PRUNE,
    /// Objects of every kind that `belt up` made are removed.
    REMOVE_OWN;

    public boolean removesService(Map<String, String> labels) {
        return this == PRUNE || (this == REMOVE_OWN && labels.containsKey(StackSpec.UP_MARK));
    }
}
