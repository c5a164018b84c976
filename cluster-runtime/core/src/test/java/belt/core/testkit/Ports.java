package belt.core.testkit;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/// TCP ports for servers that a test starts later, or several times. They lie below the kernel's ephemeral range, so
/// no connection and no listener on port 0 takes one in between.
public final class Ports {
    private static final int FIRST = 12_000;
    private static final int COUNT = 8_000;

    /// Modules are tested in parallel: each process begins at another place.
    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * 397 % COUNT));

    private Ports() {}

    /// A port on which nothing listens, and that this process has not been given before.
    public static int free() {
        IOException last = null;
        for (int tried = 0; tried < COUNT; tried++) {
            try (var socket = new ServerSocket(FIRST + NEXT.getAndIncrement() % COUNT)) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                last = taken;
            }
        }
        throw new IllegalStateException("no free port from " + FIRST, last);
    }
}
