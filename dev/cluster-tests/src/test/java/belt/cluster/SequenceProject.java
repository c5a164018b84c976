package belt.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The Compose file that a {@link SequenceGenerator} edits.
final class SequenceProject {
    static final class Service {
        /// Values in YAML's flow style.
        final Map<String, String> keys = new TreeMap<>();

        /// The source of each mount below `/mnt`; empty for an anonymous volume. `conf` is read-only.
        final Map<String, String> mounts = new TreeMap<>();

        /// The settings of each `depends_on` entry.
        final Map<String, String> dependencies = new TreeMap<>();
    }

    final Map<String, Service> services = new TreeMap<>();
    final Map<String, String> keys = new TreeMap<>();
    private final int seed;

    SequenceProject(int seed) {
        this.seed = seed;
    }

    Service service(String name) {
        return services.computeIfAbsent(name, _ -> new Service());
    }

    Set<String> namesOf(Predicate<Service> filter) {
        return services.keySet().stream()
                .filter(name -> filter.test(service(name)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Set<String> readersOf(String path) {
        return namesOf(service ->
                path.startsWith("secrets/")
                        ? service.keys.containsKey("secrets")
                        : service.mounts.containsValue("./" + path.split("/", 2)[0]));
    }

    Set<String> withDependencies(Collection<String> names) {
        var all = new TreeSet<>(names);
        names.forEach(name -> all.addAll(withDependencies(service(name).dependencies.keySet())));
        return all;
    }

    /// The labels identify a container regardless of the tool that created it.
    String toYaml() {
        var text = new StringBuilder();
        keys.forEach((key, value) -> text.append("%s: %s\n".formatted(key, value)));
        text.append("services:\n");
        services.forEach((name, service) -> {
            text.append(
                    "  %1$s:\n    labels: {test.seed: '%2$d', test.service: %1$s}\n"
                            .formatted(name, seed));
            service.keys.forEach((key, value) ->
                    text.append("    %s: %s\n".formatted(key, value.replace("@", name))));
            List<String> mounts =
                    service.mounts.entrySet().stream()
                            .map(mount -> mount(mount.getValue(), mount.getKey()))
                            .toList();
            text.append("    volumes: %s\n".formatted(mounts));
            text.append(
                    service.dependencies.entrySet().stream()
                            .map(entry -> "%s: {%s}".formatted(entry.getKey(), entry.getValue()))
                            .collect(Collectors.joining(", ", "    depends_on: {", "}\n")));
        });
        return text.toString();
    }

    private static String mount(String source, String target) {
        return "'%s/mnt/%s%s'"
                .formatted(
                        source.isEmpty() ? "" : source + ":",
                        target,
                        target.equals("conf") ? ":ro" : "");
    }
}
