package belt.transport;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Limits the number of concurrent handshakes; the others wait in order of arrival. When thousands of agents reconnect
/// together, each is served soon after its turn instead of all of them late.
final class HandshakeLimiter {
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int free;

    HandshakeLimiter(int places) {
        this.free = places;
    }

    /// Runs `admitted` when a handshake may start: on this thread, or on another one that calls {@link #leave}. It must
    /// only hand over work.
    void enter(Runnable admitted) {
        if (takePlace(admitted)) {
            admitted.run();
        }
    }

    /// Ends a handshake and starts the next one in the queue.
    void leave() {
        var next = passPlace();
        if (next != null) {
            next.run();
        }
    }

    /// Whether others wait for a place.
    synchronized boolean isCrowded() {
        return !waiting.isEmpty();
    }

    private synchronized boolean takePlace(Runnable admitted) {
        if (free == 0) {
            waiting.add(admitted);
            return false;
        }
        free--;
        return true;
    }

    private synchronized @Nullable Runnable passPlace() {
        var next = waiting.poll();
        if (next == null) {
            free++;
        }
        return next;
    }
}
