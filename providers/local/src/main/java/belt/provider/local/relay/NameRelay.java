package belt.provider.local.relay;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Rcode;

/// Answers DNS queries from the host's hosts file and name servers. On an offline host, queries fail immediately.
///
/// @param host the host's settings
/// @param router the answer for names that only the proxy can resolve; connections to it reach {@link WebRelay}
record NameRelay(HostResolver host, InetAddress router) {
    static final int PORT = 53;

    /// For all servers together. Clients usually wait five seconds.
    private static final int TIMEOUT_MILLIS = 4500;

    /// Shorter, because networks with a proxy may drop all queries for public names.
    private static final int PROXIED_TIMEOUT_MILLIS = 1500;

    private static final int MAX_DATAGRAM_BYTES = 4096;

    private interface Transport {
        byte[] exchange(byte[] query, InetSocketAddress server, int timeoutMillis)
                throws IOException;
    }

    byte[] answerDatagram(byte[] message, Optional<HostProxy> proxy) throws IOException {
        return answer(message, proxy, NameRelay::overUdp);
    }

    /// Answers until the client closes the connection or is idle, which both throw.
    void serve(Socket client, Optional<HostProxy> proxy) throws IOException {
        client.setSoTimeout(TIMEOUT_MILLIS);
        while (true) {
            write(client, answer(read(client), proxy, NameRelay::overTcp));
        }
    }

    private byte[] answer(byte[] message, Optional<HostProxy> proxy, Transport transport)
            throws IOException {
        DnsQuery query = DnsQuery.parse(message);
        Optional<InetAddress> listed =
                query.asksForAddress() ? host.findListed(query.name()) : Optional.empty();
        if (listed.isPresent()) {
            return query.answer(listed.get());
        }
        boolean proxied =
                query.asksForAddress()
                        && proxy.filter(each ->
                                        mayBePublic(query.name()) && each.serves(query.name()))
                                .isPresent();
        byte[] response =
                forward(message, transport, proxied ? PROXIED_TIMEOUT_MILLIS : TIMEOUT_MILLIS)
                        .orElseGet(query::failure);
        return proxied && DnsQuery.responseCode(response) != Rcode.NOERROR
                ? query.answer(router)
                : response;
    }

    /// The name of a service that does not exist yet must stay unknown, also with a search domain appended.
    private boolean mayBePublic(String name) {
        return name.matches("(?!tasks\\.[^.]*$)[a-z0-9.-]+\\.([a-z]+|xn--[a-z0-9-]+)")
                && host.searchDomains().stream().noneMatch(domain -> name.endsWith("." + domain));
    }

    private Optional<byte[]> forward(byte[] query, Transport transport, int timeoutMillis) {
        List<InetAddress> servers = host.servers();
        for (InetAddress server : servers) {
            try {
                byte[] response =
                        transport.exchange(
                                query,
                                new InetSocketAddress(server, PORT),
                                timeoutMillis / servers.size());
                int code = DnsQuery.responseCode(response);
                if (code == Rcode.NOERROR || code == Rcode.NXDOMAIN) {
                    return Optional.of(response);
                }
            } catch (IOException _) {
                // The next server may be reachable.
            }
        }
        return Optional.empty();
    }

    private static byte[] overUdp(byte[] query, InetSocketAddress server, int timeoutMillis)
            throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(server);
            socket.setSoTimeout(timeoutMillis);
            socket.send(new DatagramPacket(query, query.length));
            var response = new DatagramPacket(new byte[MAX_DATAGRAM_BYTES], MAX_DATAGRAM_BYTES);
            socket.receive(response);
            return Arrays.copyOf(response.getData(), response.getLength());
        }
    }

    private static byte[] overTcp(byte[] query, InetSocketAddress server, int timeoutMillis)
            throws IOException {
        try (var socket = new Socket()) {
            socket.connect(server, timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            write(socket, query);
            return read(socket);
        }
    }

    private static byte[] read(Socket socket) throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        return in.readNBytes(in.readUnsignedShort());
    }

    private static void write(Socket socket, byte[] message) throws IOException {
        socket.getOutputStream()
                .write(
                        ByteBuffer.allocate(2 + message.length)
                                .putShort((short) message.length)
                                .put(message)
                                .array());
    }
}
