package belt.operations.up.clusterfile;

import belt.core.BeltException;
import belt.core.NodePattern;
import belt.core.ShellWords;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.Availability;
import belt.operations.workspace.cluster.PoolRequest;
import belt.operations.workspace.cluster.Providers;
import belt.provision.system.SystemRelease;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads a cluster's file. Every error names the line and the column, unknown keys the nearest known one.
public final class ClusterFileReader {
    static final String NAME = "[a-zA-Z0-9][a-zA-Z0-9_-]*";

    private ClusterFileReader() {}

    /// With the usual limit of names.
    public static ClusterFile parse(String label, String text) {
        return parse(label, text, NodePattern.LIMIT, Map.of());
    }

    /// @param label the file's path
    public static ClusterFile parse(
            String label, String text, int maxNames, Map<String, String> environment) {
        return read(
                new ClusterTemplate(label, text, name -> Optional.ofNullable(environment.get(name)))
                        .instance(),
                maxNames,
                environment);
    }

    /// @param maxNames how many names a pattern may make
    /// @param environment may set the default size of a provider
    /// @throws BeltException.InvalidInput if the file says something that cannot be
    public static ClusterFile read(
            FileInstance instance, int maxNames, Map<String, String> environment) {
        if (!instance.template().isTemplate()) {
            Optional<ClusterFile> plain = findPlain(instance, maxNames, environment);
            if (plain.isPresent()) {
                return plain.get();
            }
        }
        return convert(instance.label(), instance.render(), maxNames, environment);
    }

    /// A file that is valid without interpolation may have been written for belt 0.4.0, and must not change its meaning.
    private static Optional<ClusterFile> findPlain(
            FileInstance instance, int maxNames, Map<String, String> environment) {
        YamlNode root = instance.template().written();
        var dollars = new LiteralDollars(root);
        if (dollars.areVariables()) {
            return Optional.empty();
        }
        var source =
                new ClusterFile.Source(
                        instance.plainSettings(),
                        instance::findExported,
                        new RenderedFile(root, Set.of()),
                        false);
        ClusterFile file;
        try {
            file = convert(instance.label(), source, maxNames, environment);
        } catch (BeltException.InvalidInput _) {
            return Optional.empty(); // reading it as a template reports any mistake
        }
        if (dollars.arePresent()) {
            throw dollars.refusal();
        }
        return Optional.of(file);
    }

    private static ClusterFile convert(
            String label,
            ClusterFile.Source source,
            int maxNames,
            Map<String, String> environment) {
        YamlNode root = source.rendered().root();
        if (root instanceof YamlNode.Mapping keys
                && keys.get("services") != null
                && keys.get("cluster") == null
                && keys.get("machines") == null) {
            throw root.bad(YamlProblem.MISSING_KEY, "the key cluster is missing")
                    .withDetail(
                            "this looks like a Compose file: reference it with project: or stack: in a belt.yaml, or deploy it to the active cluster")
                    .withRemedy("belt stack deploy -c " + ShellWords.quote(label) + " NAME");
        }
        Map<String, YamlNode> top = ClusterFileKeys.ROOT.entries(root);
        String name = root.require(top, "cluster").read(ClusterFileReader::name);
        String provider =
                top.containsKey("provider")
                        ? Providers.recorded(part(top, "provider").text())
                        : ClusterFileKeys.DEFAULT_PROVIDER;
        var machines = new ArrayList<ClusterFile.Machines>();
        var groups = new ArrayList<Group>();
        for (YamlNode part : root.require(top, "machines").elements()) {
            machines.add(machines(part, provider, top.get(EngineKeys.KEY), maxNames, environment));
            GroupKeys.group(part, ClusterFileKeys.MACHINE.entries(part), machines.getLast())
                    .ifPresent(groups::add);
        }
        refuseTwice(machines, root);
        var services = new ArrayList<ClusterFile.Service>();
        if (top.containsKey("services")) {
            part(top, "services")
                    .entries(List.of())
                    .forEach((key, part) ->
                            services.add(
                                    ServiceEntry.read(
                                            key,
                                            part,
                                            Path.of(label).toAbsolutePath().resolveSibling(""))));
        }
        requireOneApplication(top);
        var file =
                new ClusterFile(
                        name,
                        machines,
                        services,
                        stack(label, top),
                        project(label, top),
                        ProxyKeys.read(top.get(ProxyKeys.KEY)),
                        Optional.ofNullable(top.get(KernelKeys.KEY)).map(KernelKeys::read),
                        pool(top),
                        GroupKeys.rules(root, top.get(GroupKeys.KEY), groups),
                        AlertEntry.read(top.get(AlertEntry.KEY)),
                        Optional.ofNullable(top.get(DnsEntry.KEY)).map(DnsEntry::read),
                        source);
        if (file.managers() == 0) {
            throw root.require(top, "machines")
                    .bad(YamlProblem.BAD_VALUE, "no machine has the role manager")
                    .withDetail(
                            "set role: manager on a group of machines; 1, 3 or 5 managers are recommended");
        }
        if (file.rules().service()
                && machines.stream().noneMatch(group -> group.manager() && group.schedulable())) {
            throw part(top, GroupKeys.KEY)
                    .bad(
                            YamlProblem.BAD_VALUE,
                            "the controller runs on a manager, but every manager is drained or paused")
                    .withDetail(
                            "keep a manager active, or omit the key controller and run belt cluster autoscale");
        }
        return file;
    }

