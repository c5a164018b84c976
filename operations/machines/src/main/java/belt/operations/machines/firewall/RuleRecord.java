package belt.operations.machines.firewall;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateProblem;
import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Members;
import belt.provider.FirewallRule.Protocol;
import belt.provider.FirewallRule.Source;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/// The file `firewall.json` of a cluster: the rules that belt keeps for a {@link Purpose}. Providers cannot say who made
/// a rule, so without this file every rule counts as the operator's and stays.
///
/// @param cluster whose folder has it
record RuleRecord(ClusterState cluster) {
    private static final String FILE = "firewall.json";
    private static final String PROVIDERS = "providers";
    private static final String MANAGERS = "managers";
    private static final String FILE_SERVICES = "fileServices";

    /// @param purpose what needs the rule
    /// @param rule the rule
    /// @param own whether belt made it, and removes it; not if the operator had it already
    record Entry(Purpose purpose, FirewallRule rule, boolean own) {}

    Set<String> providers() {
        return new TreeSet<>(read().object(PROVIDERS).members().keySet());
    }

    List<Entry> entries(String provider) {
        try {
            return read().objects(PROVIDERS, provider, "rules").stream()
                    .map(RuleRecord::entry)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw unreadable(e);
        }
    }

    /// Whether a change at the provider was begun and is not known to be done.
    boolean isPending(String provider) {
        return read().flag(PROVIDERS, provider, "pending");
    }

    void save(String provider, List<Entry> entries, boolean pending) {
        JsonObject all = read();
        if (entries.isEmpty()) {
            if (!all.has(PROVIDERS, provider)) {
                return;
            }
            all.remove(PROVIDERS, provider);
        } else {
            all.put(pending, PROVIDERS, provider, "pending");
            all.put(entries.stream().map(RuleRecord::json).toList(), PROVIDERS, provider, "rules");
        }
        write(all);
    }

    /// The managers' names as last seen: their rules must follow them while none of them answers.
    Set<String> managers() {
        return new TreeSet<>(read().texts(MANAGERS));
    }

    void saveManagers(Set<String> names) {
        if (!names.equals(managers())) {
            write(read().put(List.copyOf(new TreeSet<>(names)), MANAGERS));
        }
    }

    Set<String> fileServices() {
        return Set.copyOf(read().texts(FILE_SERVICES));
    }

    void saveFileServices(Set<String> names) {
        if (!names.equals(fileServices())) {
            write(read().put(List.copyOf(new TreeSet<>(names)), FILE_SERVICES));
        }
    }

    private void write(JsonObject all) {
        cluster.write(FILE, new String(all.bytes(), StandardCharsets.UTF_8) + "\n");
    }

    private JsonObject read() {
        try {
            return JsonObject.parse(
                    cluster.read(FILE).orElse("{}").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private BeltException unreadable(Exception cause) {
        return new BeltException.InvalidInput(
                        StateProblem.FILES,
                        cluster.folder().resolve(FILE) + " cannot be read: " + cause.getMessage(),
                        cause)
                .withDetail(
                        "if you remove the file, the existing rules are treated as your own and kept");
    }

    private static JsonObject json(Entry entry) {
        FirewallRule rule = entry.rule();
        JsonObject json =
                JsonObject.empty()
                        .put(word(entry.purpose()), "purpose")
                        .put(entry.own(), "own")
                        .put(word(rule.protocol()), "protocol")
                        .put((long) rule.fromPort(), "fromPort")
                        .put((long) rule.toPort(), "toPort")
                        .put(word(rule.to()), "to")
                        .put(rule.why(), "why");
        return switch (rule.from()) {
            case Source.Cluster(var members) -> json.put(word(members), "from", "cluster");
            case Source.Range(var cidr) -> json.put(cidr, "from", "cidr");
        };
    }

    private static Entry entry(JsonObject json) {
        Source from =
                json.has("from", "cidr")
                        ? new Source.Range(json.text("from", "cidr"))
                        : new Source.Cluster(Members.valueOf(name(json, "from", "cluster")));
        return new Entry(
                Purpose.valueOf(name(json, "purpose")),
                new FirewallRule(
                        Protocol.valueOf(name(json, "protocol")),
                        (int) json.number("fromPort"),
                        (int) json.number("toPort"),
                        Members.valueOf(name(json, "to")),
                        from,
                        json.text("why")),
                json.flag("own"));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static String name(JsonObject json, String... path) {
        return json.text(path).toUpperCase(Locale.ROOT);
    }
}
