package belt.provider.local.relay;

import belt.linux.NetNamespace;
import belt.linux.OriginalDestinations;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/// The relay's process. It listens in the router's network namespace and connects from the host's, so it reaches a
/// resolver or proxy on the host's loopback interface without opening a port on the host.
public final class Relay {
    /// The port to which the router redirects web traffic.
    public static final int WEB_PORT = 3128;

    /// In the working directory: the {@link HostProxy} of each machine that has one, named after the machine's address.
    public static final String PROXIES = "proxies";

    /// In the working directory: created when the relay listens.
    private static final String READY = "relay.ready";

    /// Limits the requests in progress for each listener, and with them the heap.
    private static final int MAX_REQUESTS = 1024;

    private static final int MAX_QUERY_BYTES = 1500;

    private Relay() {}

    /// @param arguments the name of the router's namespace, and the router's address
    public static void main(String[] arguments) throws IOException, InterruptedException {
        NetNamespace router = NetNamespace.named(arguments[0]);
        InetAddress address = InetAddress.ofLiteral(arguments[1]);
        var names = new NameRelay(new HostResolver(Path.of("/")), address);
        DatagramSocket udp = router.call(() -> new DatagramSocket(NameRelay.PORT, address));
        ServerSocket tcp =
                router.call(() -> new ServerSocket(NameRelay.PORT, MAX_REQUESTS, address));
        ServerSocket web = router.call(() -> new ServerSocket(WEB_PORT, MAX_REQUESTS, address));
        OriginalDestinations destinations = router.call(OriginalDestinations::new);

        serve(() -> {
            var packet = new DatagramPacket(new byte[MAX_QUERY_BYTES], MAX_QUERY_BYTES);
            udp.receive(packet);
            return () -> {
                byte[] query = Arrays.copyOf(packet.getData(), packet.getLength());
                packet.setData(names.answerDatagram(query, findProxy(packet.getAddress())));
                udp.send(packet);
            };
        });
        serve(() -> {
            Socket client = tcp.accept();
            return () -> {
                try (client) {
                    names.serve(client, findProxy(client.getInetAddress()));
                }
            };
        });
        serve(() -> {
            Socket client = web.accept();
            return () -> {
                try (client) {
                    var destination = destinations.find(client);
                    var proxy = findProxy(client.getInetAddress());
                    if (destination.isPresent() && proxy.isPresent()) {
                        new WebRelay(client, destination.get(), proxy.get()).run();
                    }
                }
            };
        });
        Files.writeString(Path.of(READY), "1");
    }

    private static Optional<HostProxy> findProxy(InetAddress machine) throws IOException {
        return HostProxy.find(Path.of(PROXIES, machine.getHostAddress()));
    }

    private interface Request {
        void answer() throws IOException, InterruptedException;
    }

    private interface Listener {
        Request next() throws IOException;
    }

    private static void serve(Listener listener) {
        var slots = new Semaphore(MAX_REQUESTS);
        Thread.ofPlatform()
                .start(() -> {
                    while (true) {
                        slots.acquireUninterruptibly();
                        try {
                            Request request = listener.next();
                            Thread.startVirtualThread(() -> answer(request, slots));
                        } catch (IOException _) {
                            slots.release();
                        }
                    }
                });
    }

    private static void answer(Request request, Semaphore slots) {
        try {
            request.answer();
        } catch (IOException | InterruptedException _) {
            // The client sees a closed connection, and reports it.
        } finally {
            slots.release();
        }
    }
}
