package belt.overlay.names;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.ServiceId;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Tests real queries over loopback sockets. The client is 127.0.0.1, which the index knows as a task of `client`.
class NameServerTest {
    private static final String FRONT = "n-front";
    private static final String BACK = "n-back";
    private static final String INGRESS = "n-ingress";
    private static final String OTHER = "n-other";

    private final NameIndex index = new NameIndex();
    private final List<String> askedOfLeader = new CopyOnWriteArrayList<>();
    private volatile boolean leaderResponds;
    private final Directory leader =
            new Directory() {
                @Override
                public void want(String network, List<String> addresses) {}

                @Override
                public CompletableFuture<Boolean> subscribe(ServiceKey service, String target) {
                    return CompletableFuture.completedFuture(leaderResponds);
                }

                @Override
                public List<String> resolve(String network, String name) {
                    askedOfLeader.add(name);
                    return network.equals(FRONT) ? List.of("10.0.1.77") : List.of();
                }
            };
    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private final List<Closeable> open = new ArrayList<>();
    private List<InetAddress> upstreams = List.of();
    private DatagramSocket outer;
    private int port;

    @BeforeEach
    void listen() throws IOException, InterruptedException {
        outer = new DatagramSocket(0, loopback);
        var server =
                new NameServer(
                        index,
                        leader,
                        _ -> upstreams,
                        new Random(1),
                        0,
                        new Forwarder(outer.getLocalPort(), Duration.ofSeconds(5)));
        open.addAll(server.listen(FRONT, loopback));
        open.add(outer);
        port = ((DatagramSocket) open.getFirst()).getLocalPort();
        index.apply(
                update(
                        true,
                        List.of(
                                network(FRONT, "shop_front", false),
                                network(BACK, "shop_back", false),
                                network(OTHER, "other", false),
                                network(INGRESS, "ingress", true)),
                        List.of(
                                task(FRONT, "t-client", "client", true, "127.0.0.1", "client.1.t"),
                                task(BACK, "t-client", "client", true, "10.0.2.9", "client.1.t"),
                                task(INGRESS, "t-client", "client", true, "10.0.0.9", "client.1.t"),
                                task(FRONT, "t-web1", "web", true, "10.0.1.5", "web.1.t"),
                                task(FRONT, "t-web2", "web", true, "10.0.1.6", "web.2.t"),
                                task(FRONT, "t-web3", "web", false, "10.0.1.7", "web.3.t"),
                                task(BACK, "t-db", "db", true, "10.0.2.3", "db.1.t"),
                                task(OTHER, "t-far", "far", true, "10.0.3.3", "far.1.t"),
                                task(INGRESS, "t-web1", "web", true, "10.0.0.5", "web.1.t"),
                                task(FRONT, "t-dead", "dead", false, "10.0.1.8", "dead.1.t")),
                        List.of(
                                service(FRONT, "web", List.of("web", "www"), "10.0.1.2"),
                                service(BACK, "db", List.of("db")),
                                service(OTHER, "far", List.of("far"), "10.0.3.2"),
                                service(INGRESS, "web", List.of("web"), "10.0.0.2"),
                                service(FRONT, "dead", List.of("dead"), "10.0.1.3"))));
    }

    @AfterEach
    void close() throws IOException {
        for (Closeable each : open) {
            each.close();
        }
    }

    private static NetworkUpdate update(
            boolean full,
            List<NetworkDelivery> networks,
            List<Endpoint> endpoints,
            List<NetworkService> services) {
        return new NetworkUpdate(
                full, 1, networks, List.of(), endpoints, List.of(), services, List.of(), List.of(),
                List.of(), List.of(), List.of());
    }

    private static NetworkDelivery network(String id, String name, boolean ingress) {
        return network(id, name, ingress, false);
    }

    private static NetworkDelivery network(
            String id, String name, boolean ingress, boolean internal) {
        var spec =
                new NetworkSpec(
                        name, Map.of(), "overlay", Map.of(), internal, false, ingress, false,
                        "default", Map.of(), List.of(), "");
        return new NetworkDelivery(new Network(id, Meta.NEW, spec, 4097, List.of()), 4789);
    }

    private static Endpoint task(
            String network,
            String id,
            String service,
            boolean serving,
            String address,
            String name) {
        return new Endpoint(
                new EndpointKey(network, id),
                1,
                "192.0.2.1",
                List.of(address),
                new ServiceId(service),
                List.of(name),
                serving);
    }

