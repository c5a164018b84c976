package belt.store;

import belt.core.AtomicFile;
import belt.model.Task;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The cluster's state in memory: the replicated tables, overlaid with the leader's soft state. Readers never wait for
/// the log. One lock guards the tables; it is held only for work in memory, never during I/O or callbacks that take
/// other locks than a watch's own.
///
/// Determinism: {@link #apply} gives the same replicated tables on every manager whatever the soft state, since soft
/// tasks have no number and soft states lie between two replicated ones.
public final class Store {
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private Tables tables = new Tables();
    private Applier applier = new Applier(tables);
    private SoftState softState = new SoftState(tables);

    /// Held for a whole entry, and taken before the other lock.
    private final ReentrantLock applying = new ReentrantLock();

    private final List<Watch> watches = new CopyOnWriteArrayList<>();

    /// Reads the tables. The view must not escape the function; the objects in it may.
    public <T> T read(Function<View, T> look) {
        lock.readLock().lock();
        try {
            return look.apply(tables);
        } finally {
            lock.readLock().unlock();
        }
    }

    /// Starts a watch, and reads the tables as they are right before the first change.
    ///
    /// @param initial reads the tables; it must only collect data, as writers wait for it
    /// @param kinds the kinds of changes wanted; none for all. {@link Change.OfEverything} always comes
    public Watch watch(Consumer<View> initial, Class<?>... kinds) {
        var watch = new Watch(this, kinds);
        lock.writeLock().lock();
        try {
            initial.accept(tables);
            watches.add(watch);
        } finally {
            lock.writeLock().unlock();
        }
        return watch;
    }

    void forget(Watch watch) {
        watches.remove(watch);
    }

    /// Applies a committed entry: for the log's state machine only, in log order.
    ///
    /// @return one result per transaction
    public List<TxResult> apply(Entry entry) {
        applying.lock();
        lock.writeLock().lock();
        try {
            boolean marking = applier.removed().isUnfinished();
            var results = new ArrayList<TxResult>(entry.transactions().size());
            var changes = new ArrayList<Change>();
            for (List<Action> transaction : entry.transactions()) {
                results.add(applier.apply(transaction, entry.at(), changes));
            }
            publish(entry.at(), changes);
            if (!marking && applier.removed().isUnfinished()) {
                Thread.ofPlatform().name("removal").daemon(true).start(this::finishRemovals);
            }
            return results;
        } finally {
            lock.writeLock().unlock();
            applying.unlock();
        }
    }

    /// Marks the remaining tasks of removed services, and lets others in after each step.
    private void finishRemovals() {
        while (markSome()) {
            if (lock.hasQueuedThreads()) {
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    /// @return whether more is left
    private boolean markSome() {
        lock.writeLock().lock();
        try {
            var changes = new ArrayList<Change>();
            applier.removed().markSome(changes);
            publish(changes);
            return applier.removed().isUnfinished();
        } finally {
            lock.writeLock().unlock();
        }
    }

    /// Changes the leader's soft state. For the leader's control loops only.
    public void soft(List<? extends SoftChange> wanted) {
        lock.writeLock().lock();
        try {
            var changes = new ArrayList<Change>();
            wanted.forEach(each -> softState.apply(each, changes));
            publish(changes);
        } finally {
            lock.writeLock().unlock();
        }
    }

    /// Drops the soft state: when this manager stops leading, and before it starts.
    public void resetSoft() {
        lock.writeLock().lock();
        try {
            softState.reset();
            publish(List.of(new Change.OfEverything()));
        } finally {
            lock.writeLock().unlock();
        }
    }

    /// Writes the replicated tables as they are now. Writers wait only until the objects are listed.
    ///
    /// @throws IOException if writing to the stream fails
    public void save(OutputStream out) throws IOException {
        AtomicFile.Content content;
        applying.lock();
        try {
            finishRemovals();
            content = read(_ -> SnapshotCodec.capture(tables));
        } finally {
            applying.unlock();
        }
        content.writeTo(out);
    }

    /// A store of its own with the nodes, networks, services, files, claims and resources of this one, including their soft state. Writers wait
    /// only until the objects are listed.
    ///
    /// @param tasks selects the tasks to copy
    public Store copy(Function<View, Stream<Task>> tasks) {
        var copy = new Store();
        read(_ -> tables.capture(tasks.apply(tables).toList())).accept(copy.tables);
        return copy;
    }

    /// Replaces everything by what {@link #save} wrote.
    ///
    /// @throws IOException if the stream cannot be read
    /// @throws belt.core.BeltException.OperationFailed if it was written by a newer version, or is damaged
    public void load(InputStream in) throws IOException {
        Tables loaded = SnapshotCodec.decode(in.readAllBytes());
        lock.writeLock().lock();
        try {
            tables = loaded;
            applier = new Applier(loaded);
            softState = new SoftState(loaded);
            publish(List.of(new Change.OfEverything()));
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void publish(List<Change> changes) {
        publish(null, changes);
    }

    private void publish(@Nullable Instant at, List<Change> changes) {
        if (!changes.isEmpty()) {
            var kinds = new HashSet<Class<?>>();
            Class<?> last = null;
            for (Change change : changes) {
                if (change.getClass() != last) {
                    last = change.getClass();
                    kinds.add(last);
                }
            }
            List<Change> all = Collections.unmodifiableList(changes);
            watches.forEach(watch -> watch.offer(at, all, kinds));
        }
    }
}
