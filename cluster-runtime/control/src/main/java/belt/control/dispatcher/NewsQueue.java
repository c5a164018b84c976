package belt.control.dispatcher;

import belt.api.Message;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// The sessions with assignments to send, in the order in which they got them. A message costs as much as several tasks in it, so only so
/// many are sent in a second: in a deployment on thousands of nodes each gets few long messages. Used only by the dispatcher's thread.
final class NewsQueue {
    /// So many are sent at once after a quiet time.
    static final int BURST = 1_000;

    static final Duration PER_MESSAGE = Duration.ofNanos(500_000);

    private final SequencedSet<Session> due = new LinkedHashSet<>();

    /// Until when the messages so far have used up the rate.
    private long spentUntil;

    NewsQueue(long nowNanos) {
        spentUntil = nowNanos - BURST * PER_MESSAGE.toNanos();
    }

    void add(Session session) {
        due.add(session);
    }

    void remove(Session session) {
        due.remove(session);
    }

    boolean isEmpty() {
        return due.isEmpty();
    }

    void send(long nowNanos) {
        long cost = PER_MESSAGE.toNanos();
        long credit = Math.min(nowNanos - spentUntil, BURST * cost);
        while (credit >= cost && !due.isEmpty()) {
            Session session = due.removeFirst();
            Message.Assignments news = session.takeNews();
            if (news != null) {
                session.link.send(news);
                credit -= cost;
            }
        }
        spentUntil = nowNanos - credit;
    }
}
