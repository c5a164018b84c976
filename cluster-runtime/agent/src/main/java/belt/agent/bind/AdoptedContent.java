package belt.agent.bind;

import belt.core.AtomicFile;
import belt.model.ProjectMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/// A file or directory of the node that serves as the content of a bind mount's volume. The volume holds only a symbolic link, so deleting
/// or moving the volume leaves the original alone.
///
/// A container that mounts the whole volume could create any link. The link therefore counts only if it points to the volume's entry in
/// the engine's `belt-adopted` directory, which in turn points to the original.
///
/// @param data the volume's data directory
public record AdoptedContent(Path data) {

    /// The path of the original; empty for an ordinary volume. It may be missing, for example if its disk is not mounted.
    public Optional<Path> find() throws IOException {
        return Files.isSymbolicLink(link())
                        && Files.readSymbolicLink(link()).equals(entry())
                        && Files.isSymbolicLink(entry())
                ? Optional.of(Files.readSymbolicLink(entry()))
                : Optional.empty();
    }

    /// The path from which the engine mounts a subpath of the volume. It does not lead through the volume.
    ///
    /// @throws IOException if a link has replaced any part of the path, which a container that mounts a parent directory can do
    Optional<Path> findSource(String subpath) throws IOException {
        Path original = find().orElse(null);
        if (original == null) {
            return Optional.empty();
        }
        Path nested = Path.of(ProjectMount.CONTENT).relativize(Path.of(subpath));
        requireDirect(original.resolve(nested));
        return Optional.of(entry().resolve(nested));
    }

    public static void requireDirect(Path path) throws IOException {
        if (!path.equals(path.toRealPath())) {
            throw new IOException(path + " contains a symbolic link");
        }
    }

    /// The volume must have no content yet.
    public void attach(Path original) throws IOException {
        Path entries = Files.createDirectories(Objects.requireNonNull(entry().getParent()));
        Files.deleteIfExists(entry());
        Files.createSymbolicLink(entry(), original.toRealPath());
        AtomicFile.syncFolder(entries);
        AtomicFile.syncFolder(entries.resolve(".."));
        Files.createSymbolicLink(link(), entry());
        AtomicFile.syncFolder(data);
    }

    private Path link() {
        return data.resolve(ProjectMount.CONTENT);
    }

    private Path entry() {
        return data.resolve("../../../belt-adopted")
                .resolve(data.getName(data.getNameCount() - 2))
                .normalize();
    }
}