    private static NetworkService service(
            String network, String id, List<String> names, String... virtual) {
        return new NetworkService(
                new ServiceKey(network, new ServiceId(id)), names, List.of(virtual));
    }

    private Message ask(String name, int type, boolean stream) throws IOException {
        var resolver = new SimpleResolver(loopback);
        resolver.setPort(port);
        resolver.setTCP(stream);
        resolver.setTimeout(Duration.ofSeconds(20));
        return resolver.send(
                Message.newQuery(Record.newRecord(Name.fromString(name + "."), type, DClass.IN)));
    }

    private List<String> addresses(String name) throws IOException {
        return ask(name, Type.A, false).getSection(Section.ANSWER).stream()
                .map(Record::rdataToString)
                .sorted()
                .toList();
    }

    private static NetworkService inProject(
            String project, String network, String id, String name, String virtual) {
        return new NetworkService(
                new ServiceKey(network, new ServiceId(id)),
                List.of(name),
                List.of(virtual),
                List.of(),
                List.of(),
                project);
    }

    @Test
    void aServiceOfTheOwnProjectHidesNamesakesEvenWhileItIsDown() throws IOException {
        index.apply(
                update(
                        false,
                        List.of(),
                        List.of(),
                        List.of(
                                inProject("shop", FRONT, "client", "client", "10.0.1.20"),
                                inProject("shop", BACK, "db", "web", "10.0.2.20"),
                                inProject("shop", FRONT, "dead", "www", "10.0.1.3"))));
        assertThat(addresses("web")).containsExactly("10.0.2.20");
        assertThat(addresses("tasks.web")).containsExactly("10.0.2.3");
        assertThat(addresses("www")).containsExactly("10.0.1.3");
        assertThat(addresses("web.shop_front")).containsExactly("10.0.1.2");
    }

    @Test
    void aNameOnTwoNetworksDoesNotDependOnTheOrderOfUpdates() throws IOException {
        index.apply(
                update(false, List.of(), List.of(), List.of(service(BACK, "db", List.of("web")))));
        assertThat(addresses("web")).containsExactly("10.0.1.2");

        index.apply(
                update(
                        false,
                        List.of(),
                        List.of(task(FRONT, "t-client", "client", true, "127.0.0.1", "client.1.t")),
                        List.of()));
        assertThat(addresses("web")).containsExactly("10.0.1.2");
    }

    @Test
    void aServiceIsItsVirtualAddress() throws IOException {
        assertThat(addresses("web")).containsExactly("10.0.1.2");
        assertThat(addresses("WWW")).containsExactly("10.0.1.2");
        assertThat(addresses("web.shop_front")).containsExactly("10.0.1.2");
    }

    @Test
    void withoutOneItIsTheTasksThatServe() throws IOException {
        assertThat(addresses("db")).containsExactly("10.0.2.3");
        assertThat(addresses("tasks.web")).containsExactly("10.0.1.5", "10.0.1.6");
        assertThat(addresses("tasks.www.shop_front")).containsExactly("10.0.1.5", "10.0.1.6");
        assertThat(addresses("web.2.t")).containsExactly("10.0.1.6");
    }

    @Test
    void otherNetworksAndTheIngressNetworkHaveNoNamesHere() throws IOException {
        for (String name : List.of("far", "far.other", "web.ingress")) {
            assertThat(ask(name, Type.A, false).getRcode()).as(name).isEqualTo(Rcode.SERVFAIL);
        }
    }

    @Test
    void onAnInternalNetworkNoQueryIsForwardedAlthoughTheProxyIsThere() throws IOException {
        upstreams = List.of(loopback);
        index.apply(
                update(
                        true,
                        List.of(
                                network(FRONT, "pr_default", false, true),
                                network(BACK, "shop_back", false)),
                        List.of(
                                task(FRONT, "t-client", "client", true, "127.0.0.1", "client.1.t"),
                                task(FRONT, "t-proxy", "proxy", true, "10.0.1.9", "proxy.1.t"),
                                task(BACK, "t-proxy", "proxy", true, "10.0.2.9", "proxy.1.t")),
                        List.of(service(BACK, "db", List.of("db"), "10.0.2.2"))));

        // The upstream server never responds, so a forwarded query would end with SERVFAIL.
        for (String name : List.of("example.test", "db", "db.shop_back")) {
            assertThat(ask(name, Type.A, false).getRcode()).as(name).isEqualTo(Rcode.NXDOMAIN);
            assertThat(ask(name, Type.TXT, true).getRcode()).as(name).isEqualTo(Rcode.NXDOMAIN);
        }
    }

