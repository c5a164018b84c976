package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.cli.term.Terminals;
import belt.provider.digitalocean.testkit.FakeDigitalOcean;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Admins and a pipeline on a cluster whose manager is a droplet of the fake DigitalOcean. The detected address is always 127.0.0.1.
@Tag("slow")
class TeamAccessTest {
    private static final String MANAGER = "127.99.0.1";
    private static final String APPLY = "firewall apply -y --accept-risk lose-access ";
    private static final String TOKEN = "DIGITALOCEAN_ACCESS_TOKEN";
    private static final String PORT = "BELT_API_PORT";

    @TempDir private Path folder;
    private final FakeDigitalOcean ocean = FakeDigitalOcean.start(InstantSource.system());
    private BeltRun owner;
    private ServedCluster served;

    @BeforeEach
    void begin() {
        ocean.faults().hurry();
        ocean.route(() -> MANAGER);
        owner = new BeltRun(folder);
        owner.env.put("DIGITALOCEAN_API_URL", ocean.endpoint().toString());
        owner.env.put("BELT_ADDRESS_URL", "none");
        owner.env.put(TOKEN, FakeDigitalOcean.TOKEN);
        belt(owner, 0, "cluster new --driver digitalocean demo");
        belt(owner, 0, "use demo");
        belt(owner, 0, "create s-1vcpu-1gb node1 --bare --budget 1000 --admin-cidr 192.0.2.1");
        served = ServedCluster.start(folder.resolve(".belt/demo"), 1);
        owner.env.put(PORT, Integer.toString(served.port()));
    }

    @AfterEach
    void end() {
        served.close();
        ocean.close();
    }

    private static void belt(BeltRun run, int exit, String line) {
        run.belt(exit, HostedCluster.words(line));
    }

    private BeltRun admin(String name) {
        belt(owner, 0, "operator create " + name + " --role admin");
        var run = new BeltRun(Path.of(owner.out.strip()));
        owner.env.forEach(run.env::putIfAbsent);
        return run;
    }

    private List<String> sshSources() {
        return ocean.wall("belt-demo").stream()
                .filter(rule -> rule.startsWith("tcp 22 "))
                .flatMap(rule -> Stream.of(rule.split(" ")))
                .filter(word -> word.contains("/"))
                .map(word -> word.replace("/32", ""))
                .sorted()
                .toList();
    }

    @Test
    void eachAdminChangesOnlyTheirOwnRangesUntilRevoked() {
        BeltRun ada = admin("ada");
        BeltRun bob = admin("bob");
        belt(owner, 0, APPLY + "--admin-cidr 192.0.2.2");
        belt(ada, 0, APPLY);
        belt(bob, 0, APPLY + "--admin-cidr 192.0.2.2,192.0.2.3");
        assertThat(sshSources()).containsExactly("127.0.0.1", "192.0.2.2", "192.0.2.3");
        belt(ada, 0, APPLY + "--admin-cidr 192.0.2.4");
        assertThat(ada.out).containsPattern("192.0.2.2/32.*@owner,bob");

        owner.env.remove(TOKEN);
        belt(owner, 9, "operator revoke bob");
        assertThat(owner.err).contains("firewall.still-open");
        belt(bob, 4, "node ls");
        owner.env.put(TOKEN, FakeDigitalOcean.TOKEN);
        belt(owner, 0, "operator revoke bob");
        assertThat(owner.err).contains("192.0.2.2/32 stays open at digitalocean for @owner");
        belt(bob, 4, APPLY);
        assertThat(sshSources()).containsExactly("192.0.2.2", "192.0.2.4");

        // Ada's folder misses both the revocation and the owner's move.
        belt(owner, 0, APPLY + "--admin-cidr 192.0.2.5");
        served.nodes().leader().stop();
        belt(ada, 0, APPLY + "--admin-cidr auto");
        assertThat(sshSources()).containsExactly("127.0.0.1", "192.0.2.5");
    }

