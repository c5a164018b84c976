package belt.http.server;

import belt.spec.ApiError;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/// Bounds the bodies that are read as a whole: how long each may take, and the memory of all of them together. Small
/// bodies are always taken, so that a few large ones do not stop ordinary changes.
final class BodyLimiter {
    private static final int ALWAYS_BYTES = 16 << 10;

    private final Duration time;
    private final int totalBytes;
    private final Semaphore free;

    BodyLimiter(Duration headTime, long heapBytes) {
        this.time = headTime.multipliedBy(3);
        this.totalBytes = Math.clamp(heapBytes / 32, 8 << 20, 64 << 20);
        this.free = new Semaphore(totalBytes);
    }

    /// The share of one request, for its thread.
    final class Share implements AutoCloseable {
        private int heldBytes;

        /// Adds a second for each MiB.
        ///
        /// @param bytes the body's length, or a negative number if it is unknown
        Duration timeFor(long bytes) {
            return time.plusSeconds(Math.max(0, bytes) >> 20);
        }

        /// @throws ApiError 503 if other requests hold too much
        void growTo(int bytes) {
            // a backup may be larger than the total: it is read while no other large body is
            int more = Math.min(bytes - ALWAYS_BYTES, totalBytes) - heldBytes;
            if (more <= 0) {
                return;
            }
            if (!free.tryAcquire(more)) {
                throw ApiError.unavailable(
                        "this node is reading "
                                + (totalBytes >> 20)
                                + " MiB of other requests; try again");
            }
            heldBytes += more;
        }

        @Override
        public void close() {
            free.release(heldBytes);
            heldBytes = 0;
        }
    }

    Share share() {
        return new Share();
    }
}
