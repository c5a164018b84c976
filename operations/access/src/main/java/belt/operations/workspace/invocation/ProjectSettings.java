package belt.operations.workspace.invocation;

import belt.core.BeltException;
import belt.operations.workspace.file.FileProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What a cluster file says about its Compose project. Every command that reads the project follows it.
///
/// @param environment empty if the file has no environments
/// @param neighbors the project names of the other environments on the same cluster, by environment
/// @param name empty if the Compose files or their directory name the project
/// @param directory empty if the cluster file has no key `project`
/// @param files the Compose files; empty for the default ones
public record ProjectSettings(
        String environment,
        Map<String, String> neighbors,
        String name,
        Optional<Path> directory,
        List<Path> files,
        DeclaredVariables variables) {
    /// An environment's values win over those of the shell, so these are looked up in its variables.
    private static final Set<String> SELECTING =
            Set.of(
                    "COMPOSE_FILE",
                    "COMPOSE_PATH_SEPARATOR",
                    "COMPOSE_PROFILES",
                    "COMPOSE_PROJECT_NAME");

    public ProjectSettings {
        files = List.copyOf(files);
    }

    /// The same variables for another project.
    public ProjectSettings withoutProject() {
        return new ProjectSettings(
                environment, neighbors, "", Optional.empty(), List.of(), variables);
    }

    /// @param read the files that a Compose project reads or mounts
    /// @throws BeltException.InvalidInput if one of them belongs to another environment
    public void requireOwnFiles(Collection<Path> read) {
        Map<Path, String> foreign = variables.foreignFiles();
        for (Path file : read) {
            String owner = foreign.isEmpty() ? null : foreign.get(real(file));
            if (owner != null) {
                throw new BeltException.InvalidInput(
                                FileProblem.ENVIRONMENT,
                                "%s has the variables of environment %s, but the Compose files of %s read it"
                                        .formatted(file, owner, environment))
                        .withDetail(
                                "name the file with a variable, as in ./${BELT_ENVIRONMENT}.env");
            }
        }
    }

    /// A file that does not exist keeps its path.
    public static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException _) {
            return file.normalize();
        }
    }

    /// Expresses the settings in Compose's own variables, which replace those of the shell.
    Map<String, String> applyTo(Map<String, String> shell) {
        var all = new HashMap<>(shell);
        if (!environment.isEmpty()) {
            all.keySet().removeAll(SELECTING);
        }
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
