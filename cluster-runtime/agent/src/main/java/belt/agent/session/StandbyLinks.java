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
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Keeps idle streams to the managers that do not lead, and begins a session on one of them where it can. When the leader of thousands of
/// nodes fails, their handshakes would take most of the time. The monitor guards all fields; no listener is called under it.
public final class StandbyLinks implements Connector {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// Between two attempts at a manager, besides the leader's time.
    static final Duration MIN_PAUSE = Duration.ofSeconds(1);

    private final Connector connector;
    private final Timer timer;
    private final RandomGenerator random;
    private final Map<ManagerAddress, Idle> idle = new HashMap<>();
    private Duration within = Duration.ZERO;

    public StandbyLinks(Connector connector, Timer timer, RandomGenerator random) {
        this.connector = connector;
        this.timer = timer;
        this.random = random;
    }

    /// Streams to other managers are closed.
    public void keep(SessionMessage.Standby wanted) {
        var surplus = new ArrayList<Link>();
        synchronized (this) {
            within = wanted.within();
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
    }

    /// Closes all: they were opened with a certificate that no longer counts, or the node ends.
    public void clear() {
        keep(new SessionMessage.Standby(List.of(), Duration.ZERO));
    }

    private synchronized void plan(ManagerAddress manager) {
        var next = new Idle(manager);
        idle.put(manager, next);
        timer.after(
                MIN_PAUSE.plusMillis(random.nextLong(Math.max(0, within.toMillis()) + 1)),
                () -> {
                    if (next.isWanted()) {
                        connector.connect(manager, TIMEOUT, next);
                    }
                });
    }

    @Override
    public void connect(ManagerAddress manager, Duration timeout, LinkListener listener) {
        Link open = null;
        synchronized (this) {
            Idle known = idle.remove(manager);
            if (known != null && known.link != null) {
                known.session = listener;
                open = known.link;
            }
        }
        if (open == null) {
            connector.connect(manager, timeout, listener);
        } else {
            listener.opened(open);
        }
    }

    /// One attempt at a stream, and the stream.
    private final class Idle implements LinkListener {
        private final ManagerAddress manager;
        private @Nullable Link link;
        private volatile @Nullable LinkListener session;

        Idle(ManagerAddress manager) {
            this.manager = manager;
        }

        boolean isWanted() {
            synchronized (StandbyLinks.this) {
                return equals(idle.get(manager));
            }
        }

        @Override
        public void opened(Link opened) {
            synchronized (StandbyLinks.this) {
                if (isWanted()) {
                    link = opened;
                    return;
                }
            }
            opened.close();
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
                if (isWanted()) {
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
