package belt.overlay.kernel;

import belt.core.testkit.Needs;
import belt.linux.Capabilities;
import belt.linux.Command;
import belt.linux.NetNamespace;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assumptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Namespaces on one switch: nodes, an external client, and containers. All names contain the test's pid.
final class Lab {
    private static final Logger LOG = LoggerFactory.getLogger(Lab.class);
    private static final String ID = "blt" + ProcessHandle.current().pid();

    /// The kernel picks ports at random, and one that comes again continues its earlier flow.
    private static final AtomicInteger NEXT_PORT = new AtomicInteger(20_000);

    private final List<String> names = new ArrayList<>();
    private final List<Closeable> servers = new ArrayList<>();

    Lab() throws InterruptedException {
        add("sw");
        Command.of("ip", "-n", ID + "sw", "link", "add", "name", "swb", "type", "bridge").output();
        Command.of("ip", "-n", ID + "sw", "link", "set", "dev", "swb", "up").output();
    }

    /// Skips the test unless this process can create and program network namespaces.
    static void assumeAvailable() {
        Assumptions.assumeTrue(
                Capabilities.own()
                        .missing(Capabilities.Right.SYS_ADMIN, Capabilities.Right.NET_ADMIN)
                        .isEmpty(),
                "network namespaces need root: sudo ./mvnw verify");
        Needs.program("ip", "iproute2");
        Needs.program("nft", "nftables");
        Needs.program("iptables", "iptables");
        Needs.program("busybox", "busybox-static");
    }

    String add(String name) throws InterruptedException {
        Command.of("ip", "netns", "add", ID + name).output();
        names.add(ID + name);
        batch(ID + name, "link set dev lo up");
        return ID + name;
    }

    static void batch(String namespace, String... lines) throws InterruptedException {
        Command.of("ip", "-n", namespace, "-batch", "-")
                .withStdin(String.join("\n", lines) + "\n")
                .output();
    }

    /// A host on the switch.
    String host(String name, String address) throws InterruptedException {
        String host = add(name);
        batch(
                ID + "sw",
                "link add name v" + name + " type veth peer name eth0 netns " + host,
                "link set dev v" + name + " master swb up");
        batch(host, "addr add " + address + "/24 dev eth0", "link set dev eth0 up");
        return host;
    }

    /// Lets the switch drop larger packets from and to a host, which itself knows nothing of that.
    void limit(String host, int mtu) throws InterruptedException {
        batch(ID + "sw", "link set dev v" + host + " mtu " + mtu);
    }

    /// Disconnects a host from the switch or connects it again; its own link stays up.
    void plug(String host, boolean in) throws InterruptedException {
        batch(ID + "sw", "link set dev v" + host + (in ? " master swb" : " nomaster"));
    }

    static String prefix(String name) {
        return ID + name + "-";
    }

    /// A container whose interfaces are taken from a node's namespace, as the engine creates one.
    String container(String name, String node, NetworkLink link, List<String> addresses, String way)
            throws InterruptedException {
        String inside = add(name);
        batch(node, "link set dev " + link.name() + " netns " + inside + " name eth0");
        for (String address : addresses) {
            String nodad = address.indexOf(':') < 0 ? "" : " nodad";
            batch(inside, "addr add " + address + " dev eth0" + nodad);
        }
        batch(inside, "link set dev eth0 up");
        if (!way.isEmpty()) {
            batch(inside, "route add default via " + way);
        }
        return inside;
    }

    /// Serves a port of a container over TCP and UDP; replies contain its name and the client's address.
    void serve(String container, int port) throws InterruptedException {
        String name = container.substring(ID.length());
        ServerSocket tcp = in(container, () -> new ServerSocket(port));
        DatagramSocket udp = in(container, () -> new DatagramSocket(port));
        servers.add(tcp);
        servers.add(udp);
        Thread.ofVirtual().start(() -> answerAll(tcp, name));
        Thread.ofVirtual().start(() -> answerAll(udp, name));
    }

