package belt.operations.applications.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The directory tree that belongs to a project: its Git checkout, or else its own directory. The home directory and those above it
/// never count, because their paths also exist on the nodes.
///
/// @param project absolute and normalized
record Checkout(Path project, Path home) {
    /// Finds an absolute path in the checkout, following symbolic links that lead into it.
    ///
    /// @return the path as it is reached from the project directory
    Optional<Path> locate(Path written) {
        if (contains(project, written.normalize())) {
            return Optional.of(written.normalize());
        }
        Path target = real(written);
        if (!contains(real(project), target)) {
            return Optional.empty();
        }
        Path relative = project.resolve(real(project).relativize(target)).normalize();
        return Optional.of(real(relative).equals(target) ? relative : target);
    }

    private boolean contains(Path directory, Path path) {
        for (Path each = directory; each != null && !isHomeOrAbove(each); each = each.getParent()) {
            Path git = each.resolve(".git");
            if (path.startsWith(each) && (each.equals(directory) || Files.exists(git))) {
                return true;
            }
            // A submodule has a file there, and belongs to the checkout around it.
            if (Files.isDirectory(git)) {
                break;
            }
        }
        return false;
    }

    private boolean isHomeOrAbove(Path directory) {
        return home.startsWith(directory) || real(home).startsWith(directory);
    }

    /// The path need not exist yet.
    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            Path parent = path.getParent();
            return parent == null ? path : real(parent).resolve(path.getFileName()).normalize();
        }
    }
}
