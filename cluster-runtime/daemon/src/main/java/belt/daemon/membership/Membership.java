package belt.daemon.membership;

import belt.core.BeltException;
import belt.pki.tls.CurrentIdentity;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The state of this node's membership, and the one lock that serializes changes to its identity, keys and roles. Under the lock, the node
/// waits only for its own log and listening sockets, and for other managers while it starts or joins. Reading the state needs no lock.
final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    private final CurrentIdentity identity;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile LocalState state = LocalState.INACTIVE;

    Membership(CurrentIdentity identity) {
        this.identity = identity;
    }

    /// The held lock; closing releases it.
    interface Held extends AutoCloseable {
        @Override
        void close();
    }

    LocalState state() {
        return state;
    }

    void set(LocalState next) {
        state = next;
    }

    Held lock() throws InterruptedException {
        lock.lockInterruptibly();
        return lock::unlock;
    }

    Held lockUninterruptibly() {
        lock.lock();
        return lock::unlock;
    }

    /// Makes a change under the lock on a new thread, because the change may stop the session or the log that requests it. Does nothing if
    /// the node has left its cluster by then.
    Thread changeLater(Runnable change) {
        return Thread.ofPlatform().name("membership").daemon(true).start(() -> change(change));
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            if (identity.find().isPresent()) {
                change.run();
            }
        } catch (BeltException e) {
            LOG.error("change of the node's membership failed: {}", e.getMessage());
            state = LocalState.error(String.valueOf(e.getMessage()));
        } finally {
            lock.unlock();
        }
    }
}
