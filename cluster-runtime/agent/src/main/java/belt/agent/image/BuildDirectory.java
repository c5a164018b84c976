package belt.agent.image;

import belt.core.RandomId;
import belt.core.Sha256;
import belt.model.image.BuildRequest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// The temporary files of one build. Secrets and credentials go into a second directory, which is in memory and has the same random
/// name, so that both can be found after a crash.
record BuildDirectory(Path path) implements Closeable {
    private static final Path MEMORY = Path.of("/dev/shm");

    static BuildDirectory create(Path parent) throws IOException {
        return new BuildDirectory(createPrivate(parent.resolve(RandomId.next())));
    }

    private static Path createPrivate(Path directory) throws IOException {
        return Files.createDirectory(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /// BuildKit finds its copy of an earlier context by the directory's name.
    ///
    /// @param index 0 for the main context
    Path context(BuildRequest request, int index) {
        return path.resolve(Sha256.ofText(request.name()).substring(0, 16) + "-" + index);
    }

    Path createInMemory() throws IOException {
        if (!Set.of("tmpfs", "devtmpfs").contains(Files.getFileStore(MEMORY).type())) {
            throw new IOException("build secrets and credentials need a tmpfs at " + MEMORY);
        }
        return createPrivate(inMemory());
    }

    private Path inMemory() {
        return MEMORY.resolve("belt-build-" + path.getFileName());
    }

    @Override
    public void close() throws IOException {
        // Any user can create a directory there, and could redirect a deletion inside it.
        if (Files.exists(inMemory(), LinkOption.NOFOLLOW_LINKS)
                && Files.getOwner(inMemory(), LinkOption.NOFOLLOW_LINKS)
                        .equals(Files.getOwner(path))) {
            delete(inMemory());
        }
        delete(path);
    }

    private static void delete(Path tree) throws IOException {
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> children = Files.newDirectoryStream(tree)) {
                for (Path child : children) {
                    delete(child);
                }
            }
        }
        Files.deleteIfExists(tree);
    }
}
