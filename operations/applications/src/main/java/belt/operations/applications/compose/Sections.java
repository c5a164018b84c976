package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// What may stand in the sections beside the services: networks, volumes, secrets and configs. Of `external` the long form has
/// `external: true` and the `name` by which the cluster knows it.
final class Sections {
    private static final Shape EXTERNAL =
            part ->
                    part.isMapping()
                            ? Shape.keys(Map.of("name", Shape.TEXT)).read(part)
                            : Shape.FLAG.read(part);

    private static final Shape POOL =
            Shape.keys(
                    Map.of(
                            "subnet",
                            part -> part.read(Sections::subnet),
                            "gateway",
                            Shape.TEXT,
                            "ip_range",
                            Shape.TEXT,
                            "aux_addresses",
                            Shape.LABELS));

    private static final Shape NETWORK =
            Shape.keys(
                    Map.of(
                            "name",
                            Shape.TEXT,
                            "driver",
                            Shape.TEXT,
                            "driver_opts",
                            Shape.LABELS,
                            "ipam",
                            Shape.keys(
                                    Map.of(
                                            "driver",
                                            Shape.TEXT,
                                            "config",
                                            Shape.list(POOL),
                                            "options",
                                            Shape.LABELS)),
                            "external",
                            EXTERNAL,
                            "internal",
                            Shape.FLAG,
                            "attachable",
                            Shape.FLAG,
                            "enable_ipv6",
                            Shape.FLAG,
                            "enable_ipv4",
                            Shape.IGNORED,
                            "labels",
                            Shape.LABELS));

    private static final Shape VOLUME =
            Shape.keys(
                    Map.of(
                            "name",
                            Shape.TEXT,
                            "driver",
                            Shape.TEXT,
                            "driver_opts",
                            Shape.LABELS,
                            "external",
                            EXTERNAL,
                            "labels",
                            Shape.LABELS,
                            ExtensionKeys.KEY,
                            ExtensionReader.shape(ExtensionKeys.VOLUME)));

    private static final Shape FILE =
            Shape.keys(
                    Map.of(
                            "name",
                            Shape.TEXT,
                            "file",
                            Shape.TEXT,
                            "environment",
                            Shape.TEXT,
                            "content",
                            Shape.TEXT,
                            "external",
                            EXTERNAL,
                            "labels",
                            Shape.LABELS,
                            "driver",
                            Shape.TEXT,
                            "driver_opts",
                            Shape.LABELS,
                            "template_driver",
                            Shape.TEXT));

    private static final Map<String, Shape> SHAPES =
            Map.of("networks", NETWORK, "volumes", VOLUME, "secrets", FILE, "configs", FILE);

    /// Where a secret or config may come from.
    private static final List<String> SOURCES =
            List.of("file", "environment", "content", "external", "driver");

    static final List<String> NAMES = List.of("networks", "volumes", "secrets", "configs");

    private Sections() {}

    /// The keys of which an entry needs one.
    private static List<String> needed(String section) {
        return section.equals("secrets") || section.equals("configs") ? SOURCES : List.of();
    }

    private static String subnet(String text) {
        String[] parts = text.split("/", 2);
        try {
            int bits = InetAddress.ofLiteral(parts[0]).getAddress().length * Byte.SIZE;
            int prefix = Integer.parseInt(parts.length < 2 ? "" : parts[1]);
            if (prefix >= 0 && prefix <= bits) {
                return text;
            }
        } catch (IllegalArgumentException _) {
            // reported below
        }
        throw new IllegalArgumentException("expected a subnet, such as 10.9.0.0/24");
    }

    /// Reads an entry of a section.
    ///
    /// @param part null values are an entry without keys
    static Map<String, Object> read(Project project, String section, YamlNode part) {
        Map<String, Object> entry =
                Layer.copy(
                        part.isNull()
                                ? null
                                : Objects.requireNonNull(SHAPES.get(section)).read(part));
        if (entry.remove("enable_ipv4") != null) {
            project.findings().ignored().add("enable_ipv4");
        }
        if (entry.containsKey("file")) {
            entry.put(
                    "file",
                    part.require(part.entries(List.of()), "file")
                            .read(project::resolve)
                            .toString());
        }
        return entry;
    }

    /// Merged files, whose entries must be complete by now.
    static Map<String, Object> checked(Map<String, Object> content, Findings findings) {
        Map<String, Object> checked = Layer.copy(content);
        for (String section : NAMES) {
            checked.computeIfPresent(
                    section,
                    (_, all) -> {
                        Map<String, Object> entries = Layer.copy(all);
                        entries.entrySet()
                                .removeIf(each ->
                                        LayerReader.mayBeTemplate(each.getKey())
                                                && !needed(section).isEmpty()
                                                && SOURCES.stream()
                                                        .noneMatch(
                                                                Layer.copy(each.getValue())
                                                                        ::containsKey));
                        entries.replaceAll((name, entry) ->
                                checked(section, name, Layer.copy(entry), findings));
                        return entries;
                    });
        }
        return checked;
    }

    private static Map<String, Object> checked(
            String section, String name, Map<String, Object> entry, Findings findings) {
        String subject = findings.places().get(Compose.path(section, name)) + ": " + name;
        external(name, subject, entry);
        for (String key : List.copyOf(entry.keySet())) {
            if (entry.containsKey("external")
                    && !Set.of("external", "name", ExtensionKeys.KEY).contains(key)) {
                findings.ignored().add(key + " of the external " + name);
                entry.remove(key);
            }
        }
        List<String> from = needed(section).stream().filter(entry::containsKey).toList();
        if (!needed(section).isEmpty() && from.size() != 1) {
            throw new BeltException.InvalidInput(
                    from.isEmpty() ? YamlProblem.MISSING_KEY : YamlProblem.BAD_VALUE,
                    from.isEmpty()
                            ? subject + " has no content: set file: PATH or external: true"
                            : subject
                                    + " has "
                                    + String.join(" and ", from)
                                    + ": specify only one");
        }
        return entry;
    }

    private static void external(String name, String subject, Map<String, Object> entry) {
        Object external = entry.remove("external");
        if (external == null || external.equals(false)) {
            return;
        }
        if (external instanceof Map<?, ?> map && map.get("name") instanceof String other) {
            if (!other.equals(entry.getOrDefault("name", other))) {
                throw new BeltException.InvalidInput(
                        YamlProblem.BAD_VALUE, subject + " has two names: name and external.name");
            }
            entry.put("name", other);
        }
        entry.put("external", true);
        entry.putIfAbsent("name", name);
    }
}
