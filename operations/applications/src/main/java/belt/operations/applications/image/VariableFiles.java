package belt.operations.applications.image;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/// A project's files of variables.
///
/// @param untracked are withheld from the builds whose Dockerfiles do not name them
/// @param interpolated whether the Compose files use a variable
public record VariableFiles(List<Path> untracked, Predicate<String> interpolated) {
    static final VariableFiles NONE = new VariableFiles(List.of(), _ -> false);

    public VariableFiles {
        untracked = List.copyOf(untracked);
    }
}