    @Test
    void rangesOfAnOlderVersionStayUntilTheyAreClaimedOrClosed() throws IOException {
        belt(owner, 0, APPLY + "--admin-cidr 192.0.2.1,127.0.0.1");
        Files.delete(folder.resolve(".belt/demo/address-ranges"));
        belt(owner, 0, "cluster update admin-cidr=");
        BeltRun ada = admin("ada");
        belt(ada, 0, APPLY);
        assertThat(ada.out).containsPattern("keep.*192.0.2.1/32.*@unassigned");
        assertThat(ada.err).contains("192.0.2.1/32 stays open", "--operator @unassigned");
        belt(owner, 0, APPLY + "--operator @unassigned --admin-cidr none");
        assertThat(sshSources()).containsExactly("127.0.0.1");
    }

    @Test
    void aChangedAddressIsReportedAndStopsUp() throws IOException {
        writeClusterFile();
        // A listener with a full queue drops connections, as a firewall does.
        InetAddress address = InetAddress.ofLiteral(MANAGER);
        try (var full = new ServerSocket(0, 1, address);
                var _ = new Socket(address, full.getLocalPort());
                var _ = new Socket(address, full.getLocalPort())) {
            owner.env.put(PORT, Integer.toString(full.getLocalPort()));
            belt(owner, 7, "up -y");
            assertThat(owner.err)
                    .contains(
                            "firewall.locked-out",
                            "your address is now 127.0.0.1/32",
                            "only 192.0.2.1/32");
            assertThat(owner.out).isEmpty();
            owner.env.remove(TOKEN);
            belt(owner, 7, "service ls");
            assertThat(owner.err)
                    .contains("your address is now 127.0.0.1/32", "try:  belt firewall apply");
        }
    }

