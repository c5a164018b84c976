package belt.cli;

import belt.client.tls.OpenSsl;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.ProxySelector;
import java.net.Socket;
import java.util.Comparator;

/// Initializes what the first connection needs on other cores, while the command reads its arguments and files. Nothing is sent.
final class Preload {
    private Preload() {}

    static void start() {
        Thread.ofPlatform().daemon().name("preload TLS").start(OpenSsl::isAvailable);
        Thread.ofPlatform().daemon().name("preload sockets").start(Preload::sockets);
    }

    private static void sockets() {
        try (var socket = new Socket()) {
            socket.setTcpNoDelay(true);
            var _ = ProxySelector.getDefault();
        } catch (IOException _) {
            // The command reports the error when it connects.
        }
        linkUncachedCallSites();
    }

    /// The AOT cache cannot hold these call sites of the JDK, so the first use of each generates a class.
    private static void linkUncachedCallSites() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment.copy(new byte[1], 0, arena.allocate(1), ValueLayout.JAVA_BYTE, 0, 1);
        }
        var _ =
                Comparator.comparing(String::strip)
                        .thenComparingInt(String::length)
                        .thenComparingLong(String::length);
    }
}
