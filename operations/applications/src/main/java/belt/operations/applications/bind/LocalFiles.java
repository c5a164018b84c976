package belt.operations.applications.bind;

import belt.core.RandomId;
import belt.core.Sha256;
import belt.model.DatabaseFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Inspects the sources of binds on the operator's machine. A path that cannot be read has none of these properties.
public final class LocalFiles {
    static final int DIRECTORY_MODE = 0755;

    private LocalFiles() {}

    static boolean isEmptyDirectory(Path path) {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.findAny().isEmpty();
        } catch (IOException _) {
            return false;
        }
    }

    /// Whether a directory is empty except for a file that makes Git keep it.
    static boolean isEmptyInGit(Path path) {
        String[] names = path.toFile().list();
        return names != null
                && Set.of(".gitkeep", ".keep", ".gitignore").containsAll(List.of(names));
    }

    /// Whether a directory is as a deployment creates it in place of a missing source.
    static boolean isPlaceholder(Path path) {
        try {
            Object owner = Files.getAttribute(path, "unix:uid");
            return isEmptyDirectory(path)
                    && ((int) Files.getAttribute(path, "unix:mode") & 0777) == DIRECTORY_MODE
                    && (owner.equals(0)
                            || owner.equals(Files.getAttribute(path.resolve(".."), "unix:uid")));
        } catch (IOException _) {
            return false;
        }
    }

    static boolean isDatabase(Path path) {
        return Files.isDirectory(path)
                ? DatabaseFiles.isDirectory(name -> Files.exists(path.resolve(name)))
                : DatabaseFiles.isFile(head(path));
    }

    static byte[] head(Path file) {
        if (!Files.isRegularFile(file)) {
            return new byte[0];
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(DatabaseFiles.HEAD_BYTES);
        } catch (IOException _) {
            return new byte[0];
        }
    }

    /// See {@link Shipment#checkout}. Inode numbers are reused, so the creation time is part of it. Without creation times, the path is.
    public static String identify(Path project) {
        try {
            String created =
                    hasCreationTimes(project)
                            ? Files.getAttribute(project, "creationTime").toString()
                            : project.toString();
            return Sha256.ofText(Files.getAttribute(project, "unix:ino") + " " + created)
                    .substring(0, 16);
        } catch (IOException _) {
            return RandomId.next();
        }
    }

    /// Java substitutes the modification time on file systems that have no creation time.
    private static boolean hasCreationTimes(Path directory) throws IOException {
        Object device = Files.getAttribute(directory, "unix:dev");
        for (Path each = directory.toRealPath();
                each != null && device.equals(Files.getAttribute(each, "unix:dev"));
                each = each.getParent()) {
            BasicFileAttributes times = Files.readAttributes(each, BasicFileAttributes.class);
            if (!times.creationTime().equals(times.lastModifiedTime())) {
                return times.creationTime().toMillis() > 0;
            }
        }
        return false;
    }
}