    @Test
    void aServiceThatServesNobodyIsNotAskedForOutside() throws IOException {
        upstreams = List.of(loopback);
        assertThat(ask("tasks.dead", Type.A, false).getRcode()).isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void namesResolveBeforeTheirTasksAreHealthyUnlessAnotherServiceAnswersToThem()
            throws IOException {
        index.apply(
                update(
                        false,
                        List.of(),
                        List.of(task(FRONT, "t-rr", "rr", false, "10.0.1.9", "rr.1.t")),
                        List.of(
                                service(FRONT, "rr", List.of("rr")),
                                service(FRONT, "idle", List.of("idle", "www", "db"), "10.0.1.4"))));
        assertThat(addresses("dead")).containsExactly("10.0.1.3");
        assertThat(addresses("dead.1.t")).containsExactly("10.0.1.8");
        assertThat(addresses("rr")).containsExactly("10.0.1.9");
        assertThat(addresses("idle.shop_front")).containsExactly("10.0.1.4");
        assertThat(addresses("www")).containsExactly("10.0.1.2");
        assertThat(addresses("db")).containsExactly("10.0.2.3");
    }

    @Test
    void aTaskGetsItsOwnAddressForItsServiceUntilItIsHealthy() throws IOException {
        Endpoint starting = task(FRONT, "t-client", "dead", false, "127.0.0.1", "dead.2.t");
        index.apply(update(false, List.of(), List.of(starting), List.of()));
        assertThat(addresses("dead")).containsExactly("127.0.0.1");
        assertThat(addresses("dead.shop_front")).containsExactly("127.0.0.1");
        index.apply(update(false, List.of(), List.of(starting.withServing(true)), List.of()));
        assertThat(addresses("dead")).containsExactly("10.0.1.3");
    }

    @Test
    void aStartingReplicaReachesItsPeersByTheNameOfItsService() throws IOException {
        Endpoint starting = task(FRONT, "t-client", "web", false, "127.0.0.1", "web.4.t");
        index.apply(update(false, List.of(), List.of(starting), List.of()));
        assertThat(addresses("web")).containsExactly("10.0.1.2");
        assertThat(addresses("tasks.web")).containsExactly("10.0.1.5", "10.0.1.6");
    }

    @Test
    void aKnownNameWithoutSuchAddressesIsAnEmptyAnswer() throws IOException {
        Message answer = ask("web", Type.AAAA, false);
        assertThat(answer.getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(answer.getSection(Section.ANSWER)).isEmpty();
    }

    @Test
    void onAPartialNetworkTheLeaderIsAskedForOtherTasks() throws IOException {
        String task = "web.77." + "t".repeat(25);
        assertThat(addresses(task)).isEmpty();
        assertThat(askedOfLeader).isEmpty();
        Network front = network(FRONT, "shop_front", false).network();
        var partial = new NetworkDelivery(front, 4789, 0, false, true);
        index.apply(update(false, List.of(partial), List.of(), List.of()));

        assertThat(addresses(task)).containsExactly("10.0.1.77");
        assertThat(addresses("web-77.shop_front")).containsExactly("10.0.1.77");
        assertThat(addresses("web")).containsExactly("10.0.1.2");
        assertThat(addresses("example.org")).isEmpty();
        assertThat(askedOfLeader).containsExactly(task, "web-77");
    }

    @Test
    void addressesHaveNames() throws IOException {
        assertThat(ask("2.1.0.10.in-addr.arpa", Type.PTR, false).getSection(Section.ANSWER))
                .singleElement()
                .extracting(Record::rdataToString)
                .isEqualTo("web.shop_front.");
        assertThat(ask("5.1.0.10.in-addr.arpa", Type.PTR, false).getSection(Section.ANSWER))
                .singleElement()
                .extracting(Record::rdataToString)
                .isEqualTo("web.1.t.shop_front.");
    }

    @Test
    void followsEveryChange() throws IOException {
        index.apply(
                update(
                        false,
                        List.of(),
                        List.of(
                                task(FRONT, "t-web1", "web", false, "10.0.1.5", "web.1.t"),
                                task(FRONT, "t-web3", "web", true, "10.0.1.7", "web.3.t")),
                        List.of(service(FRONT, "web", List.of("web"), "10.0.1.2"))));

        assertThat(addresses("tasks.web")).containsExactly("10.0.1.6", "10.0.1.7");
        assertThat(ask("www", Type.A, false).getRcode()).isEqualTo(Rcode.SERVFAIL);
    }

    @Test
    void aLongAnswerComesWholeOverAStream() throws IOException {
        var many = new ArrayList<Endpoint>();
        for (int i = 0; i < 100; i++) {
            many.add(task(FRONT, "t" + i, "many", true, "10.0.9." + i, "many." + i));
        }
        index.apply(
                update(false, List.of(), many, List.of(service(FRONT, "many", List.of("many")))));

        assertThat(ask("many", Type.A, true).getSection(Section.ANSWER)).hasSize(100);
        // the client retries a truncated response over TCP
        assertThat(addresses("many")).hasSize(100);
    }

    @Test
    void passesOtherNamesOn() throws Exception {
        upstreams = List.of(loopback);
        var answering =
                Thread.ofVirtual()
                        .start(() -> {
                            var packet = new DatagramPacket(new byte[512], 512);
                            try {
                                outer.receive(packet);
                                var query = new Message(packet.getData());
                                byte[] answer =
                                        Answers.reply(query, Rcode.REFUSED, List.of()).toWire();
                                outer.send(
                                        new DatagramPacket(
                                                answer, answer.length, packet.getSocketAddress()));
                            } catch (IOException e) {
                                throw new java.io.UncheckedIOException(e);
                            }
                        });

        assertThat(ask("example.org", Type.A, false).getRcode()).isEqualTo(Rcode.REFUSED);
        answering.join();
    }

    @Test
    void readsTheHostsNameServers() {
        String file =
                """
                # a comment
                search example
                nameserver 127.0.0.53
                nameserver  ::1
                nameserver
                nameserver name
                """;
        assertThat(ResolverFile.parse(file))
                .extracting(InetAddress::getHostAddress)
                .containsExactly("127.0.0.53", "0:0:0:0:0:0:0:1");
    }

    /// A network is opened again when its namespace was repaired.
    @Test
    void aPortThatWasClosedJustNowIsTakenAgain() throws Exception {
        var server =
                new NameServer(
                        index,
                        leader,
                        _ -> upstreams,
                        new Random(1),
                        port,
                        new Forwarder(outer.getLocalPort(), Duration.ofSeconds(5)));
        List<Closeable> sockets = List.copyOf(open.subList(0, 2));
        for (int i = 0; i < 200; i++) {
            for (Closeable socket : sockets) {
                socket.close();
            }
            sockets = server.listen(FRONT, loopback);
        }
        open.addAll(sockets);
        assertThat(((DatagramSocket) sockets.getFirst()).getLocalPort()).isEqualTo(port);
    }

    private void makeFrontOnDemand() {
        Network front = network(FRONT, "shop_front", false).network();
        index.apply(
                update(
                        false,
                        List.of(new NetworkDelivery(front, 4789, 0, false, false, true)),
                        List.of(),
                        List.of(service(FRONT, "api", List.of("api.example")))));
    }

    /// Empty if the query is forwarded to an external server.
    private Optional<Integer> responseCode(String name) throws IOException {
        Message query =
                Message.newQuery(Record.newRecord(Name.fromString(name + "."), Type.A, DClass.IN));
        return new Answers(index, leader, new Random(1))
                .to(query, index.asker(FRONT, "127.0.0.1"))
                .map(Message::getRcode);
    }

    @Test
    void withoutALeaderPossibleClusterNamesFailAndExternalNamesAreForwarded() throws IOException {
        makeFrontOnDemand();
        for (String name : List.of("db", "new", "tasks.new", "new.shop_front", "api.example")) {
            assertThat(responseCode(name)).as(name).contains(Rcode.SERVFAIL);
        }
        assertThat(responseCode("example.org")).isEmpty();
        assertThat(addresses("web")).containsExactly("10.0.1.2");
        assertThat(addresses("db.shop_back")).containsExactly("10.0.2.3");
    }

    @Test
    void aNameOnAnotherNetworkKeepsResolvingAfterTheLeaderIsLost() throws IOException {
        makeFrontOnDemand();
        leaderResponds = true;
        assertThat(addresses("db")).containsExactly("10.0.2.3");
        assertThat(responseCode("intranet")).isEmpty();
        leaderResponds = false;
        assertThat(addresses("DB")).containsExactly("10.0.2.3");
    }
}