    @Test
    void aPipelineNeedsOneVariableAndWritesNoKey(@TempDir Path checkout) throws IOException {
        belt(owner, 2, "operator create ci --role metrics --print-credential");
        belt(owner, 0, "operator create ci --role deploy --print-credential");
        String credential = owner.out.strip();
        assertThat(credential).matches("[A-Za-z0-9+/.]{8,2000}");
        assertThat(folder.resolve(".belt/demo/operators")).doesNotExist();

        belt(owner, 5, APPLY + "--operator cj --api-cidr 0.0.0.0/0");
        belt(owner, 0, APPLY);
        String open = "firewall apply -y --operator ci --api-cidr ";
        belt(owner, 10, open + "0.0.0.0/0");
        assertThat(owner.err).contains("the risk expose");
        belt(owner, 0, open + "0.0.0.0/0 --accept-risk expose");
        belt(owner, 10, open + "none --accept-risk expose");
        assertThat(owner.err).contains("the risk lose-access");
        belt(owner, 0, APPLY + "--publish 80");
        belt(owner, 0, APPLY + "--publish none");
        assertThat(ocean.wall("belt.managers-demo"))
                .filteredOn(rule -> rule.contains("0.0.0.0/0"))
                .singleElement()
                .asString()
                .startsWith("tcp 2376 ");
        assertThat(ocean.wall("belt-demo").toString()).doesNotContain("0.0.0.0/0");
        assertThat(ocean.wall("belt-demo"))
                .anyMatch(rule -> rule.matches("tcp 2376 .*belt:cluster:demo.*"));

        var ci = new BeltRun(checkout);
        ci.env.put(PORT, Integer.toString(served.port()));
        Files.writeString(checkout.resolve("compose.yaml"), "services: {web: {image: hello}}");
        ci.env.put("BELT_CREDENTIAL", "");
        belt(ci, 4, "-y compose -p shop up --wait");
        assertThat(ci.err).contains("BELT_CREDENTIAL is empty");
        ci.env.put("BELT_CREDENTIAL", credential.substring(0, credential.length() - 2));
        belt(ci, 4, "service ls");
        assertThat(ci.err)
                .contains("incomplete or damaged")
                .doesNotContain(credential.substring(6, 30));
        ci.env.put("BELT_CREDENTIAL", credential + "\n");
        belt(ci, 0, "service create --plan --name web hello");
        belt(ci, 0, "service create -vv -d --name web hello");
        belt(ci, 4, "node update --availability drain node1");
        belt(ci, 2, "env");
        belt(ci, 2, "cluster new --driver fake other");
        assertThat(checkout.resolve(".belt")).doesNotExist();
        try (Stream<Path> files = Files.walk(checkout)) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file ->
                            assertThat(file).content().doesNotContain("PRIVATE KEY", credential));
        }

        // Half of the certificate's lifetime is when belt renews its own.
        ci.clock = InstantSource.offset(InstantSource.system(), Duration.ofDays(300));
        belt(ci, 0, "service ls");
        belt(owner, 0, "operator revoke ci");
        assertThat(ocean.wall("belt-demo"))
                .noneMatch(rule -> rule.matches("tcp 2376 .*belt:cluster:demo.*"));
        belt(ci, 4, "service ls");
        assertThat(ocean.wall("belt.managers-demo").toString()).doesNotContain("0.0.0.0/0");
    }

    @Test
    void consentToAMovingRouteOpensNoPort() throws IOException {
        Path file = folder.resolve("compose.yaml");
        String project =
                """
                name: shop
                services:
                  db: {image: hello, ports: ["5432:5432"]}
                  web: {image: hello, x-belt: {routes: [{host: a.test, https: false}]}}
                  %s: {image: hello, x-belt: {routes: [{host: a.test, path: /admin, https: false, allow: [10.0.0.1]}]}}
                """;
        String deploy = "stack deploy -d -y --prune shop";
        Files.writeString(file, project.formatted("old"));
        belt(owner, 0, deploy);
        Files.writeString(file, project.formatted("new"));
        belt(owner, 10, deploy);

        belt(owner, 0, deploy + " --accept-risk expose");
        assertThat(ocean.wall("belt-demo")).noneMatch(rule -> rule.startsWith("tcp 5432 "));
        belt(owner, 0, deploy + " --accept-risk expose");
        assertThat(ocean.wall("belt-demo")).anyMatch(rule -> rule.startsWith("tcp 5432 "));
    }

    private void moveOwner() throws IOException {
        belt(owner, 0, APPLY + "--admin-cidr 192.0.2.1");
        belt(owner, 0, "cluster update admin-cidr=");
        Files.writeString(
                folder.resolve(".belt/demo/address-ranges"),
                "@owner digitalocean detected 192.0.2.1/32\n");
        admin("ada");
    }

    @Test
    void aPreviousAddressThatStaysOpenIsReported() throws IOException {
        moveOwner();
        served.nodes().leader().stop();
        belt(owner, 10, "firewall apply -y");
        belt(owner, 0, APPLY);
        assertThat(owner.err)
                .contains(
                        "192.0.2.1/32 stays open at digitalocean because no manager is responding");
        assertThat(sshSources()).containsExactly("127.0.0.1", "192.0.2.1");
    }

    @Test
    @SuppressWarnings("InputStreamSlowMultibyteRead") // answers are read byte by byte
    void theOfferedFixAsksOnceAndClosesThePreviousAddress() throws IOException {
        moveOwner();
        writeClusterFile();
        InetAddress address = InetAddress.ofLiteral(MANAGER);
        try (var full = new ServerSocket(0, 1, address);
                var _ = new Socket(address, full.getLocalPort());
                var _ = new Socket(address, full.getLocalPort())) {
            owner.env.put(PORT, Integer.toString(full.getLocalPort()));
            owner.terminals = new Terminals(true, false, true);
            // The manager becomes reachable with the answer.
            owner.in =
                    new ByteArrayInputStream(new byte[] {'y', '\n'}) {

                        @Override
                        public synchronized int read() {
                            Thread.startVirtualThread(() -> forward(full));
                            return super.read();
                        }
                    };
            belt(owner, 7, "up");
        }
        assertThat(owner.err).containsOnlyOnce("[y/N]").contains("192.0.2.1/32 will be closed");
        assertThat(sshSources()).as(owner.err).containsExactly("127.0.0.1");
    }

    private void forward(ServerSocket listener) {
        try {
            while (true) {
                Socket client = listener.accept();
                var manager = new Socket(listener.getInetAddress(), served.port());
                Thread.startVirtualThread(() -> copy(client, manager));
                Thread.startVirtualThread(() -> copy(manager, client));
            }
        } catch (IOException _) {
            // The test has closed the listener.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // The other direction has ended.
        }
    }

    private void writeClusterFile() throws IOException {
        Files.writeString(
                folder.resolve("belt.yaml"),
                "cluster: demo\nprovider: digitalocean\nmachines: [{name: node1, role: manager, size: s-1vcpu-1gb}]\n");
    }
}
