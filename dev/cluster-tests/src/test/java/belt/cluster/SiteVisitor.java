package belt.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import belt.cluster.cloud.Hosting;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// A client with one address family. It caches the site's records for their whole TTL and sends each request to a random one. Unlike a
/// browser, it never tries a second address. Thread-safe: its lock guards the cache.
final class SiteVisitor {
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String HOST = "www." + Hosting.ZONE;

    /// @param text the body, or the reason for the failure
    record Visit(Instant started, String address, boolean ok, String text) {}

    private final SimpleResolver resolver;
    private final int type;
    private List<InetAddress> addresses = List.of();
    private Instant expiry = Instant.MIN;

    /// @param nameServer an address of BIND, which also determines the family
    SiteVisitor(String nameServer) {
        InetAddress server = InetAddress.ofLiteral(nameServer);
        resolver = new SimpleResolver(server);
        type = server instanceof Inet6Address ? Type.AAAA : Type.A;
    }

    Visit get(String path) {
        Instant started = Instant.now();
        try {
            List<InetAddress> all = resolve();
            return get(all.get(ThreadLocalRandom.current().nextInt(all.size())), path);
        } catch (IOException e) {
            return new Visit(started, Type.string(type), false, e.toString());
        }
    }

    static Visit get(InetAddress address, String path) {
        Instant started = Instant.now();
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, 80), (int) TIMEOUT.toMillis());
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream()
                    .write(
                            "GET %s HTTP/1.0\r\nHost: %s\r\n\r\n"
                                    .formatted(path, HOST)
                                    .getBytes(US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            boolean ok = response.matches("(?s)HTTP/\\S+ 200 .*");
            return new Visit(
                    started,
                    address.getHostAddress(),
                    ok,
                    response.replaceFirst(ok ? "(?s).*?\r\n\r\n" : "(?s)\r\n.*", ""));
        } catch (IOException e) {
            return new Visit(started, address.getHostAddress(), false, e.toString());
        }
    }

    /// The number of addresses that it currently uses.
    int addressCount() {
        try {
            return resolve().size();
        } catch (IOException _) {
            return 0;
        }
    }

    private synchronized List<InetAddress> resolve() throws IOException {
        if (Instant.now().isAfter(expiry)) {
            List<Record> records =
                    resolver.send(
                                    Message.newQuery(
                                            Record.newRecord(
                                                    Name.fromString(HOST + "."), type, DClass.IN)))
                            .getSection(Section.ANSWER);
            if (records.isEmpty()) {
                throw new IOException(HOST + " has no address");
            }
            addresses =
                    records.stream()
                            .map(each ->
                                    each instanceof ARecord a
                                            ? a.getAddress()
                                            : ((AAAARecord) each).getAddress())
                            .toList();
            expiry = Instant.now().plusSeconds(records.getFirst().getTTL());
        }
        return addresses;
    }
}
