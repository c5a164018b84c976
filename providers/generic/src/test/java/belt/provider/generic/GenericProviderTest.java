package belt.provider.generic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.provider.Batch;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineNetwork;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.ProviderContext;
import belt.provider.ProviderOptions;
import belt.provider.ProviderType;
import belt.provider.Selection;
import belt.provider.Site;
import belt.provider.Surroundings;
import belt.provider.Waiting;
import belt.provider.sshconfig.SshConfig;
import belt.provider.testkit.MachineProviderContract;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GenericProviderTest extends MachineProviderContract {
    private ServerSocket sshd;

    @BeforeEach
    void listen() throws IOException {
        sshd = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void hangUp() throws IOException {
        sshd.close();
    }

    @Override
    protected ProviderType type() {
        return new GenericType();
    }

    @Override
    protected ProviderContext context(String cluster, Path stateDir, List<String> names) {
        String address = "127.0.0.1:" + sshd.getLocalPort();
        return context(
                cluster,
                stateDir,
                Map.of("address", String.join(",", names.stream().map(_ -> address).toList())));
    }

    @Override
    protected MachineSpec spec() {
        return MachineSpec.of("any", "ssh-ed25519 AAAA");
    }

    @Override
    protected Set<String> notPromised() {
        return Set.of(
                "refuses a region that nobody knows",
                "finds everything of belt",
                "leaves another cluster's machines alone",
                "stops and starts",
                "cuts the power",
                "restarts",
                "resizes",
                "puts labels on what is there",
                "sets the firewall that is wished",
                "tells managers from others");
    }

    @Test
    void isFoundByTheServiceLoader() {
        assertThat(ServiceLoader.load(ProviderType.class))
                .extracting(ProviderType::name)
                .contains("generic");
    }

    @Test
    void saysWhetherSomethingListens() throws Exception {
        assertThat(create("demo", clone, "a").getFirst().state()).isEqualTo(MachineState.ACTIVE);
        sshd.close();
        Machine silent = open("demo", clone).list(Selection.cluster()).getFirst();
        assertThat(silent.state()).isEqualTo(MachineState.STOPPED);
        assertThat(silent.stateReason()).contains("127.0.0.1:" + sshd.getLocalPort());
    }

    @Test
    void understandsDockerMachinesSpellings() throws Exception {
        String key = Files.writeString(clone.resolve("one"), "a key").toString();
        var options =
                Map.of(
                        "generic-ip-address", "127.0.0.1",
                        "generic-ssh-user", "admin",
                        "generic-ssh-port", "2222",
                        "generic-ssh-key", key);
        MachineProvider provider = type().open(context("demo", clone, options));
        Batch batch = provider.plan(CreateRequest.of(List.of("a"), spec())).batches().getFirst();
        Machine machine = values(provider.create(batch, _ -> {})).getFirst();
        assertThat(machine.ssh()).isEqualTo(new Machine.SshAccess("admin", 2222, key));
    }

    @Test
    void findsTheKeyFromEveryFolder() throws Exception {
        Path key = Files.writeString(clone.resolve("one"), "a key");
        String near = Path.of("").toAbsolutePath().relativize(key.toAbsolutePath()).toString();
        var options = Map.of("address", "127.0.0.1", "ssh-key", near);
        MachineProvider provider = type().open(context("demo", clone, options));
        Batch batch = provider.plan(CreateRequest.of(List.of("a"), spec())).batches().getFirst();
        Machine machine = values(provider.create(batch, _ -> {})).getFirst();
        assertThat(machine.ssh().keyFile()).isEqualTo(key.toString());
    }

    @Test
    void refusesAKeyThatIsNotThereBeforeAnythingIsWrittenDown() {
        var options = Map.of("address", "127.0.0.1", "ssh-key", "/keys/none");
        MachineProvider provider = type().open(context("demo", clone, options));
        assertThatThrownBy(() -> provider.plan(CreateRequest.of(List.of("a"), spec())))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage("the private key /keys/none cannot be read");
    }

    @Test
    void takesAddressesByNameAndInOrder() {
        var options =
                Map.of("address", "192.0.2.1, [2001:db8::1]:2200", "address.c", "c.example:22");
        var read =
                GenericOptions.read(
                        ProviderOptions.read(type(), context("x", clone, options)),
                        List.of("a", "b", "c"));
        var nothing = SshConfig.read(SshConfig.Operator.of(Map.of("HOME", clone.toString())));
        assertThat(read.require("a", nothing).address()).isEqualTo(new Address("192.0.2.1", 22));
        assertThat(read.require("b", nothing).address())
                .isEqualTo(new Address("2001:db8::1", 2200));
        assertThat(read.require("b", nothing).address()).hasToString("[2001:db8::1]:2200");
        assertThat(read.require("c", nothing).address()).isEqualTo(new Address("c.example", 22));
        assertThat(read.require("c", nothing).user()).isEqualTo("root");
    }

    @Test
    void writesDownWhereAnAliasOfSshConfigLeads() throws Exception {
        Path ssh = Files.createDirectory(clone.resolve(".ssh"));
        Files.writeString(
                ssh.resolve("config"),
                "Host box\n  HostName 127.0.0.1\n  Port " + sshd.getLocalPort() + "\n  User ada\n");
        var around =
                new Surroundings(
                        InstantSource.system(),
                        Waiting.real(),
                        Map.of("HOME", clone.toString()),
                        clone);
        var told = Map.of("address.a", "box", "address.b", "box:2222", "ssh-user", "admin");
        for (var options : List.of(Map.of("address.a", "box", "address.b", "box:2222"), told)) {
            String cluster = "c" + options.size();
            MachineProvider provider =
                    type().open(
                                    ProviderContext.of(cluster, clone.resolve(cluster), around)
                                            .withOptions(options));
            Batch batch =
                    provider.plan(CreateRequest.of(List.of("a", "b"), spec())).batches().getFirst();
            String user = options.equals(told) ? "admin" : "ada";
            provider.create(batch, _ -> {});
            List<Machine> machines = provider.list(Selection.cluster());
            assertThat(machines).extracting(Machine::addresses).containsOnly(List.of("127.0.0.1"));
            assertThat(machines)
                    .extracting(Machine::ssh)
                    .containsExactly(
                            new Machine.SshAccess(user, sshd.getLocalPort(), null, "box"),
                            new Machine.SshAccess(user, 2222, null, "box"));
            assertThat(machines.getFirst().state()).isEqualTo(MachineState.ACTIVE);
        }
    }

    @Test
    void seesAMachineBehindAJumpHostByThat() throws Exception {
        Path ssh = Files.createDirectory(clone.resolve(".ssh"));
        Files.writeString(
                ssh.resolve("config"),
                "Host inner\n  HostName 127.0.0.9\n  ProxyJump gate\nHost gate\n  HostName 127.0.0.1\n  Port "
                        + sshd.getLocalPort());
        var around =
                new Surroundings(
                        InstantSource.system(),
                        Waiting.real(),
                        Map.of("HOME", clone.toString()),
                        clone);
        MachineProvider provider =
                type().open(
                                ProviderContext.of("demo", clone, around)
                                        .withOptions(Map.of("address", "inner:1")));
        provider.create(
                provider.plan(CreateRequest.of(List.of("a"), spec())).batches().getFirst(),
                _ -> {});
        assertThat(provider.list(Selection.cluster()).getFirst().state())
                .isEqualTo(MachineState.ACTIVE);
        sshd.close();
        assertThat(provider.list(Selection.cluster()).getFirst().stateReason())
                .startsWith("the jump host 127.0.0.1:" + sshd.getLocalPort());
    }

    @Test
    void makesNoneIfOneHasNoAddress() throws InterruptedException {
        MachineProvider provider = type().open(context("x", clone, Map.of("address", "127.0.0.1")));
        var wanted = CreateRequest.of(List.of("a", "b"), spec());
        assertThatThrownBy(() -> provider.plan(wanted))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage("b has no address");
        assertThat(provider.list(Selection.cluster())).isEmpty();
    }

    @Test
    void refusesWhatIsNoAddress() {
        for (String text : List.of("", "host:0", "host:x", "[::1", "a b", "h:70000")) {
            assertThatThrownBy(() -> Address.parse(text))
                    .as(text)
                    .isInstanceOf(BeltException.InvalidInput.class);
        }
    }

    private static ProviderContext context(
            String cluster, Path stateDir, Map<String, String> options) {
        var around = new Surroundings(InstantSource.system(), Waiting.real(), Map.of(), stateDir);
        return ProviderContext.of(cluster, stateDir, around).withOptions(options);
    }

    private List<MachineNetwork> networks(Map<String, String> more, String... names)
            throws InterruptedException {
        MachineProvider provider = withNetwork(more);
        for (Batch batch : provider.plan(CreateRequest.of(List.of(names), spec())).batches()) {
            provider.create(batch, _ -> {});
        }
        return provider.list(Selection.cluster()).stream().map(Machine::network).toList();
    }

    private MachineProvider withNetwork(Map<String, String> more) {
        var options = new HashMap<>(more);
        options.put(
                "address",
                "127.0.0.1:" + sshd.getLocalPort() + ",127.0.0.2:" + sshd.getLocalPort());
        return type().open(context("demo", clone, options));
    }

    @Test
    void recordsSiteAndAddressesFromListsAndForOneMachine() throws Exception {
        var options =
                Map.of(
                        "site",
                        "office",
                        "site.b",
                        "default",
                        "cluster-address",
                        "10.0.0.1,b.example.com",
                        "public-address.a",
                        "203.0.113.1");
        assertThat(networks(options, "a", "b"))
                .containsExactly(
                        new MachineNetwork("office", "10.0.0.1", "203.0.113.1"),
                        new MachineNetwork("", "b.example.com", ""));
    }

    @Test
    void oneInterfaceServesAllMachinesAndOneAddressDoesNot() throws Exception {
        assertThatThrownBy(() -> networks(Map.of("cluster-address", "10.0.0.1"), "a", "b"))
                .isInstanceOfSatisfying(
                        BeltException.InvalidInput.class,
                        e -> assertThat(e.detail().orElseThrow()).contains("no value for b"));
        assertThat(networks(Map.of("cluster-address", "eth1"), "a", "b"))
                .extracting(MachineNetwork::clusterAddress)
                .containsExactly("eth1", "eth1");
    }

    @Test
    void refusesWhatIsNoAddressOrSite() {
        for (Map<String, String> options :
                List.of(
                        Map.of("cluster-address", "10.0.0.1/24"),
                        Map.of("cluster-address", "10.0.0.300"),
                        Map.of("public-address", "203.0.113.1:22"),
                        Map.of("site", "my site"))) {
            assertThatThrownBy(() -> networks(options, "a"))
                    .isInstanceOf(BeltException.InvalidInput.class)
                    .hasMessageContaining(options.values().iterator().next());
        }
    }

    @Test
    void ofANodeOnlyThePublicAddressCanBeCorrected() throws Exception {
        networks(Map.of("cluster-address", "eth7"), "a", "b");
        MachineProvider provider =
                withNetwork(
                        Map.of(
                                "cluster-address",
                                "eth1",
                                "public-address",
                                "203.0.113.1,203.0.113.2"));
        provider.amend(CreateRequest.of(List.of("a", "b"), spec()), Set.of("a"));
        assertThat(provider.list(Selection.cluster()))
                .extracting(Machine::network)
                .containsExactly(
                        new MachineNetwork("", "eth1", "203.0.113.1"),
                        new MachineNetwork("", "eth7", "203.0.113.2"));
    }

    @Test
    void tellsBeforehandWhichServersOtherSitesReach() throws Exception {
        MachineProvider provider =
                withNetwork(
                        Map.of(
                                "site",
                                "office",
                                "public-address.a",
                                "203.0.113.1",
                                "cluster-address.b",
                                "10.0.0.2"));
        assertThat(provider.sites(CreateRequest.of(List.of("a", "b"), spec())))
                .containsExactly(
                        new Site("office", List.of(), true),
                        new Site("office", List.of("10.0.0.2"), false));
    }
}