    private static PoolRequest pool(Map<String, YamlNode> top) {
        OptionalInt mask =
                top.containsKey(PoolRequest.MASK_KEY)
                        ? OptionalInt.of(part(top, PoolRequest.MASK_KEY).read(PoolRequest::mask))
                        : OptionalInt.empty();
        if (!top.containsKey(PoolRequest.KEY)) {
            return new PoolRequest(List.of(), mask);
        }
        YamlNode ranges = part(top, PoolRequest.KEY);
        try {
            return new PoolRequest(
                    ranges.elements().stream().map(each -> each.read(PoolRequest::range)).toList(),
                    mask);
        } catch (IllegalArgumentException e) {
            throw ranges.bad(YamlProblem.BAD_VALUE, String.valueOf(e.getMessage()));
        }
    }

    private static void requireOneApplication(Map<String, YamlNode> top) {
        List<String> given =
                Stream.of(
                                top.containsKey("project")
                                        ? "project"
                                        : ClusterFileKeys.COMPOSE_FILES,
                                "stack",
                                "compose")
                        .filter(top::containsKey)
                        .toList();
        if (given.size() > 1) {
            throw part(top, given.getFirst())
                    .bad(
                            YamlProblem.BAD_VALUE,
                            String.join(" and ", given) + " cannot be used together");
        }
    }

    /// Paths are relative to the file. `compose` is the former name of the key.
    private static List<String> stack(String label, Map<String, YamlNode> top) {
        return Optional.ofNullable(top.getOrDefault("stack", top.get("compose"))).stream()
                .flatMap(files -> files.elements().stream())
                .map(each -> each.read(text -> sibling(label, text)))
                .toList();
    }

    private static Optional<String> project(String label, Map<String, YamlNode> top) {
        return Optional.ofNullable(top.get("project"))
                .map(each -> each.read(text -> sibling(label, text)))
                .or(() ->
                        Optional.ofNullable(top.get(ClusterFileKeys.COMPOSE_FILES))
                                .map(_ -> sibling(label, ".")));
    }

    private static String sibling(String label, String path) {
        if (path.isBlank()) {
            throw new IllegalArgumentException("expected the path of a Compose file");
        }
        return Path.of(label).resolveSibling(path).normalize().toString();
    }

    private static YamlNode part(Map<String, YamlNode> entries, String key) {
        YamlNode part = entries.get(key);
        if (part == null) {
            throw new IllegalStateException(key + " was looked for before");
        }
        return part;
    }

    static String name(String text) {
        if (!text.matches(NAME)) {
            throw new IllegalArgumentException(
                    "expected letters, digits, - and _, starting with a letter or digit");
        }
        return text;
    }

    private static ClusterFile.Machines machines(
            YamlNode part,
            String defaultProvider,
            @Nullable YamlNode sharedEngine,
            int maxNames,
            Map<String, String> environment) {
        Map<String, YamlNode> keys = ClusterFileKeys.MACHINE.entries(part);
        List<String> names =
                part.require(keys, "name")
                        .read(text -> NodePattern.expandAll(List.of(text), maxNames));
        String provider =
                keys.containsKey("provider")
                        ? Providers.recorded(part(keys, "provider").text())
                        : defaultProvider;
        Map<String, String> options =
                keys.containsKey("options") ? part(keys, "options").texts() : Map.of();
        YamlNode engine = keys.get(EngineKeys.KEY);
        boolean hasEngine =
                engine == null || engine.isMapping() || engine.read(ClusterFileReader::yesOrNo);
        return new ClusterFile.Machines(
                names,
                keys.containsKey("role") && part(keys, "role").read(ClusterFileReader::isManager),
                keys.containsKey("role"),
                provider,
                keys.containsKey("size")
                        ? part(keys, "size").text()
                        : DefaultSize.of(provider, options, environment),
                keys.containsKey("size"),
                keys.containsKey("region") ? part(keys, "region").text() : "",
                keys.containsKey("image") ? part(keys, "image").text() : "",
                keys.containsKey("os")
                        ? Optional.of(part(keys, "os").read(SystemRelease::parse))
                        : Optional.empty(),
                hasEngine,
                hasEngine ? EngineKeys.read(sharedEngine, engine).text() : "",
                Optional.ofNullable(keys.get("availability"))
                        .map(value -> value.read(ClusterFileReader::availability)),
                keys.containsKey("labels") ? part(keys, "labels").texts() : Map.of(),
                options,
                part.where());
    }

    private static void refuseTwice(List<ClusterFile.Machines> groups, YamlNode root) {
        var seen = new HashMap<String, String>();
        for (ClusterFile.Machines group : groups) {
            for (String name : group.names()) {
                String before = seen.put(name, group.where());
                if (before != null) {
                    throw root.bad(
                            YamlProblem.BAD_VALUE,
                            "the machine "
                                    + name
                                    + " is defined twice, at "
                                    + before
                                    + " and "
                                    + group.where());
                }
            }
        }
    }

    private static boolean isManager(String text) {
        return ClusterFileKeys.ROLE.parse(text).equals("manager");
    }

    private static Availability availability(String text) {
        return Availability.valueOf(
                ClusterFileKeys.AVAILABILITY.parse(text).toUpperCase(Locale.ROOT));
    }

    static boolean yesOrNo(String text) {
        return switch (text) {
            case "true", "yes" -> true;
            case "false", "no", "none" -> false;
            default -> throw new IllegalArgumentException("expected true or false");
        };
    }
}
