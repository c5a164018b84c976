package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.yaml.Place;
import belt.model.Dialect.Rule;
import belt.model.preview.Blank;
import belt.operations.workspace.file.FileProblem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds out what a service's keys mean here: variables from files and from the operator's environment, commands that are written
/// as one text, and keys that are another spelling of others.
record ServiceMeaning(Project project) {
    /// The key of an `env_file` for where it is named.
    static final String PLACE = "place";

    private static final String DEPLOY = "deploy";

    /// @param service is changed
    Map<String, Object> of(Map<String, Object> service) {
        environment(service);
        for (String key : List.of("command", "entrypoint")) {
            if (service.get(key) instanceof CommandWords line) {
                service.put(key, line.as(project.dialect()));
            }
        }
        olderLimits(service);
        return service;
    }

    /// What is left to do once all files are merged.
    Map<String, Object> finished(Map<String, Object> service) {
        service.computeIfPresent("environment", (_, all) -> new TreeMap<>(Layer.copy(all)));
        if (service.containsKey("oom_score_adj")) {
            project.findings().unlikeStack().add("oom_score_adj");
        }
        MemoryMounts.move(service, project.findings());

        return service;
    }

    /// Variables without a value get the operator's own, if there is one.
    Map<String, Object> withOwnValues(Map<String, Object> service) {
        service.computeIfPresent("environment", (_, all) -> ownValues(all));
        return service;
    }

    private Map<String, @Nullable Object> ownValues(@Nullable Object environment) {
        var given = new HashMap<String, @Nullable Object>();
        Layer.copy(environment)
                .forEach((name, value) -> {
                    given.put(name, own(name, value));
                    if (value == null) {
                        noteIfEmpty(name, given.get(name));
                    }
                });
        return given;
    }

    /// The files' variables first, then those of the service.
    private void environment(Map<String, Object> service) {
        Map<String, @Nullable Object> given = ownValues(service.get("environment"));
        var all = new TreeMap<String, @Nullable Object>();
        if (service.remove("env_file") instanceof List<?> files) {
            Variables known =
                    project.variables()
                            .orElse(name -> Optional.ofNullable((String) given.get(name)));
            files.forEach(file -> all.putAll(read(Layer.copy(file), known, all)));
            all.replaceAll((name, value) ->
                    known.stored().find(name, Optional.ofNullable((String) value)).orElse(null));
            all.keySet().removeAll(given.keySet());
            all.forEach(this::noteIfEmpty);
        }
        all.putAll(given);
        if (!all.isEmpty()) {
            service.put("environment", all);
        }
    }

    /// A file that only `docker compose` can read is read as it does.
    private Map<String, String> read(
            Map<String, Object> file, Variables known, Map<String, @Nullable Object> earlier) {
        Path path = Path.of(String.valueOf(file.get("path")));
        if (!Files.exists(path)) {
            if (Boolean.FALSE.equals(file.get("required"))) {
                return Map.of();
            }
            throw ((Place) Objects.requireNonNull(file.get(PLACE)))
                    .wrong(FileProblem.UNREADABLE, "the env_file " + path + " does not exist");
        }
        boolean raw = file.containsKey("format");
        if (project.dialect().has(Rule.DOTENV_SYNTAX) && !raw) {
            return asCompose(path, known, earlier);
        }
        try {
            return asDocker(
                    path,
                    project.dialect().has(Rule.DOTENV_SYNTAX)
                            ? known.orElse(name -> Optional.ofNullable((String) earlier.get(name)))
                            : project.variables());
        } catch (BeltException.InvalidInput e) {
            try {
                if (!raw) {
                    return asCompose(path, known, earlier);
                }
            } catch (BeltException.InvalidInput other) {
                e.addSuppressed(other);
            }
            throw e;
        }
    }

    private Map<String, String> asCompose(
            Path path, Variables known, Map<String, @Nullable Object> earlier) {
        DotEnv file = DotEnv.parse(path, known, earlier);
        project.findings().variableUse().blanks().addAll(file.blanks());
        return file.values();
    }

    /// An empty value that the Compose file does not spell out may be a mistake.
    private void noteIfEmpty(String name, @Nullable Object value) {
        if ("".equals(value)) {
            project.findings().variableUse().blanks().add(new Blank(name, Blank.GAP));
        }
    }

    private Map<String, String> asDocker(Path path, Variables known) {
        var read = new HashMap<String, String>();
        for (String line : EnvFile.read(path)) {
            int equals = line.indexOf('=');
            String name = equals < 0 ? line : line.substring(0, equals);
            Object value =
                    equals < 0
                            ? known.find(name).orElse(null)
                            : own(name, line.substring(equals + 1));
            if (value != null) {
                read.put(name, value.toString());
            }
        }
        return read;
    }

    /// For `docker stack deploy` an empty value is none.
    private @Nullable Object own(String name, @Nullable Object value) {
        return value == null
                        || value.equals("") && project.dialect().has(Rule.EMPTY_VARIABLE_INHERITS)
                ? project.variables().find(name).orElse((String) value)
                : value;
    }

    /// `mem_limit` and similar keys set the same as `deploy`; where both are given, `deploy` wins.
    private static void olderLimits(Map<String, Object> service) {
        move(service, "scale", DEPLOY, "replicas");
        move(service, "cpus", DEPLOY, "resources", "limits", "cpus");
        move(service, "mem_limit", DEPLOY, "resources", "limits", "memory");
        move(service, "pids_limit", DEPLOY, "resources", "limits", "pids");
        move(service, "mem_reservation", DEPLOY, "resources", "reservations", "memory");
    }

    private static void move(Map<String, Object> service, String key, String... path) {
        Object value = service.remove(key);
        if (value == null) {
            return;
        }
        Map<String, Object> at = service;
        for (int i = 0; i < path.length - 1; i++) {
            Map<String, Object> inner = Layer.copy(at.get(path[i]));
            at.put(path[i], inner);
            at = inner;
        }
        at.putIfAbsent(path[path.length - 1], value);
    }
}
