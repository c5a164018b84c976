package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Reads one service of one file into its long form: with absolute paths, and without the keys that a stack ignores.
final class ServiceReader {
    private final Project project;
    private final Map<String, String> places;
    private final Set<String> ignored = new TreeSet<>();

    ServiceReader(Project project) {
        this.project = project;
        this.places = project.findings().places();
    }

    Map<String, Object> read(String name, YamlNode part) {
        var service = new LinkedHashMap<String, Object>();
        if (!part.isNull()) {
            Map<String, Object> read = Layer.copy(ServiceKeys.ALL.read(part));
            Map<String, YamlNode> given = part.entriesBesides("x-", List.of());
            for (String key : BuildKeys.PENDING) {
                read.computeIfPresent(
                        key, (_, _) -> BuildKeys.read(project, key, part.require(given, key)));
            }
            drop("", read, service);
            given.forEach((key, value) -> remember(name, key, value));
        }
        service.remove("extends");
        places.put(name, part.where());
        paths(service, part);
        LocatedService.annotate(service, part, ignored);
        return service;
    }

    /// Copies all keys but the ignored ones.
    private void drop(String path, Map<?, ?> from, Map<String, Object> to) {
        from.forEach((name, value) -> {
            String key = String.valueOf(name);
            if (value == Shape.Ignored.HERE) {
                ignored.add(path + key);
            } else {
                to.put(key, kept(path + key + ".", value));
            }
        });
    }

    private @Nullable Object kept(String path, @Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            var copy = new LinkedHashMap<String, Object>();
            drop(path, map, copy);
            return copy;
        }
        if (value instanceof List<?> list) {
            var copy = new ArrayList<@Nullable Object>();
            list.forEach(each -> copy.add(kept(path, each)));
            return copy;
        }
        return value;
    }

    /// Records references, which are checked once all files are read.
    private void remember(String service, String key, YamlNode value) {
        places.put(service + "/" + key, value.where());
        if (!Set.of("networks", "volumes", "secrets", "configs").contains(key)) {
            return;
        }
        if (value.isMapping()) {
            value.entries(List.of())
                    .forEach((name, each) -> places.put(path(service, key, name), each.where()));
            return;
        }
        for (YamlNode each : value.elements()) {
            String name = each.isMapping() ? source(each) : each.text().replaceFirst(":.*", "");
            places.put(path(service, key, name), each.where());
            if (each instanceof YamlNode.Mapping file
                    && file.get("mode") instanceof YamlNode.Scalar mode
                    && !mode.plain()) {
                project.findings()
                        .unlikeStack()
                        .add(service + "." + key + ".mode"); // as a decimal number
            }
        }
    }

    private static String source(YamlNode part) {
        return Optional.ofNullable(part.entries(List.of()).get("source"))
                .map(YamlNode::text)
                .orElse("");
    }

    static String path(String service, String key, String name) {
        return service + "/" + key + "/" + name;
    }

    private void paths(Map<String, Object> service, YamlNode part) {
        if (service.get("volumes") instanceof List<?> mounts) {
            service.put(
                    "volumes",
                    mounts.stream()
                            .map(Layer::copy)
                            .map(mount ->
                                    "bind".equals(mount.get("type")) ? bind(mount, part) : mount)
                            .toList());
        }
        if (service.get("env_file") instanceof List<?> files) {
            YamlNode place = part.require(part.entries(List.of()), "env_file");
            service.put(
                    "env_file",
                    files.stream()
                            .map(each -> {
                                Map<String, Object> file =
                                        absolute(Layer.copy(each), "path", place);
                                file.put(ServiceMeaning.PLACE, place.place());
                                project.findings()
                                        .variableUse()
                                        .files()
                                        .add(Path.of(String.valueOf(file.get("path"))));
                                return file;
                            })
                            .toList());
        }
    }

    private Map<String, Object> bind(Map<String, Object> mount, YamlNode part) {
        String written = String.valueOf(mount.get("source"));
        Map<String, Object> resolved = absolute(mount, "source", part);
        if (written.startsWith("~")) {
            places.put(BindConverter.homeKey(project.resolve(written).toString()), part.where());
        } else if (!written.startsWith("/")) {
            places.put(BindConverter.placeKey(project.resolve(written)), part.where());
        }
        return resolved;
    }

    private Map<String, Object> absolute(Map<String, Object> map, String key, YamlNode part) {
        try {
            String path = String.valueOf(map.get(key));
            Path resolved = project.resolve(path);
            map.put(key, path.startsWith("/") ? path : resolved.toString());
            return map;
        } catch (BeltException.InvalidInput e) {
            throw part.bad(e.code(), String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException _) {
            throw part.bad(YamlProblem.BAD_VALUE, "the " + key + " is not a valid path");
        }
    }

    /// What a service needs to run at all.
    static BeltException withoutImage(String place, String name, Set<String> unset) {
        return new BeltException.InvalidInput(
                        YamlProblem.MISSING_KEY, place + ": service " + name + " has no image")
                .withDetail(
                        unset.isEmpty()
                                ? "set image: NAME or build: DIRECTORY"
                                : "not set: " + String.join(", ", unset));
    }
}
