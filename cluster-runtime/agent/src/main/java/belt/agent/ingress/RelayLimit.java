package belt.agent.ingress;

import java.time.Duration;
import java.util.concurrent.Semaphore;

/// Limits what a group of ports relays at once, so that clients cannot exhaust beltd's heap. Idle UDP flows do not delay TCP connections.
///
/// @param halfClosed how long a client may stay silent after the task has closed its side
record RelayLimit(Semaphore connections, Semaphore flows, Duration halfClosed) {
    /// The buffers, sockets and thread stacks.
    private static final int CONNECTION_BYTES = 40 * 1024;

    private static final int FLOW_BYTES = 72 * 1024;

    /// An eighth of the heap for each protocol.
    static RelayLimit ofHeap() {
        long bytes = Runtime.getRuntime().maxMemory() / 8;
        return new RelayLimit(
                permits(bytes / CONNECTION_BYTES),
                permits(bytes / FLOW_BYTES),
                Duration.ofMinutes(1));
    }

    private static Semaphore permits(long count) {
        return new Semaphore(Math.clamp(count, 1, Integer.MAX_VALUE), true);
    }
}
