package belt.agent.bind;

import belt.model.DatabaseFiles;
import belt.model.ProjectMount;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the databases in a volume and in the version that is being applied to it. Use it before the volume is changed.
final class Databases {
    private final ConfinedTree tree;
    private final Staging staging;
    private final Map<String, TreeEntry> staged;
    private final Map<String, Boolean> directories = new HashMap<>();

    Databases(ConfinedTree tree, Staging staging, Map<String, TreeEntry> staged) {
        this.tree = tree;
        this.staging = staging;
        this.staged = staged;
    }

    /// The directory or main file of the database to which a path belongs on either side.
    Optional<String> find(String path) throws IOException {
        for (String each : ConfinedTree.parents(path + "/")) {
            if (isDirectoryInVolume(each)
                    || DatabaseFiles.isDirectory(name -> staged.containsKey(each + "/" + name))) {
                return Optional.of(each);
            }
        }
        String main = DatabaseFiles.mainFile(path);
        return isFile(main) ? Optional.of(main) : Optional.empty();
    }

    /// A database and its possible journals.
    static List<String> parts(String database) {
        return Stream.concat(
                        Stream.of(database), DatabaseFiles.JOURNALS.stream().map(database::concat))
                .toList();
    }

    boolean isAbsent(String database) throws IOException {
        for (String part : parts(database)) {
            if (tree.hasContent(part)) {
                return false;
            }
        }
        return true;
    }

    /// Whether no container has written to a database, as with a lookup table that is shipped beside code.
    ///
    /// @param resuming whether an interrupted update may have left half of a directory
    boolean isUnused(String database, NavigableMap<String, TreeEntry> shipped, boolean resuming)
            throws IOException {
        // The log of a file that is mounted alone is in its container, where it cannot be checked.
        if ((isDirectoryInVolume(database) && !resuming)
                || (database.equals(ProjectMount.CONTENT)
                        && DatabaseFiles.usesWal(tree.head(database)))) {
            return false;
        }
        for (String part : parts(database)) {
            if (!tree.matches(part, shipped)) {
                return false;
            }
        }
        return true;
    }

    private boolean isDirectoryInVolume(String path) throws IOException {
        Boolean known = directories.get(path);
        if (known == null) {
            known = DatabaseFiles.isDirectory(new HashSet<>(tree.list(path))::contains);
            directories.put(path, known);
        }
        return known;
    }

    /// An encrypted database has no known header, but its journal reveals it.
    private boolean isFile(String path) throws IOException {
        byte[] present = tree.head(path);
        if (present.length > 0
                && (DatabaseFiles.isFile(present)
                        || tree.head(path + "-wal").length > 0
                        || staged.containsKey(path + "-wal"))) {
            return true;
        }
        if (!Files.isRegularFile(staging.file(path), LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(staging.file(path))) {
            return DatabaseFiles.isFile(in.readNBytes(DatabaseFiles.HEAD_BYTES));
        }
    }
}
