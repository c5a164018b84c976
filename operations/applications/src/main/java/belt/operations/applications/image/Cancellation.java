package belt.operations.applications.image;

import belt.core.StopRequest;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Supplier;

/// Ends a blocking request from within its callbacks when the operator interrupts the command.
record Cancellation(StopRequest stop) {
    private static final class Stopped extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    <T> T run(Supplier<T> request) throws InterruptedException {
        try {
            return request.get();
        } catch (Stopped _) {
            throw new InterruptedException("the request was cancelled");
        }
    }

    /// Call only within {@link #run}.
    void check() {
        if (stop.requested() || Thread.currentThread().isInterrupted()) {
            throw new Stopped();
        }
    }

    /// A stream that checks before each write.
    OutputStream watch(OutputStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                check();
                out.write(bytes, offset, length);
            }
        };
    }
}
