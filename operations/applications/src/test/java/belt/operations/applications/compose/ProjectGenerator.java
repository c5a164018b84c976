package belt.operations.applications.compose;

import belt.operations.applications.compose.YamlStyles.Plain;
import belt.operations.applications.compose.YamlStyles.Tagged;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Draws a folder with compose files and all that they refer to. Half of the seeds keep to what `docker stack deploy` takes.
final class ProjectGenerator {
    /// The operator's variables.
    static final Map<String, String> ENV =
            Map.of("SET", "set value", "EMPTY", "", "lower", "low", "HOME", "/home/ada");

    private final Dice dice;
    private final ComposeValues values;
    private final Map<String, List<String>> defined = new TreeMap<>();
    private final ServiceGenerator services;

    /// Path → text.
    final Map<String, String> files = new TreeMap<>();

    /// Those that a `!reset` names.
    final Set<String> resetVariables = new HashSet<>();

    /// Those that are given to the tools, in this order.
    final List<String> given = new ArrayList<>();

    ProjectGenerator(long seed) {
        dice = new Dice(seed);
        values = new ComposeValues(dice, seed % 2 == 0);
        Sections.NAMES.forEach(section -> defined.put(section, names()));
        services = new ServiceGenerator(values, defined);
        for (String folder : List.of("", "lib/")) {
            files.put(folder + "content.txt", "in " + folder);
            files.put(folder + "one.env", values.variables());
            files.put(folder + "two.env", values.variables());
            if (!values.classic() && dice.chance(60)) {
                files.put(folder + ".env", values.variables());
            }
        }
        List<String> names = names();
        write("compose.yaml", first(names));
        for (int i = 1; i < 3 && dice.chance(45); i++) {
            write("over" + i + ".yaml", later(names));
        }
    }

    private List<String> names() {
        return dice.list(3, () -> dice.word(ComposeValues.NAMES));
    }

    private void write(String name, Map<String, Object> content) {
        String text = new YamlStyles(dice).document(content);
        if (!given.isEmpty() && !values.classic() && dice.chance(10)) {
            files.merge(
                    given.getLast(),
                    "\n---\n" + text.replaceFirst("(?s)^(%YAML.*?|# ours\\s*)?---", ""),
                    String::concat);
        } else {
            files.put(name, text);
            given.add(name);
        }
    }

    private Map<String, Object> first(List<String> names) {
        var all = new LinkedHashMap<String, Object>();
        for (String name : names) {
            Map<String, Object> service = runnable();
            if (!values.classic() && dice.chance(25)) {
                service.put(
                        "extends",
                        all.isEmpty() || dice.chance(40)
                                ? library()
                                : dice.chance(50)
                                        ? names.getFirst()
                                        : Map.of("service", names.getFirst()));
                tag(service);
            }
            all.put(name, service);
        }
        var content = new LinkedHashMap<String, Object>(Map.of("services", all));
        defined.forEach((section, entries) -> content.put(section, section(section, entries)));
        if (!values.classic() && dice.chance(20)) {
            String name = dice.chance(20) ? names.getFirst() : "included";
            files.put(
                    "lib/part.yaml",
                    new YamlStyles(dice).document(Map.of("services", Map.of(name, runnable()))));
            content.put(
                    "include",
                    List.of(
                            dice.chance(50)
                                    ? "lib/part.yaml"
                                    : with(
                                            "path",
                                            "lib/part.yaml",
                                            dice.some(
                                                    40,
                                                    Map.of(
                                                            "env_file",
                                                            () -> "one.env",
                                                            "project_directory",
                                                            () -> ".")))));
        }
        return content;
    }

    private static Map<String, Object> with(String key, Object value, Map<String, Object> others) {
        others.put(key, value);
        return others;
    }

    private Map<String, Object> runnable() {
        return with(
                "image",
                values.word("hello hello:1.2 registry.example:5000/a/b_c:v-1"),
                services.draw());
    }

    private Object library() {
        files.computeIfAbsent(
                "lib/base.yaml",
                _ ->
                        new YamlStyles(dice)
                                .document(
                                        Map.of(
                                                "services",
                                                ServiceGenerator.pair(
                                                        "root",
                                                        runnable(),
                                                        "base",
                                                        with(
                                                                "extends",
                                                                "root",
                                                                services.draw())))));
        return ServiceGenerator.pair("file", "lib/base.yaml", "service", dice.word("root base"));
    }

    private Map<String, Object> later(List<String> names) {
        var all = new LinkedHashMap<String, Object>();
        dice.list(2, () -> dice.of(names)).forEach(name -> all.put(name, tag(services.draw())));
        var content = new LinkedHashMap<String, Object>(Map.of("services", all));
        defined.forEach((section, entries) -> {
            if (dice.chance(15)) {
                content.put(section, section(section, List.of(dice.of(entries))));
            }
        });
        return content;
    }

    private String resetVariable() {
        String name = values.variable();
        resetVariables.add(name);
        return name;
    }

    private Map<String, Object> tag(Map<String, Object> service) {
        if (!values.classic()) {
            service.replaceAll((key, value) ->
                    !key.equals("extends")
                                    && dice.chance(10)
                                    && (value instanceof List<?> || value instanceof Map<?, ?>)
                            ? new Tagged("!override", value)
                            : value);
            if (dice.chance(30)) {
                String key =
                        dice.word(
                                "ports volumes environment command labels deploy env_file healthcheck networks");
                Object reset =
                        new Tagged(
                                "!reset",
                                dice.of(List.of(ComposeValues.NULL, List.of(), Map.of())));
                service.put(
                        key,
                        key.equals("environment") && dice.chance(60)
                                ? Map.of(resetVariable(), reset)
                                : reset);
            }
        }
        return service;
    }

    private Map<String, Object> section(String section, List<String> names) {
        var entries = new LinkedHashMap<String, Object>();
        names.forEach(name -> entries.put(name, entry(section, name)));
        return entries;
    }

    private Object entry(String section, String name) {
        if (dice.chance(12)) {
            return dice.of(
                    List.of(
                            Map.of("external", new Plain("true")),
                            Map.of("external", Map.of("name", "outer-" + name)),
                            ServiceGenerator.pair(
                                    "external", new Plain("true"), "name", "outer-" + name)));
        }
        Map<String, Object> entry =
                dice.some(20, Map.of("name", () -> "own-" + name, "labels", values::pairs));
        switch (section) {
            case "networks" ->
                    entry.putAll(
                            dice.some(
                                    20,
                                    Map.of(
                                            "driver",
                                            () -> "overlay",
                                            "driver_opts",
                                            values::options,
                                            "internal",
                                            values::flag,
                                            "attachable",
                                            values::flag,
                                            "ipam",
                                            () ->
                                                    Map.of(
                                                            "config",
                                                            dice.list(
                                                                    2,
                                                                    () ->
                                                                            Map.of(
                                                                                    "subnet",
                                                                                    dice.word(
                                                                                            "10.9.0.0/24 10.8.0.0/16")))))));
            case "volumes" ->
                    entry.putAll(
                            dice.some(
                                    20,
                                    Map.of(
                                            "driver",
                                            () -> "local",
                                            "driver_opts",
                                            values::options)));
            default -> {
                String source =
                        values.classic() || dice.chance(70)
                                ? "file"
                                : section.equals("configs") ? "content" : "environment";
                entry.put(
                        source,
                        source.equals("file")
                                ? dice.word("content.txt ./lib/content.txt")
                                : source.equals("content") ? "c" + values.text() : "SET");
            }
        }
        return entry.isEmpty() && dice.chance(60) ? ComposeValues.NULL : entry;
    }
}
