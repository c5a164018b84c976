package belt.operations.up.autoscale;

import belt.operations.machines.machine.Cost;
import java.util.Optional;

/// A machine or node with one of a group's names.
///
/// @param nodeId empty if it is no node
/// @param keptFor why it is never removed; empty if it may be
record Member(String name, String nodeId, State state, String keptFor, Bill bill) {
    /// What a member costs.
    ///
    /// @param sameSize whether it has the size that the group would buy now
    /// @param cost empty if it costs as much as a new machine
    record Bill(boolean sameSize, Optional<Cost> cost) {
        static final Bill AS_NEW = new Bill(true, Optional.empty());
    }

    Member(String name, String nodeId, State state, String keptFor) {
        this(name, nodeId, state, keptFor, Bill.AS_NEW);
    }

    Member withBill(Bill other) {
        return new Member(name, nodeId, state, keptFor, other);
    }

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
