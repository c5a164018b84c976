package belt.control.dispatcher;

import belt.api.TaskMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Predicate;

/// The sessions with assignments or tasks of large services to send. A message costs as much as several tasks in it. So nodes that get one after the other share a
/// limited rate, and wait in turn: in a deployment on thousands of nodes each gets few long messages. Used only by the dispatcher's thread.
final class NewsQueue {
    /// A node that got nothing for so long does not wait.
    static final Duration QUIET = Duration.ofSeconds(10);

    /// Nor do so many messages after a quiet time.
    static final int BURST = 1_000;

    static final Duration PER_MESSAGE = Duration.ofMillis(1);

    private final Predicate<Session> networks;
    private final List<Session> fresh = new ArrayList<>();
    private final SequencedSet<Session> waiting = new LinkedHashSet<>();
    private final Map<Session, Long> lastSent = new HashMap<>();

    /// Until when the messages so far have used up the rate.
    private long spentUntil;

    /// @param networks sends a node the changes of its networks, and says whether there were any
    NewsQueue(long nowNanos, Predicate<Session> networks) {
        this.networks = networks;
        spentUntil = nowNanos - BURST * PER_MESSAGE.toNanos();
    }

    void add(Session session) {
        if (!session.queued) {
            session.queued = true;
            fresh.add(session);
        }
    }

    void remove(Session session) {
        fresh.remove(session);
        waiting.remove(session);
        lastSent.remove(session);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void send(long nowNanos) {
        for (Session session : fresh) {
            Long last = lastSent.get(session);
            if (last == null || nowNanos - last >= QUIET.toNanos()) {
                send(session, nowNanos);
            } else {
                waiting.add(session);
            }
        }
        fresh.clear();
        long cost = PER_MESSAGE.toNanos();
        long credit = Math.min(nowNanos - spentUntil, BURST * cost);
        for (; credit >= cost && !waiting.isEmpty(); credit -= cost) {
            send(waiting.removeFirst(), nowNanos);
        }
        spentUntil = nowNanos - credit;
    }

    private void send(Session session, long nowNanos) {
        session.queued = false;
        boolean sent = networks.test(session); // before the tasks that need them
        TaskMessage.Assignments news = session.takeNews();
        if (news != null) {
            session.link.send(news);
        }
        if (sent || news != null) {
            lastSent.put(session, nowNanos);
        }
    }
}
