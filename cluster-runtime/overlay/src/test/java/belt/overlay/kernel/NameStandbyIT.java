package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.core.Deadline;
import belt.linux.NetNamespace;
import belt.linux.ProcessId;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.overlay.host.Host;
import belt.overlay.names.Directory;
import belt.overlay.names.NameIndex;
import belt.overlay.names.NameServer;
import belt.overlay.names.NameStandby;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Name resolution without beltd, with real namespaces and dnsmasq. `app` is on two networks, `web` on one, and `db` on an internal one.
class NameStandbyIT {
    private static final String NODE = "10.9.0.1";
    private static final String UPSTREAM = "10.9.0.100";
    private static final String GATEWAY = "10.50.0.1";
    private static final Network SHOP =
            Tables.network(Tables.SHOP, 4097, false, "10.50.0.0/24", "fd50::/64");
    private static final Network BACK =
            new Network(
                    "backbackbackbackbackbackb",
                    Meta.NEW,
                    new NetworkSpec(
                            "back",
                            Map.of(),
                            NetworkSpec.OVERLAY,
                            Map.of(),
                            true,
                            false,
                            false,
                            false,
                            "default",
                            Map.of(),
                            List.of(),
                            ""),
                    4098,
                    List.of(
                            new Network.Subnet(
                                    "10.51.0.0/24", "10.51.0.1", "10.51.0.0/24", List.of(), "")));
    private static final List<Endpoint> ENDPOINTS =
            List.of(
                    endpoint(
                            SHOP,
                            "app",
                            List.of("app", "example.test", "x\n10.1.1.1 injected.test"),
                            "10.50.0.11",
                            "fd50::11"),
                    endpoint(SHOP, "web", List.of("web.1.a"), "10.50.0.12"),
                    endpoint(BACK, "app", List.of("app"), "10.51.0.11"),
                    endpoint(BACK, "db", List.of("DB_1"), "10.51.0.12"));

    @TempDir private Path directory;
    private final Host host = TwoNodes.host(1);
    private final NameIndex index = new NameIndex();
    private final List<String> forwarded = new CopyOnWriteArrayList<>();
    private Lab lab;
    private String node;
    private KernelNetworks kernel;
    private NameStandby standby;
    private DatagramSocket upstream;
    private String app;
    private String web;
    private String db;

    @BeforeAll
    static void requirePrograms() {
        Lab.assumeAvailable();
        Assumptions.assumeTrue(
                Files.isExecutable(NameStandby.DNSMASQ), "needs the package dnsmasq-base");
    }

