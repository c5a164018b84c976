package belt.provider.digitalocean;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.provider.FirewallPlan;
import belt.provider.FirewallPlan.Change;
import belt.provider.FirewallPlan.Kind;
import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Members;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The cluster's firewalls: one for all droplets with the cluster's tag, one for those that carry the managers' tag
/// too. All outbound traffic is allowed.
final class Firewall {
    private static final String PATH = "/v2/firewalls";

    /// Per firewall, inbound and outbound together.
    private static final int MAX_RULES = 50;

    private final Api api;
    private final Vendor vendor;
    private final String cluster;
    private final FirewallRules rules;

    Firewall(Api api, Vendor vendor, String cluster) {
        this.api = api;
        this.vendor = vendor;
        this.cluster = cluster;
        this.rules = new FirewallRules(cluster);
    }

    /// @param json as DigitalOcean has it
    private record Existing(String id, List<FirewallRule> rules, JsonObject json) {}

    /// Letters, digits, dots and hyphens; the `_` of the encoding for tags is not allowed.
    private String name(Members members) {
        String prefix = members == Members.ALL ? "belt-" : "belt.managers-";
        return prefix + Tags.encode(cluster).replace("_", "..");
    }

    private static String tag(String cluster, Members members) {
        return members == Members.ALL ? Tags.cluster(cluster) : Tags.managers(cluster);
    }

    private Map<Members, Existing> find() throws InterruptedException {
        var found = new EnumMap<Members, Existing>(Members.class);
        api.all(
                PATH,
                "firewalls",
                each -> {
                    Api.require(each, "id", "name");
                    String called = each.text("name");
                    for (Members members : Members.values()) {
                        if (name(members).equals(called)) {
                            found.putIfAbsent(
                                    members,
                                    new Existing(each.text("id"), rules.read(each, members), each));
                        }
                    }
                    return called;
                });
        return found;
    }

    /// Whether the cluster has one.
    boolean exists() throws InterruptedException {
        return !find().isEmpty();
    }

    FirewallPlan plan(List<FirewallRule> wanted) throws InterruptedException {
        var extra = new LinkedHashMap<String, FirewallRule>();
        find().values()
                .forEach(each ->
                        each.rules().forEach(rule -> extra.put(FirewallRules.key(rule), rule)));
        var changes = new LinkedHashMap<String, Change>();
        for (FirewallRule rule : wanted) {
            String key = FirewallRules.key(rule);
            boolean there = extra.remove(key) != null;
            changes.putIfAbsent(key, new Change(there ? Kind.KEEP : Kind.ADD, rule));
        }
        extra.forEach((key, rule) -> changes.put(key, new Change(Kind.REMOVE, rule)));
        var plan = new FirewallPlan(List.copyOf(changes.values()));
        requireRoom(plan);
        return plan;
    }

    /// Replaces each firewall in one call, so that no access is lost in between: first the managers' firewall, which
    /// gets the rules that the other one may lose.
    void apply(FirewallPlan plan) throws InterruptedException {
        Map<Members, Existing> there = find();
        if (plan.isEmpty() && there.size() == Members.values().length) {
            return;
        }
        // a firewall only accepts existing tags
        vendor.createTag(Tags.cluster(cluster));
        vendor.createTag(Tags.managers(cluster));
        for (Members members : List.of(Members.MANAGERS, Members.ALL)) {
            Existing old = there.get(members);
            JsonObject body =
                    body(
                            old == null ? plan : plan.rebased(old.rules(), FirewallRules::key),
                            members);
            if (old == null) {
                create(body, members);
            } else {
                FirewallRules.keepForeign(old.json(), body);
                api.patiently(() -> api.call("PUT", PATH + "/" + old.id(), body));
            }
        }
    }

    private JsonObject body(FirewallPlan plan, Members members) {
        var body = JsonObject.empty();
        body.put(name(members), "name");
        body.put(List.of(tag(cluster, members)), "tags");
        body.put(inbound(plan, members), "inbound_rules");
        body.put(FirewallRules.outbound(), "outbound_rules");
        return body;
    }

    private List<JsonObject> inbound(FirewallPlan plan, Members members) {
        var wanted = new LinkedHashMap<String, FirewallRule>();
        plan.changes().stream()
                .filter(change -> change.kind() != Kind.REMOVE && change.rule().to() == members)
                .map(Change::rule)
                .forEach(rule -> wanted.putIfAbsent(FirewallRules.key(rule), rule));
        return rules.inbound(wanted.values());
    }

    /// Rejects a plan that DigitalOcean would reject halfway.
    private void requireRoom(FirewallPlan plan) {
        int most = MAX_RULES - FirewallRules.outbound().size();
        for (Members members : Members.values()) {
            int count = inbound(plan, members).size();
            if (count > most) {
                throw new BeltException.InvalidInput(
                                DigitalOceanProblem.TOO_MANY_RULES,
                                "a DigitalOcean firewall allows at most "
                                        + most
                                        + " ports or ranges, but "
                                        + count
                                        + " were requested")
                        .withDetail("ranges such as 8000-8099 count as one");
            }
        }
    }

    private void create(JsonObject body, Members members) throws InterruptedException {
        try {
            api.call("POST", PATH, body);
        } catch (BeltException.Unreachable | BeltException.Conflict e) {
            // its reply may be lost, or another belt was faster
            if (!find().containsKey(members)) {
                throw e;
            }
        }
    }

    void forget() throws InterruptedException {
        for (Existing there : new ArrayList<>(find().values())) {
            try {
                api.patiently(() -> api.call("DELETE", PATH + "/" + there.id(), null));
            } catch (BeltException.NotFound _) {
                // already removed
            }
        }
    }
}
