package belt.provider.hetzner;

import belt.core.BeltException;
import belt.provider.ProviderProblem;
import belt.provider.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One of a cluster's private networks, each of which is a site. A network lies in one zone and takes a hundred servers, so a larger
/// cluster has several. Zone and number are in the range, so a server's address tells its site.
///
/// @param number from 0, within its zone
record PrivateNetwork(String zone, int number) {
    static final int SERVERS = 100;
    static final int PER_ZONE = 64;

    /// In the order of their ranges. 172.16.0.0/16 is neither the engine's nor in the pool of the cluster's networks.
    private static final List<String> ZONES =
            List.of("eu-central", "us-east", "us-west", "ap-southeast");

    private static final Pattern ADDRESS = Pattern.compile("172\\.16\\.([0-9]{1,3})\\.[0-9]+");

    PrivateNetwork {
        if (!ZONES.contains(zone)) {
            throw new BeltException.InvalidInput(
                            ProviderProblem.UNKNOWN_REGION,
                            "belt has no address range for Hetzner's zone " + zone)
                    .withDetail("supported zones: " + String.join(", ", ZONES));
        }
        if (number >= PER_ZONE) {
            throw new BeltException.Refused(
                    ProviderProblem.QUOTA,
                    "a cluster can have at most "
                            + PER_ZONE * SERVERS
                            + " machines in Hetzner's zone "
                            + zone);
        }
    }

    /// Empty for an address of a network that is not belt's.
    static Optional<PrivateNetwork> of(String address) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int index = Integer.parseInt(parts.group(1)) & 255;
        return Optional.of(new PrivateNetwork(ZONES.get(index / PER_ZONE), index % PER_ZONE));
    }

    /// The address without the prefix's length.
    String first() {
        return "172.16." + (ZONES.indexOf(zone) * PER_ZONE + number) + ".0";
    }

    Site site() {
        return new Site(
                "hetzner/" + zone + (number == 0 ? "" : "/" + (number + 1)),
                List.of(first() + "/24"),
                true);
    }

    /// @return its id
    long ensure(Api api, Names names) throws InterruptedException {
        String range = first() + "/24";
        return api.ensure(
                        "networks",
                        names.shared(zone + " " + (number + 1)),
                        Map.of(
                                "ip_range",
                                range,
                                "labels",
                                names.own(),
                                "subnets",
                                List.of(
                                        Map.of(
                                                "type",
                                                "cloud",
                                                "network_zone",
                                                zone,
                                                "ip_range",
                                                range))))
                .number("id");
    }
}
