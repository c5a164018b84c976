package belt.provision.neighbour;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Decides which machine gets a file from where, and which one passes it on: the first copies are sent from here, all
/// others by machines that have it. Thread-safe.
final class Neighbours {
    /// Copies that a neighbour sends at a time.
    static final int AT_ONCE = 3;

    /// Neighbours at a time: each is a connection from here.
    private static final int MAX_COUNT = 32;

    /// Failed transfers without a successful one after which no more neighbours are tried: the network keeps the machines
    /// apart.
    static final int HOPELESS = 3;

    /// The factor on the patience while a machine prepares to serve: it unpacks the bundle first, and no bytes move.
    private static final int PREPARATION = 8;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<Neighbour> neighbours = new ArrayList<>();
    private final int ownCopies;
    private final int most;
    private final Duration patience;
    private int expected;
    private int waiting;
    private int own;
    private int moving;
    private int coming;
    private int failures;
    private boolean reached;
    private volatile long lastChange = System.nanoTime();

    /// @param expected how many machines may want the file
    /// @param together how many machines are worked on at a time
    /// @param ownCopies copies that are sent from here before a machine waits for a neighbour
    /// @param patience how long to wait while nothing happens
    Neighbours(int expected, int together, int ownCopies, Duration patience) {
        this.expected = expected;
        this.ownCopies = ownCopies;
        this.most = Math.min(MAX_COUNT, together / AT_ONCE + 1);
        this.patience = patience;
    }

    /// A machine that passes the file on.
    static final class Neighbour {
        private final String host;
        private final String token;
        private int busy;
        private int sent;

        /// The failures in a row that are attributed to the receivers, once it has delivered a copy.
        private int credit;

        /// @param host its address for the other machines
        /// @param token what a machine says to get the file
        Neighbour(String host, String token) {
            this.host = host;
            this.token = token;
        }

        String host() {
            return host;
        }

        String token() {
            return token;
        }

        private boolean isFree() {
            return busy < AT_ONCE;
        }
    }

    /// Waits for a neighbour with a free place, as long as there is hope for one.
    ///
    /// @return empty if the file is to be sent from here; {@link #ended} must follow in both cases
    Optional<Neighbour> next() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            expected--;
            waiting++;
            try {
                while (true) {
                    Optional<Neighbour> free =
                            neighbours.stream()
                                    .filter(Neighbour::isFree)
                                    .min(Comparator.comparingInt(each -> each.sent));
                    if (free.isPresent() && !isHopeless()) {
                        free.get().busy++;
                        free.get().sent++;
                        moved();
                        moving++;
                        return free;
                    }
                    long left =
                            patience.toNanos() * (coming > 0 ? PREPARATION : 1)
                                    - (System.nanoTime() - lastChange);
                    if (own < ownCopies || isHopeless() || moving + coming == 0 || left <= 0) {
                        own++;
                        moved(); // the others wait for this copy
                        moving++;
                        return Optional.empty();
                    }
                    changed.await(left, TimeUnit.NANOSECONDS);
                }
            } finally {
                waiting--;
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isHopeless() {
        return !reached && failures >= HOPELESS;
    }

    /// The transfer that {@link #next} began has ended.
    void ended(Optional<Neighbour> from, boolean arrived) {
        changing(() -> {
            moving--;
            from.ifPresent(neighbour -> {
                neighbour.busy--;
                if (arrived) {
                    reached = true;
                    neighbour.credit = AT_ONCE;
                } else {
                    failures++;
                    if (neighbour.credit-- <= 0) {
                        neighbours.remove(neighbour);
                    }
                    expected++; // it asks again
                }
            });
        });
    }

    /// Some bytes have arrived somewhere.
    void moved() {
        lastChange = System.nanoTime();
    }

    /// Whether another machine should pass the file on. After a yes, {@link #add} or {@link #withdraw} must follow.
    boolean wantsAnother() {
        lock.lock();
        try {
            long able = (long) neighbours.size() + coming;
            boolean wanted = !isHopeless() && able < most && able * AT_ONCE < expected + waiting;
            coming += wanted ? 1 : 0;
            return wanted;
        } finally {
            lock.unlock();
        }
    }

    /// A machine that had the file beforehand is asked to serve it. {@link #add} or {@link #withdraw} must follow.
    void expectHolder() {
        changing(() -> coming++);
    }

    /// Whether the next copy would have to be sent from here, although machines may reach each other.
    boolean lacksSource() {
        lock.lock();
        try {
            return neighbours.isEmpty() && moving + coming == 0 && !isHopeless();
        } finally {
            lock.unlock();
        }
    }

    /// A machine is ready to pass the file on.
    void add(Neighbour neighbour) {
        changing(() -> {
            coming--;
            neighbours.add(neighbour);
        });
    }

    /// A machine that should have been ready soon will not be.
    void withdraw() {
        changing(() -> coming--);
    }

    /// A machine does not pass the file on any more.
    void remove(Neighbour neighbour) {
        changing(() -> neighbours.remove(neighbour));
    }

    private void changing(Runnable change) {
        lock.lock();
        try {
            change.run();
            lastChange = System.nanoTime();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
