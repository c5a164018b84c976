package belt.provision.neighbour;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/// The program that passes a node bundle on. It runs on a machine, with the Java of the bundle itself, and gets there as
/// this one class file: so it uses only `java.base` and has no nested classes. It sends a file to every connection whose
/// first line is the token, and ends with its standard input.
final class PassOn {
    private static final int QUESTION_MILLIS = 5_000;
    private static final int IDLE_MILLIS = 600_000;
    private static final int CONNECTIONS = 16;

    private PassOn() {}

    /// @param args the port, the file's path, and the seconds to wait for the port. The token is the first line of the standard input.
    public static void main(String[] args) throws IOException {
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        String token = input.readLine();
        if (token == null || token.isEmpty()) {
            throw new IOException("no token was received");
        }
        try (var file = FileChannel.open(Path.of(args[1]));
                var server = ServerSocketChannel.open()) {
            bind(server, Integer.parseInt(args[0]), Integer.parseInt(args[2]));
            Thread.ofPlatform().daemon().start(() -> endWith(input));
            System.out.println("listens");
            serve(server.socket(), file, token.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /// After a first boot, beltd uses the port for an hour. The port is free while an upgrade restarts beltd.
    private static void bind(ServerSocketChannel server, int port, int seconds) throws IOException {
        for (int left = seconds * 10; ; left--) {
            try {
                server.bind(new InetSocketAddress(port));
                return;
            } catch (BindException e) {
                if (left == 0) {
                    throw e;
                }
                LockSupport.parkNanos(100_000_000);
            }
        }
    }

    private static void endWith(BufferedReader input) {
        try {
            while (input.readLine() != null) {
                // only its end says something
            }
        } catch (IOException e) {
            // so belt is gone
        }
        Runtime.getRuntime().halt(0);
    }

    private static void serve(ServerSocket server, FileChannel file, byte[] token)
            throws IOException {
        server.setSoTimeout(IDLE_MILLIS);
        var free = new Semaphore(CONNECTIONS);
        while (true) {
            Socket socket;
            try {
                socket = server.accept();
            } catch (SocketTimeoutException e) {
                return;
            }
            if (!free.tryAcquire()) {
                socket.close();
                continue;
            }
            Thread.ofVirtual()
                    .start(() -> {
                        answer(socket, file, token);
                        free.release();
                    });
        }
    }

    private static void answer(Socket socket, FileChannel file, byte[] token) {
        try (socket) {
            socket.setSoTimeout(QUESTION_MILLIS);
            byte[] said = socket.getInputStream().readNBytes(token.length);
            if (!MessageDigest.isEqual(said, token)) {
                return;
            }
            long at = 0;
            while (at < file.size()) {
                at += file.transferTo(at, file.size() - at, socket.getChannel());
            }
            socket.shutdownOutput();
            // closing with unread input would reset the connection and lose what is still on its
            // way
            socket.getInputStream().readAllBytes();
        } catch (IOException e) {
            // the receiver notices, and gets the file elsewhere
        }
    }
}
