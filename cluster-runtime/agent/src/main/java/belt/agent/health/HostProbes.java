package belt.agent.health;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/// The probes of the machine's disks and network.
final class HostProbes {
    private static final int BLOCK_BYTES = 4096;
    private static final int CONNECT_MILLIS = 3000;

    @FunctionalInterface
    interface Opener {
        void open(InetSocketAddress target) throws IOException;
    }

    private HostProbes() {}

    /// Writes and syncs a file, which has no name from the moment it is open.
    static void write(Path directory) throws IOException {
        try (var file =
                FileChannel.open(
                        directory.resolve(".belt-probe"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE)) {
            var _ = file.write(ByteBuffer.allocate(BLOCK_BYTES));
            file.force(false);
        } catch (NoSuchFileException | AccessDeniedException _) {
            // This machine has no such directory, or it belongs to an engine with more rights than
            // beltd.
        } catch (FileSystemException e) {
            throw new IOException(e.getReason(), e);
        }
    }

    /// The same for a directory that beltd cannot do without.
    static void writeToExisting(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            throw new IOException("the directory has been removed");
        }
        write(directory);
    }

    /// Opens a connection within the machine, which needs descriptors, a port and room in the connection tracker, and one to a manager.
    ///
    /// @param managers the other managers while a session shows that one of them is alive; otherwise empty. Need not be resolved
    static void connect(Supplier<List<InetSocketAddress>> managers) throws IOException {
        try (var own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            open(new InetSocketAddress(own.getInetAddress(), own.getLocalPort()));
        } catch (BindException e) {
            throw new IOException("no local port is free (" + e.getMessage() + ")", e);
        }
        reachAny(
                managers,
                target -> open(new InetSocketAddress(target.getHostString(), target.getPort())));
    }

    static void reachAny(Supplier<List<InetSocketAddress>> managers, Opener opener)
            throws IOException {
        var targets = new ArrayList<>(managers.get());
        Collections.shuffle(targets);
        String failure = "";
        int failures = 0;
        boolean local = false;
        for (InetSocketAddress target : targets) {
            try {
                opener.open(target);
                return;
            } catch (UnknownHostException _) {
                return; // a fault of the name servers, which leaves traffic alone
            } catch (IOException e) { // also a missing route, which may concern this manager alone
                failures++;
                local |= e instanceof BindException;
                failure = target.getHostString() + ":" + target.getPort() + ": " + e.getMessage();
            }
        }
        // With a single manager, the fault may as well be there.
        if ((local || failures > 1) && !managers.get().isEmpty()) {
            throw new IOException("no manager accepts one, such as " + failure);
        }
    }

    private static void open(InetSocketAddress target) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(target, CONNECT_MILLIS);
        }
    }
}
