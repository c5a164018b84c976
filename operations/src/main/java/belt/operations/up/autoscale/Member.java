package belt.operations.up.autoscale;

/// A machine or node with one of a group's names.
///
/// @param nodeId empty if it is no node
/// @param keptFor why it is never removed; empty if it may be
record Member(String name, String nodeId, State state, String keptFor) {
    static final String MANAGER = "it is a manager";

    enum State {
        /// Works, or is expected back.
        SERVING,
        /// Works, and lacks labels of its group.
        UNLABELLED,
        /// Has not been needed for long enough.
        IDLE,
        /// Drained or paused by somebody else, or by a spot notice.
        SET_ASIDE,
        DEAD,
        /// Its removal was begun.
        RETIRING
    }

    boolean mayGo(State wanted) {
        return state == wanted && keptFor.isEmpty();
    }

    /// Whether it counts for `min`. A dead one does until it is removed, so that the cap on replacements holds.
    boolean counts() {
        return state != State.SET_ASIDE
                && state != State.RETIRING
                && (state != State.DEAD || keptFor.isEmpty());
    }

    /// Whether it is dead and stays only because of its data. It then counts neither for `max` nor for a halt, so that the group still heals.
    boolean isDeadWithData() {
        return state == State.DEAD && !keptFor.isEmpty() && !keptFor.equals(MANAGER);
    }
}
