package belt.core.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;

/// TCP ports for servers that a test starts later, or several times. They lie below the kernel's ephemeral range, so
/// no connection and no listener on port 0 takes one in between. Nor does another process with tests: each claims a block of
/// ports by listening on its first one until it ends. The lock of the class guards its state.
public final class Ports {
    private static final int FIRST = 12_000;
    private static final int BLOCKS = 160;
    private static final int BLOCK_SIZE = 50;

    private static final List<ServerSocket> CLAIMS = new ArrayList<>();
    private static final Queue<Integer> UNUSED = new ArrayDeque<>();

    private Ports() {}

    /// A port on which nothing listens, and that no running test has been given.
    public static synchronized int free() {
        while (true) {
            if (UNUSED.isEmpty()) {
                claimBlock();
            }
            try (var socket = new ServerSocket(UNUSED.remove())) {
                return socket.getLocalPort();
            } catch (IOException _) {
                // some other program's
            }
        }
    }

    /// Each process begins at another block: a client of the one before may still be calling its ports.
    private static void claimBlock() {
        long start = ProcessHandle.current().pid() + CLAIMS.size();
        IOException last = null;
        for (int tried = 0; tried < BLOCKS; tried++) {
            int first = FIRST + Math.floorMod(start + tried, BLOCKS) * BLOCK_SIZE;
            try {
                CLAIMS.add(new ServerSocket(first, 1, InetAddress.getLoopbackAddress()));
                IntStream.range(first + 1, first + BLOCK_SIZE).forEach(UNUSED::add);
                return;
            } catch (IOException taken) {
                last = taken;
            }
        }
        throw new IllegalStateException("no free port from " + FIRST, last);
    }
}
