package belt.provider.digitalocean.testkit;

import belt.provider.testkit.CloudGuest;
import belt.provider.testkit.CloudGuest.Opening;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An account's droplets as its hypervisors know them. Used under the server's lock.
record Guests(FakeAccount account, Instant now) {
    /// The range of a region's default VPC.
    static String vpc(String region) {
        return "10."
                + (108
                        + Math.floorMod(
                                        Catalogue.regions().indexOf(region) - 2,
                                        Catalogue.regions().size())
                                * 2)
                + ".0.0/20";
    }

    List<CloudGuest> list() {
        var known = new HashMap<List<Object>, List<Opening>>();
        return account.existing().stream().map(droplet -> guest(droplet, known)).toList();
    }

    /// @param known openings by direction and firewalls: thousands of droplets have the same
    private CloudGuest guest(FakeDroplet droplet, Map<List<Object>, List<Opening>> known) {
        List<Map<String, Object>> walls =
                account.firewalls.values().stream()
                        .filter(wall ->
                                texts(wall.get("tags")).stream().anyMatch(tag -> has(droplet, tag)))
                        .toList();
        List<String> keys =
                texts(droplet.asked.get("ssh_keys")).stream()
                        .flatMap(word -> account.key(word).stream())
                        .map(FakeAccount.FakeKey::publicKey)
                        .toList();
        String range = vpc(droplet.region);
        List<Object> ids = walls.stream().<Object>map(wall -> wall.get("id")).toList();
        return new CloudGuest(
                Long.toString(droplet.id),
                droplet.powered(now),
                droplet.restarts,
                (long) droplet.size.memory() << 20,
                new CloudGuest.Seed(
                        droplet.name,
                        "root",
                        keys,
                        droplet.asked.getOrDefault("user_data", "").toString(),
                        0),
                new CloudGuest.Addresses(
                        "default-" + droplet.region,
                        range,
                        range,
                        droplet.privateAddress,
                        droplet.publicAddress),
                known.computeIfAbsent(
                        List.of("in", ids), _ -> openings(walls, "inbound_rules", "sources")),
                known.computeIfAbsent(
                        List.of("out", ids),
                        _ -> openings(walls, "outbound_rules", "destinations")));
    }

    /// A droplet without a firewall is open; one with several gets the sum of their rules.
    private List<Opening> openings(
            List<Map<String, Object>> walls, String direction, String peers) {
        if (walls.isEmpty()) {
            return List.of(Opening.EVERYTHING);
        }
        var openings = new ArrayList<Opening>();
        for (Map<String, Object> wall : walls) {
            if (wall.get(direction) instanceof JsonArray rules) {
                rules.forEach(rule -> openings.add(opening(rule.getAsJsonObject(), peers)));
            }
        }
        return openings;
    }

    private Opening opening(JsonObject rule, String peers) {
        String protocol = rule.get("protocol").getAsString();
        List<String> addresses = addresses(rule.getAsJsonObject(peers));
        if (protocol.equals("icmp")) {
            return new Opening(protocol, -1, -1, addresses);
        }
        String ports = rule.has("ports") ? rule.get("ports").getAsString() : "0";
        String[] ends = (ports.equals("0") || ports.equals("all") ? "1-65535" : ports).split("-");
        return new Opening(
                protocol,
                Integer.parseInt(ends[0]),
                Integer.parseInt(ends[ends.length - 1]),
                addresses);
    }

    /// Whether a tag also stands for the public addresses of its droplets is not documented. Here it does not, so that
    /// belt cannot come to rely on it.
    private List<String> addresses(JsonObject peers) {
        var addresses = new ArrayList<String>();
        texts(peers.get("addresses")).stream()
                .filter(each -> !each.contains(":"))
                .forEach(addresses::add);
        for (String tag : texts(peers.get("tags"))) {
            account.existing().stream()
                    .filter(droplet -> has(droplet, tag))
                    .forEach(droplet -> addresses.add(droplet.privateAddress));
        }
        return addresses;
    }

    private static boolean has(FakeDroplet droplet, String tag) {
        return droplet.tags.stream().anyMatch(tag::equalsIgnoreCase);
    }

    private static List<String> texts(@Nullable Object list) {
        return switch (list) {
            case JsonArray array -> array.asList().stream().map(JsonElement::getAsString).toList();
            case List<?> plain -> plain.stream().map(String::valueOf).toList();
            case null, default -> List.of();
        };
    }
}
