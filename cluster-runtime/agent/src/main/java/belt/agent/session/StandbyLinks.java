package belt.agent.session;

import belt.agent.timer.Timer;
import belt.api.Message;
import belt.api.SessionMessage;
import belt.api.SessionMessage.ManagerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Keeps idle streams to the managers that do not lead, and begins a session on one of them where it can. When the leader of thousands of
/// nodes fails, their handshakes would take most of the time. The monitor guards all fields; no listener is called under it.
///
/// A stream that does not lead to a session is kept, as is a handshake that is still queued. A node therefore needs at most one handshake
/// with each manager, however long its search for the leader takes.
public final class StandbyLinks implements Connector {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /// Between two attempts at a manager, besides the leader's time.
    static final Duration MIN_PAUSE = Duration.ofSeconds(1);

    private final Connector connector;
    private final Timer timer;
    private final RandomGenerator random;
    private final Map<ManagerAddress, Idle> idle = new HashMap<>();
    private final Consumer<SessionMessage.Standby> fulfilled;
    private SessionMessage.Standby order = new SessionMessage.Standby(List.of(), Duration.ZERO);

    /// The stream that the session uses.
    private @Nullable Idle lent;

    /// @param fulfilled receives the leader's order once all of its streams are open
    public StandbyLinks(
            Connector connector,
            Timer timer,
            RandomGenerator random,
            Consumer<SessionMessage.Standby> fulfilled) {
        this.fulfilled = fulfilled;
        this.connector = connector;
        this.timer = timer;
        this.random = random;
    }

    /// Streams to other managers are closed.
    public void keep(SessionMessage.Standby wanted) {
        var surplus = new ArrayList<Link>();
        synchronized (this) {
            order = wanted;
            for (Idle each : List.copyOf(idle.values())) {
                if (!wanted.managers().contains(each.manager)) {
                    idle.remove(each.manager);
                    Optional.ofNullable(each.link).ifPresent(surplus::add);
                }
            }
            wanted.managers().stream()
                    .filter(manager -> !idle.containsKey(manager))
                    .forEach(this::plan);
        }
        surplus.forEach(Link::close);
        reportIfFulfilled();
    }

    private void reportIfFulfilled() {
        SessionMessage.Standby current;
        synchronized (this) {
            current = order;
            if (current.managers().isEmpty()
                    || !current.managers().stream()
                            .map(idle::get)
                            .allMatch(each -> each != null && each.link != null)) {
                return;
            }
        }
        fulfilled.accept(current);
    }

    /// Closes all: they were opened with a certificate that no longer counts, or the node ends.
    public void clear() {
        Duration within;
        synchronized (this) {
            lent = null;
            within = order.within();
        }
        keep(new SessionMessage.Standby(List.of(), within));
    }

    private synchronized void plan(ManagerAddress manager) {
        var next = new Idle(manager);
        idle.put(manager, next);
        timer.after(
                MIN_PAUSE.plusMillis(random.nextLong(Math.max(0, order.within().toMillis()) + 1)),
                () -> {
                    if (next.isWanted()) {
                        next.dialOnce();
                    }
                });
    }

    @Override
    public void connect(ManagerAddress manager, Duration timeout, LinkListener listener) {
        Idle stream = null;
        Link open = null;
        synchronized (this) {
            if (order.within().isPositive()) {
                stream =
                        Objects.requireNonNullElseGet(
                                idle.remove(manager), () -> new Idle(manager));
                stream.session = listener;
                open = stream.link;
            }
            lent = stream;
        }
        if (stream == null) {
            connector.connect(manager, timeout, listener);
        } else if (open == null) {
            stream.dialOnce();
        } else {
            listener.opened(open);
        }
    }

    @Override
    public synchronized boolean takeBack(LinkListener listener) {
        Idle stream = lent;
        if (stream == null
                || !listener.equals(stream.session)
                || idle.putIfAbsent(stream.manager, stream) != null) {
            return false;
        }
        stream.session = null;
        lent = null;
        return true;
    }

    @Override
    public boolean pollRejection() {
        return connector.pollRejection();
    }

    /// One attempt at a stream, and the stream.
    private final class Idle implements LinkListener {
        private final ManagerAddress manager;
        private final AtomicBoolean dialed = new AtomicBoolean();
        private @Nullable Link link;
        private volatile @Nullable LinkListener session;

        Idle(ManagerAddress manager) {
            this.manager = manager;
        }

        void dialOnce() {
            if (dialed.compareAndSet(false, true)) {
                connector.connect(manager, TIMEOUT, this);
            }
        }

        boolean isWanted() {
            synchronized (StandbyLinks.this) {
                return equals(idle.get(manager));
            }
        }

        @Override
        public void opened(Link opened) {
            LinkListener to;
            boolean wanted;
            synchronized (StandbyLinks.this) {
                link = opened;
                to = session;
                wanted = isWanted();
            }
            if (to != null) {
                to.opened(opened);
            } else if (wanted) {
                reportIfFulfilled();
            } else {
                opened.close();
            }
        }

        @Override
        public void received(Message message) {
            LinkListener to = session;
            if (to != null) {
                to.received(message);
            }
        }

        @Override
        public void closed(String why) {
            synchronized (StandbyLinks.this) {
                if (equals(lent)) {
                    lent = null;
                }
                if (idle.remove(manager, this) && order.managers().contains(manager)) {
                    plan(manager);
                }
            }
            LinkListener to = session;
            if (to != null) {
                to.closed(why);
            }
        }
    }
}
