package belt.provider.exec;

import belt.core.Deadline;
import belt.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A request that waits for its response. No foreign code runs under its lock.
final class PendingRequest {
    private final Request request;
    private final byte[] line;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private @Nullable Answer answer;
    private RpcClient.@Nullable Gone gone;
    private boolean sent;
    private long heard;

    /// @param line the request as sent, without the line terminator
    PendingRequest(Request request, byte[] line) {
        this.request = request;
        this.line = line;
    }

    /// Sends it. From then on the provider may have read it, even if sending fails.
    void sendTo(OutputStream provider) throws IOException {
        lock.lock();
        try {
            sent = true;
        } finally {
            lock.unlock();
        }
        provider.write(line);
        provider.write('\n');
        provider.flush();
    }

    /// Takes an event, which resets the time-out.
    void hear(JsonObject event) {
        request.onEvent().accept(event);
        lock.lock();
        try {
            heard++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Completes it, by a response or by the end of the conversation; the first one counts.
    void settle(@Nullable Answer given, RpcClient.@Nullable Gone reason) {
        lock.lock();
        try {
            if (answer == null && gone == null) {
                answer = given;
                gone = reason;
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Waits for completion.
    ///
    /// @param silence the longest time without an event
    /// @param onSilence called after that time; it must settle this
    Answer await(Duration silence, Runnable onSilence) throws InterruptedException, RpcClient.Gone {
        while (true) {
            RpcClient.Gone reason;
            lock.lock();
            try {
                waitForWord(silence);
                if (answer != null) {
                    return answer;
                }
                reason = gone;
                if (reason != null) {
                    throw reason.of(sent);
                }
            } finally {
                lock.unlock();
            }
            onSilence.run();
        }
    }

    private void waitForWord(Duration silence) throws InterruptedException {
        Deadline deadline = Deadline.in(silence);
        long before = heard;
        while (answer == null && gone == null && !deadline.passed()) {
            changed.await(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
            if (heard != before) {
                before = heard;
                deadline = Deadline.in(silence);
            }
        }
    }
}
