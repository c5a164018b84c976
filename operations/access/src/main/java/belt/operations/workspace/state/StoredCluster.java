package belt.operations.workspace.state;

import belt.core.AtomicFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A cluster directory in the {@link ClusterStore}. The file `.links` beside it lists the links that lead to it, as `file:` URIs.
///
/// @param directory `NAME-RANDOM/NAME` in the store
public record StoredCluster(Path directory) {
    private static final String LINKS = ".links";

    /// Empty unless the path is a link to a directory of a store.
    public static Optional<StoredCluster> behind(Path link) {
        try {
            return Optional.of(new StoredCluster(link.resolveSibling(Files.readSymbolicLink(link))))
                    .filter(stored -> Files.isRegularFile(stored.linksFile()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Empty unless this entry of a store holds a cluster.
    static Optional<StoredCluster> inEntry(Path entry) {
        String name = entry.getFileName().toString();
        return Optional.of(entry.resolve(name.substring(0, Math.max(0, name.lastIndexOf('-')))))
                .filter(ClusterState::isOne)
                .map(StoredCluster::new);
    }

    String name() {
        return directory.getFileName().toString();
    }

    boolean isKnownAs(Path link) throws IOException {
        return links().contains(resolved(link));
    }

    /// Forgets projects that are gone, so that a new one at the old path of a renamed project does not get the cluster.
    void remember(Path link) throws IOException {
        Stream<Path> others = links().stream().filter(each -> Files.isDirectory(projectOf(each)));
        write(Stream.concat(others, Stream.of(resolved(link))));
    }

    void forget(Path link) throws IOException {
        Path resolved = resolved(link);
        write(links().stream().filter(each -> !each.equals(resolved)));
    }

    void link(Path link) throws IOException {
        Path workspace = StateFiles.folderOf(link);
        Files.createSymbolicLink(link, directory);
        AtomicFile.giveToOwnerOf(workspace, link);
        AtomicFile.syncFolder(workspace);
    }

    /// Deletes the directory and the links to it.
    void remove() throws IOException {
        List<Path> links =
                links().stream().filter(link -> behind(link).equals(Optional.of(this))).toList();
        StateFiles.deleteTree(directory);
        for (Path link : links) {
            Files.deleteIfExists(link);
        }
        Files.deleteIfExists(linksFile());
        Files.deleteIfExists(StateFiles.folderOf(directory));
    }

    /// A project can be reached by several paths.
    private static Path resolved(Path link) throws IOException {
        return projectOf(link).toRealPath().resolve(Workspace.FOLDER).resolve(link.getFileName());
    }

    private static Path projectOf(Path link) {
        return StateFiles.folderOf(StateFiles.folderOf(link));
    }

    private List<Path> links() {
        return StateFiles.read(linksFile()).stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith("file:"))
                .map(line -> Path.of(URI.create(line)))
                .toList();
    }

    private void write(Stream<Path> links) {
        StateFiles.write(
                Access.READ_WRITE,
                linksFile(),
                links.map(link -> link.toUri() + "\n").distinct().collect(Collectors.joining()),
                StateFiles.PLAIN_FILE);
    }

    private Path linksFile() {
        return directory.resolveSibling(LINKS);
    }
}
