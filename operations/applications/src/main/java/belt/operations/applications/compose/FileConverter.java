package belt.operations.applications.compose;

import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.FileFailure;
import belt.core.json.JsonObject;
import belt.core.yaml.YamlProblem;
import belt.model.Dialect.Rule;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.SecretReferences;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts a project's secrets or configs, and reads their content.
record FileConverter(Namespace names, FileKind kind, Environment environment) {
    String section() {
        return kind + "s";
    }

    /// @throws BeltException.InvalidInput if the content cannot be read, is empty or is too large
    FileSpec convert(String key, JsonObject file) {
        String place = names.compose().place(section(), key);
        if (file.has("driver")) {
            throw new BeltException.InvalidInput(
                            ComposeProblem.UNSUPPORTED,
                            place + ": " + kind + " " + key + ": drivers are not supported")
                    .withDetail("use file, environment or external instead");
        }
        byte[] content = content(place, key, file);
        int minBytes = names.compose().dialect().has(Rule.LENIENT_FILES) ? 0 : 1;
        int maxBytes = SharedFile.Kind.of(kind).maxBytes();
        if (content.length < minBytes || content.length > maxBytes) {
            throw new BeltException.InvalidInput(
                    YamlProblem.BAD_VALUE,
                    place
                            + ": "
                            + key
                            + " has "
                            + (content.length == 0 ? "0 bytes" : "too many bytes")
                            + ", but must have "
                            + minBytes
                            + " to "
                            + maxBytes);
        }
        var labels = new LinkedHashMap<>(names.labels(file.textMap("labels")));
        if (content.length == 0) {
            labels.put(FileSpec.EMPTY, "true");
        }
        String text = file.has("file") ? "" : new String(content, StandardCharsets.UTF_8);
        if (!SecretReferences.in(text).isEmpty()) {
            if (file.has("template_driver")) {
                names.compose().variableUse().stored().refuseIn(text, place, "a template");
            }
            labels.put(
                    SecretReferences.LABEL,
                    String.join(",", new TreeSet<>(SecretReferences.in(text))));
        }
        return new FileSpec(
                kind,
                names.name(section(), key),
                labels,
                file.text("template_driver"),
                Bytes.of(content));
    }

    private byte[] content(String place, String key, JsonObject file) {
        if (file.has("content")) {
            return file.text("content").getBytes(StandardCharsets.UTF_8);
        }
        if (file.has("environment")) {
            String variable = file.text("environment");
            String value =
                    names.compose()
                            .variables()
                            .apply(variable)
                            .filter(text -> !SecretReferences.in(text).isEmpty())
                            .or(() -> environment.deploymentVariable(variable))
                            .or(() -> names.compose().variables().apply(variable))
                            .orElse(null);
            if (value == null) {
                throw new BeltException.InvalidInput(
                        ComposeProblem.VARIABLE,
                        place
                                + ": "
                                + key
                                + " is taken from the variable "
                                + variable
                                + ", which is not set");
            }
            return value.getBytes(StandardCharsets.UTF_8);
        }
        Path path = Path.of(file.text("file"));
        try (InputStream in = Files.newInputStream(path)) {
            return in.readNBytes(SharedFile.Kind.of(kind).maxBytes() + 1);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    FileProblem.UNREADABLE,
                    place + ": " + path + " cannot be read: " + FileFailure.reason(e),
                    e);
        }
    }

    /// Compose reads only the files that an active service refers to. belt's own keys can refer to them too.
    boolean isUsed(String key) {
        return Stream.of("services", "volumes")
                .flatMap(section -> names.compose().section(section).values().stream())
                .anyMatch(entry ->
                        mentions(entry.find(ExtensionKeys.KEY), key)
                                || entry.objects("volumes").stream()
                                        .anyMatch(mount ->
                                                mentions(
                                                        mount.find(ExtensionKeys.KEY, "backup"),
                                                        key))
                                || entry.objects(section()).stream()
                                        .anyMatch(file -> file.text("source").equals(key)));
    }

    private static boolean mentions(@Nullable Object value, String key) {
        return switch (value) {
            case Map<?, ?> map -> mentions(map.values(), key);
            case Collection<?> all -> all.stream().anyMatch(each -> mentions(each, key));
            case null, default -> key.equals(value);
        };
    }
}
