package belt.cluster.data;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// The rows that one workload must have. It lives in the test's memory, out of the cluster's reach. Guarded by its monitor.
public final class Ledger {
    private final BitSet required = new BitSet();
    private BitSet backedUp = new BitSet();

    /// The rows that must survive the permitted rollback; null if the permission is for a restore.
    private @Nullable BitSet beforeSnapshot;

    private boolean restoring;
    private int restores;

    public synchronized void acknowledge(int row) {
        required.set(row);
    }

    public synchronized BitSet rows() {
        return (BitSet) required.clone();
    }

    /// @param rows those that were acknowledged before a successful backup began
    public synchronized void backedUp(BitSet rows) {
        backedUp = rows;
    }

    /// Permits the data to go back to the last backup once, or withdraws that permission.
    public synchronized void permitRestore(boolean permitted) {
        restoring = permitted;
        beforeSnapshot = null;
    }

    /// Permits the data to go back to a snapshot once.
    ///
    /// @param rows those that were acknowledged before its deployment began
    synchronized void permitRollback(BitSet rows) {
        restoring = true;
        beforeSnapshot = rows;
    }

    /// How often the data went back to a backup or snapshot.
    synchronized int restores() {
        return restores;
    }

    /// Compares the rows of a server with the required ones.
    ///
    /// @return those that it lost
    public synchronized BitSet reconcile(BitSet present) {
        BitSet missing = rows();
        missing.andNot(present);
        if (restoring && !missing.isEmpty()) {
            restoring = false;
            restores++;
            required.and(present);
            missing.and(beforeSnapshot == null ? backedUp : beforeSnapshot);
        }
        return missing;
    }
}
