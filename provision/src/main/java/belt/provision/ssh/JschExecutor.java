package belt.provision.ssh;

import belt.core.BeltException;
import belt.core.Deadline;
import com.jcraft.jsch.Channel;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Runs JSch's calls on threads that are never interrupted. An interrupt during a call leaves a channel half-open and
/// its command running; on a virtual thread that is writing, it even closes the whole connection.
final class JschExecutor {
    /// Longer than a silent connection lasts: while sshd lives, it answers.
    private static final Duration OPENING = Duration.ofMinutes(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private JschExecutor() {}

    /// Work that only throws belt's own exceptions.
    @FunctionalInterface
    interface Work<T> {
        T run();
    }

    /// Completes the work. If the caller is interrupted meanwhile, its interrupt status is set when this returns.
    static <T> T call(Work<T> work) {
        return call(work, () -> {});
    }

    /// @param onInterrupt requests an early end of the work
    static <T> T call(Work<T> work, Runnable onInterrupt) {
        var task = new FutureTask<T>(work::run);
        Thread.ofVirtual().name("ssh-call").start(task);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                    onInterrupt.run();
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof BeltException problem) {
                        throw problem;
                    }
                    throw new BeltException.Bug("an SSH call failed: " + e.getCause(), e);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Opens a command's channel. JSch waits for that on the channel's monitor, and would sleep through the connection's end.
    static void connect(Session connection, Channel channel) throws JSchException {
        Thread waker = Thread.ofVirtual().start(() -> wakeAtEnd(connection, channel));
        try {
            channel.connect((int) OPENING.toMillis());
        } finally {
            waker.interrupt();
        }
    }

    private static void wakeAtEnd(Session connection, Channel channel) {
        try {
            Deadline.in(OPENING).await(POLL_INTERVAL, () -> !connection.isConnected());
            synchronized (channel) {
                channel.notifyAll();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // it is open
        }
    }
}
