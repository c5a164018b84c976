package belt.spec.check;

import belt.core.AddressScope;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.OnDemandLabel;
import belt.net.Cidr;
import belt.spec.ApiError;
import belt.spec.Rpc;
import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Validates networks of the cluster (swarm-semantics §8.5). Subnets are checked by the store, against all others.
public final class NetworkCheck {
    private static final String MTU = "com.docker.network.driver.mtu";

    /// The minimum of IPv4, and the maximum of jumbo frames.
    private static final int MIN_MTU = 576;

    private static final int MAX_MTU = 65_535;
    private static final String PREDEFINED = "com.docker.swarm.predefined";

    /// Drivers that create a network on each node independently.
    private static final Set<String> NODE_DRIVERS = Set.of("bridge", "host", "macvlan", "ipvlan");

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,254}");

    private NetworkCheck() {}

    /// Unlike in Swarm, dots and long names are valid: labels and other projects refer to a Compose network by its exact name.
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /// @throws ApiError with Swarm's status and text for the first problem
    public static void check(NetworkSpec spec) {
        if (!isName(spec.name())) {
            ServiceCheck.name(spec.name());
        }
        if (spec.labels().containsKey(PREDEFINED)) {
            throw new ApiError(
                    403,
                    "label "
                            + PREDEFINED
                            + " is for internally created predefined networks and cannot be applied"
                            + " by users");
        }
        boolean overlay = spec.driver().equals(NetworkSpec.OVERLAY);
        if (!overlay && !NODE_DRIVERS.contains(spec.driver())) {
            throw Rpc.invalidArgument("network driver " + spec.driver() + " is not supported");
        }
        if (spec.ingress() && !overlay) {
            throw Rpc.invalidArgument("the ingress network must have the driver overlay");
        }
        if (spec.ingress() && spec.attachable()) {
            throw Rpc.invalidArgument("ingress network cannot be attachable");
        }
        if (!spec.ipamDriver().equals("default")) {
            throw Rpc.invalidArgument("IPAM driver " + spec.ipamDriver() + " is not supported");
        }
        onDemand(spec.labels());
        options(spec);
    }

    static void onDemand(Map<String, String> labels) {
        String value = labels.get(OnDemandLabel.NAME);
        if (value != null && OnDemandLabel.find(labels).isEmpty()) {
            throw Rpc.invalidArgument(
                    "label "
                            + OnDemandLabel.NAME
                            + " must be true or false, not \""
                            + value
                            + "\"");
        }
    }

    private static void options(NetworkSpec spec) {
        // users must not be misled about encryption
        boolean asked = spec.driverOptions().containsKey(NetworkSpec.ENCRYPTED);
        if (asked && !spec.encrypted()) {
            throw Rpc.unimplemented("only networks with the driver overlay can be encrypted");
        }
        if (asked && spec.ingress()) {
            throw Rpc.unimplemented("the ingress network cannot be encrypted");
        }
        String mtu = spec.driverOptions().getOrDefault(MTU, "");
        boolean usual =
                mtu.isEmpty()
                        || (mtu.matches("\\d{1,5}")
                                && Integer.parseInt(mtu) >= MIN_MTU
                                && Integer.parseInt(mtu) <= MAX_MTU);
        if (!usual) {
            throw Rpc.invalidArgument(
                    MTU + " must be " + MIN_MTU + " to " + MAX_MTU + ", not " + mtu);
        }
    }

    /// A warning about a valid network; empty if there is none.
    public static String warning(Network network) {
        return network.subnets().stream()
                .map(each -> Cidr.parse(each.range()))
                .filter(range ->
                        AddressScope.of(InetAddress.ofLiteral(range.addressAt(0)), range.prefix())
                                != AddressScope.PRIVATE)
                .map(range ->
                        "subnet "
                                + range
                                + " is not a private range: containers on this network cannot reach the hosts that have these addresses")
                .collect(Collectors.joining("; "));
    }
}
