package belt.operations.workspace.invocation;

import belt.core.FileFailure;
import belt.operations.workspace.state.StoredCluster;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Gives the files that a command writes under sudo to the user who ran it. Only places where that user can create files are affected, and
/// links are never followed. Thread-safe.
public final class UserFiles {
    /// The rest of the local provider's directory holds the machines' file systems, whose owners must not change.
    private static final Set<String> LOCAL_RECORDS = Set.of("machines", "locks");

    private final int uid;
    private final int gid;
    private final Consumer<String> warnings;
    private final Set<Path> outputs = ConcurrentHashMap.newKeySet();
    private final Set<Path> workspaces = ConcurrentHashMap.newKeySet();

    UserFiles(int uid, int gid, Consumer<String> warnings) {
        this.uid = uid;
        this.gid = gid;
        this.warnings = warnings;
    }

    /// Registers a path before the command may create or replace it.
    void expect(Path path) {
        if (isFree(path)
                || (isUsers(path) && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))) {
            outputs.add(path);
        }
    }

    /// Registers a `.belt` directory, including what earlier commands have left in it.
    void expectWorkspace(Path directory) {
        if (isFree(directory) || isUsers(directory)) {
            workspaces.add(directory);
        }
    }

    /// Changes the owners. Call this before the process ends.
    public void handOver() {
        if (uid != 0) {
            outputs.forEach(path -> handOver(path, _ -> true));
            for (Path workspace : workspaces) {
                handOverClusters(workspace);
                storeEntries(workspace).forEach(this::handOverClusters);
            }
        }
    }

    private void handOverClusters(Path top) {
        handOver(top, path -> !isMachineData(top.relativize(path)));
    }

    /// The user's own directories that hold the clusters to which a workspace links.
    private List<Path> storeEntries(Path workspace) {
        try (Stream<Path> links = Files.list(workspace)) {
            return links.flatMap(link -> StoredCluster.behind(link).stream())
                    .map(stored -> stored.directory().resolveSibling(""))
                    .filter(this::isUsers)
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static boolean isMachineData(Path relative) {
        return relative.getNameCount() > 2
                && relative.getName(1).toString().equals("local")
                && !LOCAL_RECORDS.contains(relative.getName(2).toString());
    }

    private void handOver(Path path, Predicate<Path> included) {
        try {

            boolean directory = Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
            if (directory) {
                try (DirectoryStream<Path> entries =
                        Files.newDirectoryStream(path, included::test)) {
                    entries.forEach(entry -> handOver(entry, included));
                }
            }
            // A file with a second name also exists somewhere else.
            if (number(path, "uid") == 0 && (directory || number(path, "nlink") == 1)) {
                Files.setAttribute(path, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
                Files.setAttribute(path, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
            }
        } catch (NoSuchFileException _) {
            // The command did not write it, or has removed it.
        } catch (IOException e) {
            warnings.accept(path + " still belongs to root: " + FileFailure.reason(e));
        }
    }

    /// Whether nothing is at this path, and the user could create it.
    private boolean isFree(Path path) {
        Path parent = path.getParent();
        if (parent == null || !Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try {
            Path directory = parent.toRealPath();
            int writable = number(directory, "gid") == gid ? 0022 : 0002;
            return number(directory, "uid") == uid || (number(directory, "mode") & writable) != 0;
        } catch (IOException _) {
            return false;
        }
    }

    private boolean isUsers(Path path) {
        try {
            return number(path, "uid") == uid;
        } catch (IOException _) {
            return false;
        }
    }

    private static int number(Path path, String attribute) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:" + attribute, LinkOption.NOFOLLOW_LINKS);
    }
}
