package belt.model;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The text `${belt-secret:NAME}`, which stands for a stored secret of the service's project. It counts in the variables, the command and the
/// health check of a container, and in the secrets and configs that have the {@link #LABEL}.
public final class SecretReferences {
    /// The feature of a node that resolves references.
    public static final String FEATURE = "container.stored-secrets";

    /// On a secret or config, the names that its content refers to. In a container's spec, it says that one of its files has references. On a
    /// node's container, it has the version of the values that the container was created with.
    public static final String LABEL = "belt.stored-secrets";

    private static final String START = "${belt-secret:";
    private static final String NAME = "[A-Za-z_][A-Za-z0-9_]{0,99}";
    private static final Pattern REFERENCE =
            Pattern.compile(Pattern.quote(START) + "(" + NAME + ")}");

    /// These configure how a project is read.
    private static final Pattern STORABLE = Pattern.compile("(?!COMPOSE_|HOME$|PWD$)" + NAME);

    private SecretReferences() {}

    public static boolean isStorable(String name) {
        return STORABLE.matcher(name).matches();
    }

    public static String to(String name) {
        return START + name + "}";
    }

    /// Whether a text is one reference and nothing else.
    public static boolean isOne(String text) {
        return REFERENCE.matcher(text).matches();
    }

    /// The names that a text refers to.
    public static List<String> in(String text) {
        return text.contains(START)
                ? REFERENCE.matcher(text).results().map(found -> found.group(1)).toList()
                : List.of();
    }

    /// Sorted, without those of its secrets and configs.
    public static Set<String> in(ContainerSpec spec) {
        Healthcheck check = spec.healthcheck();
        var names = new TreeSet<String>();
        for (List<String> texts :
                List.of(
                        spec.env(),
                        spec.command(),
                        spec.args(),
                        check == null ? List.<String>of() : check.test())) {
            texts.forEach(text -> names.addAll(in(text)));
        }
        return names;
    }

    /// Whether a container gets a stored secret, directly or in a file.
    public static boolean applyTo(ContainerSpec spec) {
        return spec.labels().containsKey(LABEL) || !in(spec).isEmpty();
    }

    /// @param labels of a secret or config
    public static List<String> inFile(Map<String, String> labels) {
        String names = labels.getOrDefault(LABEL, "");
        return names.isEmpty() ? List.of() : List.of(names.split(","));
    }

    /// All that a service uses.
    ///
    /// @param labels gives those of a secret or config
    public static Set<String> usedBy(
            ServiceSpec spec, Function<FileReference, Map<String, String>> labels) {
        var names = new TreeSet<>(in(spec.container()));
        spec.container().files().forEach(file -> names.addAll(inFile(labels.apply(file))));
        return names;
    }

    /// The values are not searched for further references.
    public static String resolve(String text, UnaryOperator<String> values) {
        return text.contains(START)
                ? REFERENCE
                        .matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement(values.apply(found.group(1))))
                : text;
    }

    public static ContainerSpec resolve(ContainerSpec spec, UnaryOperator<String> values) {
        UnaryOperator<List<String>> all =
                texts -> texts.stream().map(text -> resolve(text, values)).toList();
        Healthcheck check = spec.healthcheck();
        return spec.change()
                .env(all.apply(spec.env()))
                .command(all.apply(spec.command()))
                .args(all.apply(spec.args()))
                .healthcheck(check == null ? null : check.withTest(all.apply(check.test())))
                .build();
    }
}