    private static void answerAll(ServerSocket server, String name) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                String seen = name + " " + client.getInetAddress().getHostAddress();
                client.getOutputStream().write(seen.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                LOG.debug("{} did not respond to a client", name, e);
            }
        }
    }

    /// Runs a TCP echo server in a container, until the client closes the connection.
    void echo(String container, int port) throws InterruptedException {
        ServerSocket server = in(container, () -> new ServerSocket(port));
        servers.add(server);
        Thread.ofVirtual()
                .start(() -> {
                    while (!server.isClosed()) {
                        try {
                            Socket client = server.accept();
                            Thread.ofVirtual().start(() -> sendBack(client));
                        } catch (IOException e) {
                            LOG.debug("{} stopped accepting clients", container, e);
                        }
                    }
                });
    }

    /// Runs a TCP server in a container that discards all input.
    void sink(String container, int port) throws InterruptedException {
        ServerSocket server = in(container, () -> new ServerSocket(port));
        servers.add(server);
        Thread.ofVirtual()
                .start(() -> {
                    while (!server.isClosed()) {
                        try {
                            Socket client = server.accept();
                            Thread.ofVirtual().start(() -> discard(client));
                        } catch (IOException e) {
                            LOG.debug("{} stopped accepting clients", container, e);
                        }
                    }
                });
    }

    private static void discard(Socket client) {
        var buffer = new byte[1 << 18];
        try (client) {
            int count = client.getInputStream().read(buffer);
            while (count >= 0) {
                count = client.getInputStream().read(buffer);
            }
        } catch (IOException e) {
            LOG.debug("client disconnected", e);
        }
    }

    private static void sendBack(Socket client) {
        try (client) {
            client.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException e) {
            LOG.debug("client disconnected", e);
        }
    }

    /// Opens a connection from a namespace.
    static Socket connect(String from, String address, int port) throws InterruptedException {
        return in(
                from,
                () -> {
                    var socket = new Socket();
                    socket.connect(new InetSocketAddress(address, port), 3000);
                    socket.setSoTimeout(3000);
                    return socket;
                });
    }

    /// Sends that many bytes to an echo server and reads them back.
    ///
    /// @throws IOException if they are not returned
    static void exchange(Socket socket, int bytes) throws IOException {
        var sent = new byte[bytes];
        new Random(bytes).nextBytes(sent);
        Thread sender =
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                socket.getOutputStream().write(sent);
                            } catch (IOException e) {
                                LOG.debug("connection failed", e);
                            }
                        });
        byte[] back = socket.getInputStream().readNBytes(bytes);
        if (!Arrays.equals(sent, back)) {
            throw new IOException("got " + back.length + " bytes back of " + bytes);
        }
        sender.interrupt();
    }

    private static void answerAll(DatagramSocket server, String name) {
        while (!server.isClosed()) {
            try {
                var packet = new DatagramPacket(new byte[4000], 4000);
                server.receive(packet);
                String seen = name + " " + packet.getAddress().getHostAddress();
                packet.setData(seen.getBytes(StandardCharsets.UTF_8));
                server.send(packet);
            } catch (IOException e) {
                LOG.debug("{} did not respond to a client", name, e);
            }
        }
    }

    /// A server's reply to a client in a namespace, or the text of the failure.
    static String ask(String from, String address, int port) throws InterruptedException {
        return in(
                from,
                () -> {
                    try (var socket = new Socket()) {
                        socket.connect(new InetSocketAddress(address, port), 3000);
                        socket.setSoTimeout(3000);
                        return new String(
                                socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                    } catch (IOException e) {
                        return "failed: " + e.getMessage();
                    }
                });
    }

    /// The same over UDP, with a request of several fragments; the reply must come from the requested address.
    static String askUdp(String from, String address, int port) throws InterruptedException {
        try (DatagramSocket socket = connectUdp(from, address, port)) {
            return askUdp(socket);
        }
    }

    static DatagramSocket connectUdp(String from, String address, int port)
            throws InterruptedException {
        return in(
                from,
                () -> {
                    var socket = new DatagramSocket(NEXT_PORT.getAndIncrement());
                    socket.connect(new InetSocketAddress(address, port));
                    return socket;
                });
    }

    static String askUdp(DatagramSocket socket) {
        try {
            socket.setSoTimeout(3000);
            socket.send(new DatagramPacket(new byte[3000], 3000));
            var answer = new DatagramPacket(new byte[100], 100);
            socket.receive(answer);
            return new String(answer.getData(), 0, answer.getLength(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "failed: " + e.getMessage();
        }
    }

    static <T> T in(String namespace, java.util.concurrent.Callable<T> work)
            throws InterruptedException {
        return NetNamespace.named(namespace).call(work);
    }

    void remove() throws IOException, InterruptedException {
        for (Closeable server : servers) {
            server.close();
        }
        for (String name : names.reversed()) {
            Command.of("ip", "netns", "del", name).run();
        }
    }

    /// A program that runs in a named namespace.
    public static Command command(String namespace, String... arguments) {
        return command(namespace, List.of(arguments));
    }

    /// A program that runs in a named namespace.
    public static Command command(String namespace, List<String> arguments) {
        return Command.of(arguments).in(NetNamespace.named(namespace));
    }
}
