package belt.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.model.Location;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnAddressesTest {
    private static final OwnAddresses.Interfaces HOST =
            new OwnAddresses.Interfaces() {
                private static final Map<String, List<String>> ALL =
                        Map.of(
                                "lo", List.of("127.0.0.1", "::1"),
                                "eth0", List.of("10.0.0.5", "10.0.0.6", "fd00::5"),
                                "eth1", List.of("192.168.7.5", "fd00:7::5"),
                                "eth2", List.of("172.16.0.1", "172.16.0.2"),
                                "tun0", List.of());

                @Override
                public Optional<List<String>> find(String name) {
                    return Optional.ofNullable(ALL.get(name));
                }

                @Override
                public boolean have(String address) {
                    return ALL.values().stream().anyMatch(each -> each.contains(address));
                }

                @Override
                public List<String> resolve(String name) {
                    return name.equals("web3.example.com")
                            ? List.of("127.0.0.1", "fd00::5", "10.0.0.6")
                            : List.of();
                }
            };

    @TempDir private Path folder;
    private DaemonConfig config = DaemonConfig.of("10.0.0.5");

    @BeforeEach
    void prepare() {
        DaemonConfig usual = config;
        config =
                new DaemonConfig(
                        usual.advertiseAddress(),
                        "",
                        folder.resolve("state"),
                        folder,
                        usual.apiListen(),
                        usual.clusterPort(),
                        usual.raftPort(),
                        usual.tlsDir(),
                        "",
                        "",
                        List.of(),
                        "info",
                        Location.DEFAULT);
    }

    private OwnAddresses addresses() {
        return new OwnAddresses(config, HOST);
    }

    private OwnAddresses bootOnEth0(String mac, String address) {
        return new OwnAddresses(
                config.withAdvertiseAddress("eth0"),
                new OwnAddresses.Interfaces() {
                    @Override
                    public Optional<List<String>> find(String name) {
                        return Optional.of(List.of(address));
                    }

                    @Override
                    public boolean have(String other) {
                        return address.equals(other);
                    }

                    @Override
                    public List<OwnAddresses.Device> devices() {
                        return List.of(new OwnAddresses.Device("eth0", mac, List.of(address)));
                    }
                });
    }

    @Test
    void recognizesOtherHardwareBehindAnInterfaceName() {
        assertThat(bootOnEth0("aa", "10.0.0.5").isOnOtherHardware()).isFalse();
        assertThat(bootOnEth0("aa", "10.0.0.6").isOnOtherHardware()).isFalse();
        assertThat(bootOnEth0("bb", "10.0.0.6").isOnOtherHardware()).isFalse();
        assertThat(bootOnEth0("cc", "10.0.0.7").isOnOtherHardware()).isTrue();
        OwnAddresses rebooted = bootOnEth0("cc", "10.0.0.7");
        assertThat(rebooted.isOnOtherHardware()).isTrue();
        rebooted.acceptHardware();
        assertThat(bootOnEth0("cc", "10.0.0.7").isOnOtherHardware()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"198.51.100.7", "unknown.example.com"})
    void refusesADataPathThatNoInterfaceHas(String advertised) {
        config = config.withAdvertiseAddress(advertised);
        OwnAddresses addresses = addresses();

        assertThatThrownBy(() -> addresses.choose("", "", ""))
                .hasMessageStartingWith(
                        "data path address "
                                + advertised
                                + " is not assigned to an interface of this node");

        addresses.choose("", "", "eth1");
        assertThat(addresses.dataPath()).isEqualTo("192.168.7.5");
        assertThat(addresses.config().advertiseAddress()).isEqualTo(advertised);
    }

    @ParameterizedTest
    @CsvSource({"web3.example.com, web3.example.com, 10.0.0.6", "eth1, 192.168.7.5, 192.168.7.5"})
    void findsTheAddressBehindAConfiguredName(String name, String advertised, String dataPath) {
        config = config.withAdvertiseAddress(name);
        OwnAddresses addresses = addresses();
        addresses.choose("", "", "");

        assertThat(addresses.config().advertiseAddress()).isEqualTo(advertised);
        assertThat(addresses.dataPath()).isEqualTo(dataPath);
    }

    @ParameterizedTest
    @CsvSource({
        "198.51.100.7, 198.51.100.7",
        "2001:db8::7, 2001:db8::7",
        "10.0.0.5, ''",
        "100.64.3.3, ''",
        "fd00::5, ''",
        "web3.example.com, ''"
    })
    void isReachedFromOtherSitesAtItsOwnAddressUnlessThatIsPrivate(
            String advertised, String reached) {
        config = config.withAdvertiseAddress(advertised);

        assertThat(addresses().location()).isEqualTo(new Location("", reached));
    }

    @ParameterizedTest
    @CsvSource({
        "'', 10.0.0.5",
        "10.0.0.5, 10.0.0.5",
        "10.0.0.5:2377, 10.0.0.5",
        "eth0, 10.0.0.5", // the configured one of two
        "eth0:2377, 10.0.0.5",
        "eth1, 192.168.7.5",
        "192.168.7.5, 192.168.7.5",
        "127.0.0.1, 127.0.0.1",
        "fd00:7::5, fd00:7::5",
        "[fd00:7::5]:2377, fd00:7::5",
        "[fd00:7::5], fd00:7::5",
    })
    void advertisesWhatTheClientNames(String sent, String advertised) {
        OwnAddresses addresses = addresses();

        addresses.choose("0.0.0.0:2377", sent, "");

        assertThat(addresses.config().advertiseAddress()).isEqualTo(advertised);
        assertThat(addresses.dataPath()).isEqualTo(advertised);
        assertThat(addresses.ownDataPath()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    9.9.9.9 | is not assigned to an interface of this node
                    eth9 | is not an address or interface of this node
                    0.0.0.0 | must be a non-zero IP address or network interface
                    eth2 | has multiple addresses; specify one of: 172.16.0.1, 172.16.0.2
                    tun0 | has no address
                    10.0.0.5:4000 | this node accepts join requests on port 2377
                    """)
    void refusesWhatOthersCannotReach(String sent, String why) {
        OwnAddresses addresses = addresses();

        assertThatThrownBy(() -> addresses.choose("", sent, ""))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageContaining("advertise address " + sent)
                .hasMessageContaining(why);
        assertThat(addresses.config().advertiseAddress()).isEqualTo("10.0.0.5");
        assertThat(folder.resolve("state")).doesNotExist();
    }

    @Test
    void keepsTheChoiceOverARestartUntilTheNodeLeaves() {
        addresses().choose("", "127.0.0.1", "eth1");

        OwnAddresses restarted = addresses();
        assertThat(restarted.config().advertiseAddress()).isEqualTo("127.0.0.1");
        assertThat(restarted.ownDataPath()).isEqualTo("192.168.7.5");

        restarted.forget();
        assertThat(addresses().dataPath()).isEqualTo("10.0.0.5");
        assertThat(Files.exists(folder.resolve("state/addresses.yaml"))).isFalse();
    }

    @Test
    void aManagerThatGoesOnAloneKeepsItsAddress() {
        OwnAddresses addresses = addresses();

        addresses.requireCurrent("");
        addresses.requireCurrent("eth0:2377");
        assertThatThrownBy(() -> addresses.requireCurrent("eth1"))
                .hasMessageContaining("differs from 10.0.0.5, this manager's current address");
    }

    @Test
    void anotherPortToListenOnIsKeptUntilTheNodeLeaves() {
        addresses().choose("0.0.0.0:12345", "10.0.0.5:12345", "");
        assertThat(addresses().config().clusterPort()).isEqualTo(12_345);
        addresses().requireCurrent("10.0.0.5:12345");
        addresses().forget();
        assertThat(addresses().config().clusterPort()).isEqualTo(2377);
        for (String port : List.of("0", "2378", "70000", "http")) {
            assertThatThrownBy(() -> addresses().choose("0.0.0.0:" + port, "", ""))
                    .hasMessageContaining("needs a port");
        }
    }
}