    @BeforeEach
    void open() throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        lab = new Lab();
        node = lab.host("n1", NODE);
        TwoNodes.dropForwarded(node);
        Lab.command(node, "iptables", "-P", "INPUT", "DROP").output();
        upstream = Lab.in(lab.host("up", UPSTREAM), () -> new DatagramSocket(53));
        Thread.ofVirtual().start(this::serveUpstream);
        kernel =
                new KernelNetworks(
                        host,
                        _ -> true,
                        new TunnelKeys(directory.resolve("keys"), Clock.systemUTC()),
                        new NetworkNamespaces.Listener() {
                            @Override
                            public void opened(Network network, NetNamespace namespace) {}

                            @Override
                            public void closed(String network) {}
                        });
        NetworkUpdate all =
                Tables.full(
                        List.of(SHOP, BACK),
                        ENDPOINTS,
                        List.of(Tables.service(Tables.SHOP, "10.50.0.100")),
                        List.of(),
                        List.of());
        index.apply(all);
        kernel.apply(all).get(30, TimeUnit.SECONDS);
        app = container(ENDPOINTS.get(0), GATEWAY);
        web = container(ENDPOINTS.get(1), GATEWAY);
        db = container(ENDPOINTS.get(3), "10.51.0.1");
        standby = start(NameStandby.DNSMASQ, UPSTREAM);
        assertThat(standby.problem()).isEmpty();
    }

    @AfterEach
    void leavesNothingBehind() throws Exception {
        try {
            List<ProcessId> processes = processes();
            kernel.apply(Tables.nothing()).get(30, TimeUnit.SECONDS);
            start(NameStandby.DNSMASQ, UPSTREAM);
            assertThat(processes).noneMatch(ProcessId::alive);
            assertThat(directory.resolve("names")).isEmptyDirectory();
            assertThat(Lab.command(node, "nft", "list", "tables").output())
                    .doesNotContain("belt_tasks");
        } finally {
            upstream.close();
            kernel.close();
            lab.remove();
        }
    }

    @Test
    void answersAsTheNameServerDoesAndKeepsNetworksApart() throws Exception {
        List<String> answers = clusterAnswers();
        assertThat(answers).contains("web A NOERROR [10.50.0.100]");
        assertThat(forwarded).isEmpty();
        for (String name : List.of("www.example.test", "injected.test", "other.app")) {
            assertThat(ask(app, GATEWAY, name, Type.A, false)).isEqualTo("NOERROR [192.0.2.7]");
            assertThat(ask(db, "10.51.0.1", name, Type.A, false)).isEqualTo("NXDOMAIN []");
        }
        assertThat(ask(web, GATEWAY, "db_1", Type.A, false)).isEqualTo("NXDOMAIN []");
        for (Path file : pidFiles(directory.resolve("names").resolve(SHOP.id()))) {
            int port = Integer.parseInt(file.getName(file.getNameCount() - 2).toString());
            try (Socket socket =
                    Lab.in(
                            web,
                            () -> {
                                var bound = new Socket();
                                bound.bind(null);
                                return bound;
                            })) {
                assertThatThrownBy(() -> socket.connect(new InetSocketAddress(GATEWAY, port), 200))
                        .isInstanceOf(SocketTimeoutException.class);
            }
        }
        try (DatagramSocket socket = Lab.connectUdp(db, UPSTREAM, 53)) {
            socket.setSoTimeout(200);
            assertThatThrownBy(() -> ask(socket, "direct.test", Type.A))
                    .isInstanceOf(IOException.class);
        }
        assertThat(forwarded).doesNotContain("direct.test.");
        assertThat(kernel.inspect().differences()).isEmpty();
        try (NameServer _ = listen()) {
            assertThat(answers).containsExactlyElementsOf(clusterAnswers());
        }
    }

    @Test
    void oneSocketLosesNoQueryAcrossRestarts() throws Exception {
        List<ProcessId> before = processes();
        try (DatagramSocket socket = Lab.connectUdp(app, GATEWAY, 53)) {
            socket.setSoTimeout(10_000);
            var done = new AtomicBoolean();
            var load =
                    new FutureTask<>(() -> {
                        var seen = new HashSet<String>();
                        while (!done.get()) {
                            seen.add(ask(socket, "outside.test", Type.A));
                        }
                        return seen;
                    });
            Thread.ofVirtual().start(load);
            for (int restart = 0; restart < 3; restart++) {
                try (NameServer names = listen()) {
                    standby = start(NameStandby.DNSMASQ, UPSTREAM);
                    names.open(SHOP, host.namespace(host.place(SHOP.id())));
                    for (int rewrite = 0; rewrite < 20; rewrite++) {
                        assertThat(standby.handOver()).isTrue();
                    }
                    names.drain();
                }
            }
            done.set(true);
            // Only the standby has an upstream server here, which shows who answered.
            assertThat(load.get()).containsExactlyInAnyOrder("SERVFAIL []", "NOERROR [192.0.2.7]");
        }
        assertThat(processes()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void followsChangesReplacesEndedProcessesAndReportsWhatIsMissing() throws Exception {
        index.apply(
                Tables.endpoints(
                        List.of(endpoint(BACK, "new", List.of("cache"), "10.51.0.13")), List.of()));
        standby.update(NameStandbyIT::clients);
        assertThat(ask(app, GATEWAY, "cache", Type.A, true)).isEqualTo("NOERROR [10.51.0.13]");

        for (ProcessId process : processes()) {
            process.signal(9);
            assertThat(
                            Deadline.in(Duration.ofSeconds(10))
                                    .await(Duration.ofMillis(5), () -> !process.alive()))
                    .isTrue();
        }
        standby.update(NameStandbyIT::clients);
        assertThat(ask(app, GATEWAY, "cache", Type.A, false)).isEqualTo("NOERROR [10.51.0.13]");

        assertThat(start(NameStandby.DNSMASQ, "127.0.0.1").problem()).contains("found 127.0.0.1");
        assertThat(start(directory.resolve("absent"), UPSTREAM).problem())
                .contains("install the package");
        try (NameServer _ = listen()) {
            assertThat(ask(app, GATEWAY, "cache", Type.A, false)).isEqualTo("NOERROR [10.51.0.13]");
        }
    }

    @Test
    void keepsAnsweringWhileTheNextDaemonWarmsUp() throws Exception {
        standby.opening(SHOP);
        try (NameServer _ = listen()) {
            standby.update(NameStandbyIT::clients);
            assertThat(ask(app, GATEWAY, "outside.test", Type.A, false))
                    .isEqualTo("NOERROR [192.0.2.7]");
            standby.daemonStarted();
            var starting =
                    new Endpoint(
                            ENDPOINTS.get(1).key(),
                            0,
                            NODE,
                            List.of("10.50.0.12"),
                            Tables.WEB,
                            List.of(),
                            false);
            standby.update(() ->
                    List.of(
                            new NameStandby.Clients(
                                    SHOP, List.of(ENDPOINTS.getFirst(), starting))));
            assertThat(ask(app, GATEWAY, "outside.test", Type.A, false)).isEqualTo("SERVFAIL []");
        }
    }

    @Test
    void theDaemonAnswersWhileAProcessStarts() throws Exception {
        Endpoint second = ENDPOINTS.get(2);
        index.apply(Tables.endpoints(List.of(), List.of(second.key())));
        standby.update(NameStandbyIT::clients);
        standby.opening(SHOP);
        try (NameServer _ = listen()) {
            index.apply(Tables.endpoints(List.of(second), List.of()));
            standby.update(NameStandbyIT::clients);
            assertThat(ask(app, GATEWAY, "outside.test", Type.A, false)).isEqualTo("SERVFAIL []");
        }
    }

    @Test
    void anIncompleteStandbyAnswersUntilTheDaemonHasStarted() throws Exception {
        standby = start(NameStandby.DNSMASQ, "127.0.0.1");
        standby.opening(SHOP);
        try (NameServer _ = listen()) {
            standby.update(NameStandbyIT::clients);
            // Only dnsmasq answers an unknown name without a dot by itself.
            assertThat(ask(app, GATEWAY, "unknown", Type.A, false)).isEqualTo("NXDOMAIN []");
            standby.daemonStarted();
            standby.update(NameStandbyIT::clients);
            assertThat(ask(app, GATEWAY, "unknown", Type.A, false)).isEqualTo("SERVFAIL []");
        }
    }

    private List<String> clusterAnswers() throws Exception {
        var answers = new ArrayList<String>();
        for (boolean tcp : List.of(false, true)) {
            for (String name :
                    List.of(
                            "web",
                            "WEB.shop",
                            "tasks.web",
                            "web.1.a",
                            "app",
                            "app.back",
                            "db_1",
                            "example.test")) {
                for (int type : List.of(Type.A, Type.AAAA)) {
                    answers.add(
                            name
                                    + " "
                                    + Type.string(type)
                                    + " "
                                    + ask(app, GATEWAY, name, type, tcp));
                }
            }
            answers.add(ask(app, "fd50::1", "web", Type.A, tcp));
            answers.add(ask(app, GATEWAY, "12.0.50.10.in-addr.arpa", Type.PTR, tcp));
            answers.add(ask(db, "10.51.0.1", "app.back", Type.AAAA, tcp));
            answers.add(ask(db, "10.51.0.1", "web", Type.A, tcp));
        }
        return answers;
    }

    private NameServer listen() throws InterruptedException {
        var names = new NameServer(index, Directory.NONE, _ -> List.of(), new Random(1));
        for (Network network : List.of(SHOP, BACK)) {
            names.open(network, host.namespace(host.place(network.id())));
        }
        return names;
    }

    private NameStandby start(Path program, String server) throws InterruptedException {
        var started =
                new NameStandby(
                        host,
                        program,
                        directory.resolve("names"),
                        index,
                        _ -> List.of(InetAddress.ofLiteral(server)),
                        kernel);
        started.update(NameStandbyIT::clients);
        return started;
    }

    private static List<NameStandby.Clients> clients() {
        return List.of(
                new NameStandby.Clients(SHOP, ENDPOINTS.subList(0, 2)),
                new NameStandby.Clients(BACK, ENDPOINTS.subList(2, 4)));
    }

    private static List<Path> pidFiles(Path below) throws IOException {
        try (Stream<Path> files = Files.walk(below)) {
            return files.filter(file -> file.endsWith("pid")).toList();
        }
    }

    private List<ProcessId> processes() throws IOException {
        var processes = new ArrayList<ProcessId>();
        for (Path file : pidFiles(directory)) {
            ProcessId.find(Long.parseLong(Files.readString(file).strip()))
                    .ifPresent(processes::add);
        }
        return processes;
    }

    private static Endpoint endpoint(
            Network network, String id, List<String> names, String... addresses) {
        return new Endpoint(
                new EndpointKey(network.id(), id),
                0,
                NODE,
                List.of(addresses),
                Tables.WEB,
                names,
                true);
    }

    private String container(Endpoint endpoint, String gateway) throws InterruptedException {
        String id = endpoint.key().id();
        return lab.container(
                id,
                node,
                kernel.attach(endpoint.key().network(), id.repeat(6), endpoint.addresses()),
                endpoint.addresses().stream()
                        .map(address -> address + (address.contains(":") ? "/64" : "/24"))
                        .toList(),
                gateway);
    }

    private void serveUpstream() {
        try {
            while (true) {
                var packet = new DatagramPacket(new byte[512], 512);
                upstream.receive(packet);
                var message = new Message(packet.getData());
                Name name = message.getQuestion().getName();
                forwarded.add(name.toString());
                message.getHeader().setFlag(Flags.QR);
                message.getHeader().setFlag(Flags.RA);
                message.addRecord(
                        new ARecord(name, DClass.IN, 0, InetAddress.ofLiteral("192.0.2.7")),
                        Section.ANSWER);
                packet.setData(message.toWire());
                upstream.send(packet);
            }
        } catch (IOException _) {
            // closed at the end of the test
        }
    }

    private static String ask(String from, String server, String name, int type, boolean tcp)
            throws Exception {
        if (!tcp) {
            try (DatagramSocket socket = Lab.connectUdp(from, server, 53)) {
                socket.setSoTimeout(10_000);
                return ask(socket, name, type);
            }
        }
        try (Socket socket = Lab.connect(from, server, 53)) {
            byte[] query = query(name, type);
            socket.getOutputStream()
                    .write(
                            ByteBuffer.allocate(query.length + 2)
                                    .putShort((short) query.length)
                                    .put(query)
                                    .array());
            var in = new DataInputStream(socket.getInputStream());
            return describe(in.readNBytes(in.readUnsignedShort()));
        }
    }

    private static String ask(DatagramSocket socket, String name, int type) throws IOException {
        byte[] query = query(name, type);
        socket.send(new DatagramPacket(query, query.length));
        var reply = new DatagramPacket(new byte[512], 512);
        socket.receive(reply);
        return describe(reply.getData());
    }

    private static byte[] query(String name, int type) throws IOException {
        return Message.newQuery(Record.newRecord(Name.fromString(name + "."), type, DClass.IN))
                .toWire();
    }

    private static String describe(byte[] bytes) throws IOException {
        var reply = new Message(bytes);
        return Rcode.string(reply.getRcode())
                + " "
                + reply.getSection(Section.ANSWER).stream()
                        .map(Record::rdataToString)
                        .sorted()
                        .toList();
    }
}
