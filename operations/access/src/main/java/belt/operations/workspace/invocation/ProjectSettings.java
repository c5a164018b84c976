package belt.operations.workspace.invocation;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a cluster file says about its Compose project. Every command that reads the project follows it.
///
/// @param name empty if the Compose files or their directory name the project
/// @param directory empty if the cluster file has no key `project`
/// @param files the Compose files; empty for the default ones
public record ProjectSettings(
        String name, Optional<Path> directory, List<Path> files, DeclaredVariables variables) {
    public ProjectSettings {
        files = List.copyOf(files);
    }

    /// The same variables for another project.
    public ProjectSettings withoutProject() {
        return new ProjectSettings("", Optional.empty(), List.of(), variables);
    }

    /// Expresses the settings in Compose's own variables, which replace those of the shell.
    Map<String, String> applyTo(Map<String, String> shell) {
        var all = new HashMap<>(shell);
        if (!name.isEmpty()) {
            all.put("COMPOSE_PROJECT_NAME", name);
        }
        if (variables.replacesDotEnv()) {
            all.put("COMPOSE_DISABLE_ENV_FILE", "true");
            all.put("COMPOSE_ENV_FILES", "");
        }
        return Map.copyOf(all);
    }
}
