package belt.daemon.config;

import belt.core.AddressScope;
import belt.core.BeltException;
import belt.core.BeltException.InvalidInput;
import belt.core.ClusterPorts;
import belt.core.yaml.YamlValues;
import belt.model.Location;
import belt.net.Cidr;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;

/// The addresses by which other nodes reach this one. `beltd.yaml` names one; `swarm init` and `swarm join` may choose
/// others for their membership, which are stored in `addresses.yaml` in the state folder. If an interface gets another address in
/// place of one of these, the node follows it. The monitor of this object guards the changes.
public final class OwnAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(OwnAddresses.class);
    private static final String ADVERTISE = "advertise-addr";
    private static final String DATA_PATH = "data-path-addr";
    private static final String PORT = "cluster-port";
    private static final int DEFAULT_PORT = ClusterPorts.CLUSTER;

    /// That of the largest jumbo frames; loopback claims more.
    private static final int MAX_MTU = 9216;

    /// A network interface.
    ///
    /// @param mac empty if it has no hardware address
    public record Device(String name, String mac, List<String> addresses) {
        boolean has(String address) {
            return Cidr.number(address).isPresent()
                    && addresses.contains(InetAddress.ofLiteral(address).getHostAddress());
        }
    }

    /// This host's interfaces.
    public interface Interfaces {
        /// @return the addresses of the one with this name; empty if there is none
        Optional<List<String>> find(String name);

        boolean have(String address);

        /// Those that have an address, except for loopback.
        default List<Device> devices() {
            return List.of();
        }

        /// The MTU of the one that has an address; 0 if there is none.
        default int mtu(String address) {
            return 0;
        }

        /// The addresses of a host name; none if it is unknown.
        default List<String> resolve(String name) {
            return List.of();
        }
    }

    /// @param port where this node takes in others; 0 for that of the configuration
    private record Choice(String advertise, String dataPath, int port) {
        Choice(String advertise, String dataPath) {
            this(advertise, dataPath, 0);
        }
    }

    private final DaemonConfig configured;
    private final Interfaces interfaces;
    private final Choice usual;
    private final AddressFollower follower;

    /// `advertise-addr` as written. An interface name also resolves on a copy of the disk, so its card is remembered under that name.
    private final String written;

    private Choice selected;

    /// The selected addresses, or their successors.
    private volatile Choice choice;

    private volatile boolean moved;

    public OwnAddresses(DaemonConfig configured, Interfaces interfaces) {
        this.interfaces = interfaces;
        this.written = configured.advertiseAddress();
        this.configured =
                configured.withAdvertiseAddress(
                        ofInterface(configured.advertiseAddress(), interfaces));
        this.usual = usual(this.configured.advertiseAddress(), interfaces);
        this.follower = new AddressFollower(configured.stateDir().resolve("interfaces"));
        this.selected = load();
        this.choice = selected;
        follow();
    }

    /// Compares the addresses with the interfaces.
    ///
    /// @return whether one has changed
    public boolean follow() {
        return follow(false);
    }

    private synchronized boolean follow(boolean accepted) {
        moved =
                follower.update(
                        selected.equals(usual)
                                ? List.of(selected.advertise(), selected.dataPath(), written)
                                : List.of(selected.advertise(), selected.dataPath()),
                        interfaces.devices(),
                        accepted);
        Choice before = choice;
        choice =
                new Choice(
                        follower.current(selected.advertise()),
                        follower.current(selected.dataPath()),
                        selected.port());
        if (choice.equals(before)) {
            return false;
        }
        LOG.warn(
                "the node's address has changed: advertising {} instead of {}, with data path {}",
                choice.advertise(),
                before.advertise(),
                choice.dataPath());
        return true;
    }

    /// Whether the node's address and its network card have both been replaced.
    public boolean isOnOtherHardware() {
        return moved && isCardStillLost();
    }

    /// After a boot, the interface may have come up since the last check.
    private synchronized boolean isCardStillLost() {
        return follower.hasLostCard(interfaces.devices());
    }

    /// Makes the present network cards the node's own.
    public void acceptHardware() {
        if (moved) {
            follow(true);
        }
    }

    private synchronized void select(Choice wanted) {
        selected = wanted;
        choice = wanted;
        follow(true);
    }

    public static OwnAddresses of(DaemonConfig config) {
        return new OwnAddresses(config, new HostInterfaces());
    }

    /// The address of an interface that the configuration names; any other text is returned as it is.
    private static String ofInterface(String text, Interfaces interfaces) {
        return interfaces
                .find(text)
                .map(found ->
                        preferred(found).stream()
                                .findFirst()
                                // not invalid: at a boot the address may come after beltd
                                .orElseThrow(() ->
                                        new BeltException.OperationFailed(
                                                DaemonProblem.ADDRESS,
                                                "advertise address "
                                                        + text
                                                        + " cannot be resolved")))
                .orElse(text);
    }

    /// The kernel takes no host name as a data path, so a node that is known by one uses the address behind it.
    private static Choice usual(String advertise, Interfaces interfaces) {
        if (Cidr.number(advertise).isPresent()) {
            return new Choice(advertise, advertise);
        }
        List<String> own =
                interfaces.resolve(advertise).stream()
                        .filter(each ->
                                interfaces.have(each)
                                        && !InetAddress.ofLiteral(each).isLoopbackAddress())
                        .toList();
        return new Choice(advertise, preferred(own).stream().findFirst().orElse(advertise));
    }

    /// Those of IPv4, if there are any.
    private static List<String> preferred(List<String> addresses) {
        List<String> ipv4 = addresses.stream().filter(each -> each.indexOf(':') < 0).toList();
        return ipv4.isEmpty() ? addresses : ipv4;
    }

    /// This node's site, and the address at which other sites reach it.
    public Location location() {
        Location named = configured.location();
        String own = choice.advertise();
        boolean isPublic =
                Cidr.find(own)
                        .filter(each ->
                                AddressScope.of(InetAddress.ofLiteral(each.addressAt(0)))
                                        == AddressScope.PUBLIC)
                        .isPresent();
        return named.publicAddress().isEmpty() && isPublic
                ? new Location(named.site(), own)
                : named;
    }

    /// The MTU of the interface that has the data path; 0 if none has it.
    public int mtu() {
        return Math.min(interfaces.mtu(choice.dataPath()), MAX_MTU);
    }

    /// The configuration, with the current advertised address and port.
    public DaemonConfig config() {
        Choice now = choice;
        return configured.withAdvertiseAddress(now.advertise()).withClusterPort(portOf(now.port()));
    }

    /// The address to which other nodes send the traffic of the cluster's networks.
    public String dataPath() {
        return choice.dataPath();
    }

    /// {@link #dataPath()} if it differs from the advertised address, else empty.
    public String ownDataPath() {
        Choice now = choice;
        return now.dataPath().equals(now.advertise()) ? "" : now.dataPath();
    }

    /// Applies the addresses that a client sent; empty texts stand for the default ones.
    ///
    /// @param listen `address[:port]`
    /// @param advertise an address or an interface, perhaps with a port
    /// @param dataPath an address or an interface
    /// @throws InvalidInput if this node cannot be reached at them
    public void choose(String listen, String advertise, String dataPath) {
        int port = listenPort(listen);
        checkPort(advertise, portOf(port));
        String chosen =
                advertise.isEmpty()
                        ? configured.advertiseAddress()
                        : resolve("advertise", host(advertise));
        String besideIt = chosen.equals(usual.advertise()) ? usual.dataPath() : chosen;
        var wanted =
                new Choice(
                        chosen,
                        dataPath.isEmpty() ? besideIt : resolve("data path", dataPath),
                        port);
        requireOwn(wanted.dataPath());
        if (wanted.equals(usual)) {
            forget();
        } else {
            save(wanted);
            select(wanted);
        }
    }

    /// The kernel sends no VXLAN from an address that it lacks, such as one that a router translates.
    private void requireOwn(String dataPath) {
        if (Cidr.number(dataPath).isEmpty() || !interfaces.have(dataPath)) {
            throw unusable(
                    "data path",
                    dataPath,
                    "is not assigned to an interface of this node: specify a local address with"
                            + " --data-path-addr, or let belt repair choose");
        }
    }

    /// @param advertise as {@link #choose} takes it
    /// @throws InvalidInput if it means another address than the current one
    public void requireCurrent(String advertise) {
        checkPort(advertise, portOf(choice.port()));
        String current = choice.advertise();
        if (!advertise.isEmpty() && !resolve("advertise", host(advertise)).equals(current)) {
            throw unusable(
                    "advertise",
                    advertise,
                    "differs from " + current + ", this manager's current address");
        }
    }

    /// Returns to the configured address.
    public void forget() {
        select(usual);
        try {
            Files.deleteIfExists(file());
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    DaemonProblem.STATE, file() + " cannot be removed: " + e.getMessage(), e);
        }
    }

    private int portOf(int chosen) {
        return chosen == 0 ? configured.clusterPort() : chosen;
    }

    /// Clients send 2377 unless they are told otherwise, so that stands for the configured port.
    private int listenPort(String listen) {
        String text = port(listen);
        int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
        if (text.isEmpty() || port == DEFAULT_PORT || port == configured.clusterPort()) {
            return 0;
        }
        if (port < 1 || port > 65_535 || port == configured.raftPort()) {
            throw unusable(
                    "listen",
                    listen,
                    "needs a port from 1 to 65535 other than Raft's, " + configured.raftPort());
        }
        return port;
    }

    private static void checkPort(String advertise, int listening) {
        String port = port(advertise);
        if (!port.isEmpty() && !port.equals(String.valueOf(listening))) {
            throw new InvalidInput(
                            DaemonProblem.ADDRESS,
                            "advertise address "
                                    + advertise
                                    + ": this node accepts join requests on port "
                                    + listening)
                    .withDetail("use the same port in --listen-addr");
        }
    }

    private String resolve(String kind, String text) {
        if (text.indexOf('/') < 0 && Cidr.find(text).isPresent()) {
            if (isAny(text)) {
                throw unusable(
                        kind,
                        text,
                        "must be a non-zero IP address or network interface (with optional port"
                                + " number)");
            }
            if (text.equals(configured.advertiseAddress()) || interfaces.have(text)) {
                return text;
            }
            throw unusable(kind, text, "is not assigned to an interface of this node");
        }
        List<String> found =
                interfaces
                        .find(text)
                        .orElseThrow(() ->
                                unusable(
                                        kind, text, "is not an address or interface of this node"));
        if (found.contains(configured.advertiseAddress())) {
            return configured.advertiseAddress();
        }
        List<String> usable = preferred(found);
        return switch (usable.size()) {
            case 0 -> throw unusable(kind, text, "has no address");
            case 1 -> usable.getFirst();
            default ->
                    throw unusable(
                            kind,
                            text,
                            "has multiple addresses; specify one of: " + String.join(", ", usable));
        };
    }

    private InvalidInput unusable(String kind, String text, String why) {
        return new InvalidInput(DaemonProblem.ADDRESS, kind + " address " + text + " " + why);
    }

    private static boolean isAny(String address) {
        return address.equals("0.0.0.0") || address.equals("::");
    }

    /// Without the port and the brackets of IPv6.
    private static String host(String text) {
        String port = port(text);
        String host = port.isEmpty() ? text : text.substring(0, text.length() - port.length() - 1);
        return host.startsWith("[") && host.endsWith("]")
                ? host.substring(1, host.length() - 1)
                : host;
    }

    /// @return empty if there is none
    private static String port(String text) {
        int colon = text.lastIndexOf(':');
        boolean bare = text.indexOf(':') != colon && !text.contains("]:"); // an IPv6 address
        return colon < 0 || bare || text.endsWith("]") ? "" : text.substring(colon + 1);
    }

    private Path file() {
        return configured.stateDir().resolve("addresses.yaml");
    }

    private void save(Choice wanted) {
        var settings = DumpSettings.builder().build();
        String text =
                new Dump(settings)
                        .dumpToString(
                                Map.of(
                                        ADVERTISE,
                                        wanted.advertise(),
                                        DATA_PATH,
                                        wanted.dataPath(),
                                        PORT,
                                        wanted.port()));
        try {
            Files.createDirectories(configured.stateDir());
            Files.writeString(file(), text);
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    DaemonProblem.STATE, file() + " cannot be written: " + e.getMessage(), e);
        }
    }

    private Choice load() {
        if (!Files.exists(file())) {
            return usual;
        }
        try {
            Object root = YamlValues.read(Files.readString(file()));
            if (root instanceof Map<?, ?> map
                    && map.get(ADVERTISE) instanceof String advertise
                    && map.get(DATA_PATH) instanceof String dataPath) {
                return new Choice(
                        advertise, dataPath, map.get(PORT) instanceof Integer port ? port : 0);
            }
            throw new InvalidInput(DaemonProblem.CONFIG, file() + " contains no addresses");
        } catch (IOException | YamlValues.Malformed e) {
            throw new InvalidInput(
                    DaemonProblem.CONFIG, file() + " cannot be read: " + e.getMessage(), e);
        }
    }
}
