package belt.operations.up.clusterfile;

import belt.core.BeltException;
import belt.core.ShellWords;
import belt.core.yaml.YamlExpansion;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Mapping;
import belt.core.yaml.YamlProblem;
import belt.templates.YamlTemplate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A cluster file as the operator wrote it. Only {@link #render} loads Pebble.
public final class ClusterTemplate {
    /// The names of a directory's default cluster file.
    public static final List<String> NAMES =
            List.of("belt.yaml", "belt.yml", "belt.yaml.peb", "belt.yml.peb");

    /// The keys that Pebble must not generate.
    private static final List<String> HEADER =
            Stream.concat(ClusterFileKeys.SETTINGS.stream(), ClusterFileKeys.TARGET.stream())
                    .toList();

    /// Outside quotes and comments, and none of Docker's own templates, such as `{{.Task.Slot}}`.
    private static final Pattern PEBBLE_TAG =
            Pattern.compile("(?m)^[^#'\"\\n]*?(\\{[%#]|\\{\\{-? *[A-Za-z_])");

    private final String label;
    private final String text;
    private final Function<String, Optional<String>> shell;
    private final Consumer<String> warnings;

    /// Of a Pebble template only the keys that are read before rendering.
    private final YamlNode written;

    private final YamlNode merged;
    private final Map<String, YamlNode> environments;

    /// Without warnings.
    public ClusterTemplate(String label, String text, Function<String, Optional<String>> shell) {
        this(label, text, shell, _ -> {});
    }

    /// @param label the file's path
    /// @param shell looks up the operator's variables
    /// @param warnings may get the same text several times
    public ClusterTemplate(
            String label,
            String text,
            Function<String, Optional<String>> shell,
            Consumer<String> warnings) {
        this.warnings = warnings;
        this.label = label;
        this.text = text;
        this.shell = shell;
        this.written =
                isPebble() ? TemplateHeader.read(label, text, HEADER) : readPlain(label, text);
        this.merged = merge(written);
        this.environments =
                find(ClusterFileKeys.ENVIRONMENTS)
                        .map(ClusterTemplate::readEnvironments)
                        .orElse(Map.of());
    }

    private static YamlNode readPlain(String label, String text) {
        try {
            return YamlNode.read(label, text);
        } catch (BeltException.InvalidInput e) {
            if (PEBBLE_TAG.matcher(text).find()) {
                e.withDetail(
                                e.detail().map(detail -> detail + "\n").orElse("")
                                        + "Pebble's tags work only in a file whose name ends in .peb")
                        .withRemedy(ShellWords.join(List.of("mv", label, label + ".peb")));
            }
            throw e;
        }
    }

    private static Map<String, YamlNode> readEnvironments(YamlNode node) {
        Map<String, YamlNode> entries = node.entries(List.of());
        if (entries.isEmpty()) {
            throw node.bad(YamlProblem.BAD_VALUE, "environments is empty");
        }
        entries.forEach((name, entry) -> {
            if (!name.matches(ClusterFileReader.NAME)) {
                throw entry.bad(
                        YamlProblem.BAD_VALUE,
                        "invalid environment name '" + name + "': use letters, digits, - and _");
            }
            if (!entry.isNull()) {
                ClusterFileKeys.ENVIRONMENT.entries(entry);
            }
        });
        return entries;
    }

    void warn(String message) {
        warnings.accept(message);
    }

    private static YamlNode merge(YamlNode root) {
        return new YamlExpansion(scalar -> scalar).document(root);
    }

    public String label() {
        return label;
    }

    /// The names of its environments, in the file's order.
    public List<String> environments() {
        return List.copyOf(environments.keySet());
    }

    Optional<YamlNode> findEnvironment(String name) {
        return Optional.ofNullable(environments.get(name));
    }

    /// The file without any environment.
    public FileInstance instance() {
        return instance("");
    }

    public FileInstance instance(String environment) {
        return new FileInstance(this, environment, shell);
    }

    /// One for each environment.
    public List<FileInstance> instances() {
        return environments.keySet().stream().map(this::instance).toList();
    }

    /// Whether it has a key that `belt compose` must follow.
    public boolean hasSettings() {
        return ClusterFileKeys.SETTINGS.stream().anyMatch(key -> find(key).isPresent());
    }

    /// Whether it uses something that belt 0.4.0 rejected, apart from variables and merge keys.
    boolean isTemplate() {
        return isPebble()
                || hasSettings()
                || (written instanceof Mapping top
                        && top.pairs().stream().anyMatch(pair -> pair.name().startsWith("x-")));
    }

    private boolean isPebble() {
        return label.endsWith(".peb");
    }

    YamlNode written() {
        return written;
    }

    /// A top-level key, before rendering and interpolation.
    Optional<YamlNode> find(String key) {
        return find(merged, key);
    }

    static Optional<YamlNode> find(YamlNode node, String key) {
        return node instanceof Mapping mapping
                ? Optional.ofNullable(mapping.get(key)).map(value -> value.below(key))
                : Optional.empty();
    }

    /// The whole document, with its merge keys followed.
    YamlNode render(FileVariables variables) {
        if (!isPebble()) {
            return merged;
        }
        YamlNode root = merge(YamlTemplate.render(label, text, variables::findTyped));
        for (String key : HEADER) {
            Optional<YamlNode> rendered = find(root, key);
            if (!YamlTrees.areEqual(rendered.orElse(null), find(key).orElse(null))) {
                throw TemplateHeader.notPlain(rendered.orElse(root).place(), key);
            }
        }
        return root;
    }
}
