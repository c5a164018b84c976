package belt.control.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.Deadline;
import belt.model.dns.DnsSettings;
import belt.net.Cidr;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// BIND as a purely authoritative server. Without recursion, validation and notifications, it contacts no other server.
public final class BindZone implements TestZone {
    private static final Path NAMED = Path.of("/usr/sbin/named");

    private final int port;
    private final Process process;
    private final SimpleResolver resolver;

    public BindZone(Path directory) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(NAMED), "needs the package bind9");
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.writeString(
                directory.resolve("zone"),
                """
                $TTL 300
                @ SOA ns admin 1 3600 600 86400 1
                @ NS ns
                ns A 127.0.0.1
                """);
        Files.writeString(
                directory.resolve("hints"), ". 300 NS root.test.\nroot.test. 300 A 127.0.0.1\n");
        Files.writeString(
                directory.resolve("named.conf"),
                """
                options {
                    listen-on port %d { 127.0.0.1; };
                    listen-on-v6 { none; };
                    recursion no;
                    dnssec-validation no;
                    notify no;
                    pid-file none;
                    session-keyfile none;
                };
                controls {};
                key belt { algorithm hmac-sha256; secret "%s"; };
                zone "." { type hint; file "hints"; };
                zone "shop.test" {
                    type primary;
                    file "zone";
                    update-policy {
                        deny belt name locked.shop.test ANY;
                        grant belt zonesub A AAAA CNAME TXT;
                    };
                };
                """
                        .formatted(port, SECRET));
        resolver =
                new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        resolver.setTSIGKey(new TSIG(TSIG.HMAC_SHA256, "belt", SECRET));
        Path log = directory.resolve("named.log");
        process =
                new ProcessBuilder(NAMED.toString(), "-g", "-n", "1", "-c", "named.conf")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        Deadline deadline = Deadline.in(Duration.ofMinutes(1));
        while (!Files.readString(log).contains(" running\n")) {
            if (!process.isAlive() || !deadline.pause(Duration.ofMillis(20))) {
                close();
                throw new AssertionError(Files.readString(log));
            }
        }
    }

    @Override
    public DnsSettings.Rfc2136 provider() {
        return new DnsSettings.Rfc2136("127.0.0.1", port, "belt", "hmac-sha256");
    }

    private List<Record> query(String name, String type) throws IOException {
        return resolver.send(
                        Message.newQuery(
                                Record.newRecord(
                                        Name.fromString(name + "."), Type.value(type), DClass.IN)))
                .getSection(Section.ANSWER);
    }

    @Override
    public List<String> values(String name, String type) throws IOException {
        return query(name, type).stream()
                .map(each -> Cidr.canonical(each.rdataToString().replaceAll("\"|\\.$", "")))
                .toList();
    }

    @Override
    public long ttl(String name) throws IOException {
        return query(name, "A").getFirst().getTTL();
    }

    @Override
    public void add(String name, String type, String value) throws IOException {
        var update = new Update(Name.fromString(NAME + "."));
        update.add(
                Record.fromString(
                        Name.fromString(name + "."),
                        Type.value(type),
                        DClass.IN,
                        300,
                        value,
                        Name.root));
        assertThat(resolver.send(update).getRcode()).isEqualTo(Rcode.NOERROR);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
