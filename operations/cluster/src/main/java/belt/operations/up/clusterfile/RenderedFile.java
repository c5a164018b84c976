package belt.operations.up.clusterfile;

import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Scalar;
import belt.operations.workspace.state.SecretWords;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A cluster file after rendering, merging and interpolation.
///
/// @param secrets the values of the variables whose names look like those of secrets
public record RenderedFile(YamlNode root, Set<String> secrets) {
    /// The keys of a service that hold no secrets, apart from the labels under `deploy`.
    private static final Pattern PUBLIC =
            Pattern.compile(
                    "\\.services\\.[^.]+\\.(image|runtime|replicas|mode|ports|constraints|memory|cpus|deploy|networks)(\\..*)?");

    public RenderedFile {
        secrets = Set.copyOf(secrets);
    }

    /// The content of a plain cluster file with the same meaning.
    ///
    /// @param revealing whether values that may be secrets are included
    public Map<String, @Nullable Object> data(boolean revealing) {
        YamlNode shown =
                YamlTrees.map(
                        root,
                        "",
                        (path, scalar) -> {
                            if (SecretReference.is(path, scalar)) {
                                return scalar;
                            }
                            if (!revealing && mayBeSecret(path, scalar)) {
                                return scalar.quoted(SecretWords.HIDDEN);
                            }
                            return scalar.text().contains("$")
                                    ? scalar.quoted(scalar.text().replace("$", "$$"))
                                    : scalar;
                        });
        var data = new LinkedHashMap<String, @Nullable Object>();
        ClusterFileKeys.ROOT
                .entries(shown)
                .forEach((key, node) -> data.put(key, YamlTrees.data(node, RenderedFile::value)));
        if (new LiteralDollars(shown).arePresent()) {
            data.put(ClusterFileKeys.VARIABLES, Map.of());
        }
        return data;
    }

    private boolean mayBeSecret(String path, Scalar scalar) {
        String text = scalar.text();
        return (path.startsWith(".alerts.") && !path.endsWith(".format"))
                || SecretWords.isSecret(path.substring(path.lastIndexOf('.') + 1))
                || !SecretWords.redacted(text).equals(text)
                || (scalar.isComputed()
                        && (secrets.stream().anyMatch(text::contains)
                                || (path + ".").contains(".labels.")
                                || (path.startsWith(".services.")
                                        && !PUBLIC.matcher(path).matches())));
    }

    private static @Nullable Object value(Scalar scalar) {
        if (scalar.isNull()) {
            return null;
        }
        return scalar.plain() ? YamlTrees.typed(scalar.text()) : scalar.text();
    }
}
