package belt.provider.digitalocean;

import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Members;
import belt.provider.FirewallRule.Protocol;
import belt.provider.FirewallRule.Source;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;

/// Converts firewall rules to DigitalOcean's form and back.
///
/// @param cluster the cluster whose tags denote its members
record FirewallRules(String cluster) {
    private static final int LAST = 65_535;

    private String tag(Members members) {
        return members == Members.ALL ? Tags.cluster(cluster) : Tags.managers(cluster);
    }

    /// All inbound rules, one per protocol and port with all its sources: a firewall may have few rules.
    JsonArray inbound(Collection<FirewallRule> wanted) {
        var byPort = new LinkedHashMap<String, JsonObject>();
        for (FirewallRule rule : wanted) {
            String protocol = rule.protocol().name().toLowerCase(Locale.ROOT);
            JsonObject json =
                    byPort.computeIfAbsent(
                            protocol + " " + ports(rule),
                            _ -> {
                                var fresh = new JsonObject();
                                fresh.addProperty("protocol", protocol);
                                fresh.addProperty("ports", ports(rule));
                                fresh.add("sources", new JsonObject());
                                return fresh;
                            });
            JsonObject sources = json.getAsJsonObject("sources");
            switch (rule.from()) {
                case Source.Cluster(var members) -> add(sources, "tags", tag(members));
                case Source.Range(String cidr) -> add(sources, "addresses", cidr);
            }
        }
        var rules = new JsonArray();
        byPort.values().forEach(rules::add);
        return rules;
    }

    private static void add(JsonObject sources, String kind, String source) {
        add(sources, kind, new JsonPrimitive(source));
    }

    private static void add(JsonObject sources, String kind, JsonElement source) {
        if (!sources.has(kind)) {
            sources.add(kind, new JsonArray());
        }
        sources.getAsJsonArray(kind).add(source);
    }

    private static String ports(FirewallRule rule) {
        if (rule.protocol() == Protocol.ICMP) {
            return "0";
        }
        if (rule.fromPort() <= 1 && rule.toPort() >= LAST) {
            return "all";
        }
        return rule.fromPort() == rule.toPort()
                ? Integer.toString(rule.fromPort())
                : rule.fromPort() + "-" + rule.toPort();
    }

    /// All outbound traffic is allowed.
    static JsonArray outbound() {
        var rules = new JsonArray();
        for (String protocol : List.of("tcp", "udp", "icmp")) {
            var everywhere = new JsonObject();
            everywhere.add("addresses", Droplets.texts(List.of("0.0.0.0/0", "::/0")));
            var rule = new JsonObject();
            rule.addProperty("protocol", protocol);
            rule.addProperty("ports", protocol.equals("icmp") ? "0" : "all");
            rule.add("destinations", everywhere);
            rules.add(rule);
        }
        return rules;
    }

    /// The inbound rules of a firewall. Sources that belt never writes, such as load balancers, are shown by id.
    ///
    /// @param to the members that it applies to
    List<FirewallRule> read(JsonObject firewall, Members to) {
        var rules = new ArrayList<FirewallRule>();
        for (JsonElement each : Api.list(firewall, "inbound_rules", "a firewall")) {
            JsonObject rule = each.getAsJsonObject();
            Protocol protocol =
                    Protocol.valueOf(rule.get("protocol").getAsString().toUpperCase(Locale.ROOT));
            String ports = rule.has("ports") ? rule.get("ports").getAsString() : "0";
            boolean icmp = protocol == Protocol.ICMP;
            boolean all = ports.equals("all") || ports.equals("0");
            String[] two = ports.split("-", 2);
            int first = icmp ? 0 : all ? 1 : Integer.parseInt(two[0]);
            int last = icmp ? 0 : all ? LAST : Integer.parseInt(two[two.length - 1]);
            for (Source source : sources(rule.getAsJsonObject("sources"))) {
                rules.add(new FirewallRule(protocol, first, last, to, source, ""));
            }
        }
        return rules;
    }

    private List<Source> sources(JsonObject from) {
        var sources = new ArrayList<Source>();
        from.entrySet()
                .forEach(entry -> {
                    if (entry.getValue() instanceof JsonArray list) {
                        for (JsonElement each : list) {
                            sources.add(source(entry.getKey(), each.getAsString()));
                        }
                    }
                });
        return sources;
    }

    private Source source(String kind, String word) {
        if (kind.equals("tags") && word.equalsIgnoreCase(tag(Members.ALL))) {
            return new Source.Cluster(Members.ALL);
        }
        return kind.equals("tags") && word.equalsIgnoreCase(tag(Members.MANAGERS))
                ? new Source.Cluster(Members.MANAGERS)
                : new Source.Range(word);
    }

    /// Carries what belt has no words for from a firewall to the one that replaces it: single droplets that it applies
    /// to, outbound rules, and the kind of each source that is no address, such as a load balancer.
    static void keepForeign(JsonObject old, JsonObject next) {
        for (String member : List.of("droplet_ids", "outbound_rules")) {
            if (old.get(member) instanceof JsonArray kept && !kept.isEmpty()) {
                next.add(member, kept);
            }
        }
        for (JsonElement rule : Api.list(old, "inbound_rules", "a firewall")) {
            for (var kind : rule.getAsJsonObject().getAsJsonObject("sources").entrySet()) {
                if (!kind.getKey().equals("addresses")
                        && kind.getValue() instanceof JsonArray all) {
                    all.forEach(source -> restore(next, kind.getKey(), source));
                }
            }
        }
    }

    /// {@link #read} has made an address of the source.
    private static void restore(JsonObject firewall, String kind, JsonElement source) {
        for (JsonElement rule : firewall.getAsJsonArray("inbound_rules")) {
            JsonObject sources = rule.getAsJsonObject().getAsJsonObject("sources");
            if (sources.get("addresses") instanceof JsonArray addresses
                    && addresses.remove(new JsonPrimitive(source.getAsString()))) {
                add(sources, kind, source);
                if (addresses.isEmpty()) {
                    sources.remove("addresses");
                }
            }
        }
    }

    /// The key by which two rules are equal here.
    static String key(FirewallRule rule) {
        String from =
                switch (rule.from()) {
                    case Source.Cluster(var members) -> members.name();
                    case Source.Range(String cidr) -> cidr;
                };
        return rule.to() + " " + rule.protocol() + " " + ports(rule) + " " + from;
    }
}
