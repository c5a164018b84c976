package belt.provider.hetzner.testkit;

import belt.core.Sha256;
import belt.provider.testkit.CloudGuest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Keys, networks, placement groups and firewalls of the fake's project. Used under its lock.
final class SharedCalls {
    static final CloudGuest.Opening UNFILTERED =
            new CloudGuest.Opening("all", 0, 0, List.of("0.0.0.0/0", "::/0"));

    static final Set<String> KINDS =
            Set.of("ssh_keys", "networks", "placement_groups", "firewalls");

    private final Map<String, Map<Long, Map<String, @Nullable Object>>> stored = new HashMap<>();

    List<Map<String, @Nullable Object>> all(String kind) {
        return List.copyOf(of(kind).values());
    }

    private Map<Long, Map<String, @Nullable Object>> of(String kind) {
        return stored.computeIfAbsent(kind, _ -> new TreeMap<>());
    }

    /// By id or name.
    Map<String, @Nullable Object> require(String kind, @Nullable Object word) {
        return all(kind).stream()
                .filter(each ->
                        Documents.text(each, "id").equals(String.valueOf(word))
                                || Objects.equals(each.get("name"), word))
                .findFirst()
                .orElseThrow(() -> Refusal.notFound(kind + " " + word));
    }

    Map<String, @Nullable Object> create(String kind, Map<?, ?> asked, long id, Instant now) {
        Refusal.unless(Documents.text(asked, "name").matches("\\S(.{0,126}\\S)?"), "name");
        Map<String, @Nullable Object> made =
                Documents.of(
                        "id",
                        id,
                        "name",
                        asked.get("name"),
                        "created",
                        Documents.time(now),
                        "labels",
                        Documents.labels(asked));
        switch (kind) {
            case "ssh_keys" -> {
                String[] words = Documents.text(asked, "public_key").split(" ", -1);
                Refusal.unless(
                        words.length > 1 && words[0].matches("(ssh|ecdsa)-.*"), "public_key");
                made.putAll(
                        Documents.of(
                                "public_key",
                                asked.get("public_key"),
                                "fingerprint",
                                Sha256.ofText(words[1])
                                        .substring(0, 32)
                                        .replaceAll("..(?!$)", "$0:")));
                requireUnique(kind, made, "fingerprint");
            }
            case "networks" -> {
                String range = Documents.text(asked, "ip_range");
                Refusal.unless(
                        range.matches(
                                "(10|172\\.(1[6-9]|2[0-9]|3[01])|192\\.168)\\..*/([89]|1[0-9]|2[0-4])"),
                        "ip_range");
                made.putAll(
                        Documents.of(
                                "ip_range",
                                range,
                                "routes",
                                List.of(),
                                "servers",
                                List.of(),
                                "protection",
                                Map.of("delete", false),
                                "expose_routes_to_vswitch",
                                false,
                                "subnets",
                                Documents.list(asked, "subnets").stream()
                                        .map(Documents::object)
                                        .map(each ->
                                                Documents.of(
                                                        "type",
                                                        each.get("type"),
                                                        "network_zone",
                                                        each.get("network_zone"),
                                                        "ip_range",
                                                        each.get("ip_range"),
                                                        "gateway",
                                                        range.replaceFirst("0/.*", "1")))
                                        .toList()));
            }
            case "placement_groups" -> {
                Refusal.unless("spread".equals(asked.get("type")), "type");
                made.putAll(Documents.of("type", "spread", "servers", List.of()));
            }
            default ->
                    made.putAll(
                            Documents.of(
                                    "rules",
                                    rules(asked),
                                    "applied_to",
                                    Documents.list(asked, "apply_to")));
        }
        requireUnique(kind, made, "name");
        if (!kind.equals("ssh_keys") && of(kind).size() >= 50) {
            throw new Refusal(403, "resource_limit_exceeded", "too many " + kind);
        }
        of(kind).put(id, made);
        return made;
    }

    private void requireUnique(String kind, Map<String, @Nullable Object> made, String field) {
        if (all(kind).stream().anyMatch(each -> Objects.equals(each.get(field), made.get(field)))) {
            throw new Refusal(409, "uniqueness_error", field + " is already used");
        }
    }

    static List<Map<String, @Nullable Object>> rules(Map<?, ?> asked) {
        var rules = new ArrayList<Map<String, @Nullable Object>>();
        int effective = 0;
        for (Object each : Documents.list(asked, "rules")) {
            Map<?, ?> rule = Documents.object(each);
            String protocol = Documents.text(rule, "protocol");
            List<?> sources = Documents.list(rule, "source_ips");
            Refusal.unless(
                    protocol.matches("tcp|udp")
                            ? Documents.text(rule, "port")
                                    .matches("any|[1-9][0-9]{0,4}(-[0-9]{1,5})?")
                            : protocol.matches("icmp|esp|gre") && rule.get("port") == null,
                    "rules.port");
            Refusal.unless(
                    "out".equals(rule.get("direction"))
                            || (!sources.isEmpty()
                                    && sources.size() <= 100
                                    && sources.stream()
                                            .allMatch(source ->
                                                    String.valueOf(source)
                                                            .matches("[0-9a-f.:]+/[0-9]+"))),
                    "rules.source_ips");
            effective += sources.size();
            rules.add(
                    Documents.of(
                            "direction",
                            rule.get("direction"),
                            "protocol",
                            protocol,
                            "port",
                            rule.get("port"),
                            "source_ips",
                            sources,
                            "destination_ips",
                            Documents.list(rule, "destination_ips")));
        }
        Refusal.unless(rules.size() <= 50 && effective <= 500, "rules");
        return rules;
    }

    void delete(String kind, String id) {
        Map<String, @Nullable Object> there = require(kind, id);
        if (!Documents.list(there, "applied_to").isEmpty()) {
            throw new Refusal(422, "resource_in_use", "the firewall is still applied");
        }
        of(kind).values().remove(there);
    }

    /// What may reach a server's public address.
    List<CloudGuest.Opening> openings(Map<?, ?> labels) {
        List<Map<String, @Nullable Object>> walls =
                all("firewalls").stream()
                        .filter(wall ->
                                Documents.list(wall, "applied_to").stream()
                                        .anyMatch(target ->
                                                Documents.selects(
                                                        Documents.text(
                                                                Documents.object(
                                                                        Documents.object(target)
                                                                                .get(
                                                                                        "label_selector")),
                                                                "selector"),
                                                        labels)))
                        .toList();
        return walls.isEmpty()
                ? List.of(UNFILTERED)
                : walls.stream()
                        .flatMap(wall -> Documents.list(wall, "rules").stream())
                        .map(Documents::object)
                        .filter(rule -> "in".equals(rule.get("direction")))
                        .map(SharedCalls::opening)
                        .toList();
    }

    private static CloudGuest.Opening opening(Map<?, ?> rule) {
        List<String> peers =
                Documents.list(rule, "source_ips").stream().map(String::valueOf).toList();

        if (rule.get("port") == null) {
            return new CloudGuest.Opening(Documents.text(rule, "protocol"), -1, -1, peers);
        }
        String[] ends = Documents.text(rule, "port").replace("any", "1-65535").split("-", -1);
        return new CloudGuest.Opening(
                Documents.text(rule, "protocol"),
                Integer.parseInt(ends[0]),
                Integer.parseInt(ends[ends.length - 1]),
                peers);
    }
}
