package belt.operations.applications.compose;

import belt.model.FileKind;
import belt.model.state.StackReleases;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// Finds the secrets and configs that Docker Compose would bind from a local file.
public final class ProjectFileSources {
    private ProjectFileSources() {}

    /// Their paths, in the form of {@link StackReleases.Origin#files}.
    public static Map<String, String> paths(Compose compose, String stack) {
        var names = new Namespace(stack, compose);
        Path directory = compose.directory().toAbsolutePath();
        var paths = new HashMap<String, String>();
        for (FileKind kind : FileKind.values()) {
            String section = kind + "s";
            for (String key : compose.keys(section)) {
                if (compose.content().has(section, key, "file")) {
                    Path file = directory.resolve(compose.content().text(section, key, "file"));
                    paths.put(
                            StackReleases.Origin.key(kind, names.name(section, key)),
                            directory.relativize(file).toString());
                }
            }
        }
        return paths;
    }
}
