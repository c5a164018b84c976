package belt.agent.bind;

import belt.model.DatabaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the changes between two versions of a project's files to a tree that containers may also have changed. It can be repeated.
///
/// @param replaced receives the entries that both the project and a container have changed
record TreeUpdate(ConfinedTree tree, Staging staging, Path replaced) {
    private static final Logger LOG = LoggerFactory.getLogger(TreeUpdate.class);

    static NavigableMap<String, TreeEntry> byPath(List<TreeEntry> entries) {
        var map = new TreeMap<String, TreeEntry>();
        entries.forEach(entry -> map.put(entry.path(), entry));
        return map;
    }

    void apply(NavigableMap<String, TreeEntry> before) throws IOException {
        Map<String, TreeEntry> after = byPath(staging.entries());
        for (TreeEntry old : before.descendingMap().values()) {
            if (!after.containsKey(old.path())
                    && !isDatabase(old.path())
                    && tree.content(old.path()).equals(old.content())) {
                tree.delete(old.path());
            }
        }
        var changed = new HashSet<String>();
        for (TreeEntry entry : after.values()) {
            if (!entry.equals(before.get(entry.path())) && !isDatabase(entry.path())) {
                changed.add(entry.path());
                changed.addAll(ConfinedTree.parents(entry.path()));
            }
        }
        for (TreeEntry entry : after.values()) {
            if (changed.contains(entry.path())) {
                put(entry, before.get(entry.path()));
            }
        }
    }

    private void put(TreeEntry entry, @Nullable TreeEntry old) throws IOException {
        String path = entry.path();
        Path staged = staging.file(path);
        String current = tree.content(path);
        if (entry.isDirectory() && current.equals(TreeEntry.DIRECTORY)) {
            if (old != null && old.mode() != entry.mode()) {
                tree.copyPermissions(staged, path);
            }
            return;
        }
        boolean untouched =
                current.equals(entry.content()) || (old != null && current.equals(old.content()));
        if (!untouched
                && !entry.isDirectory()
                && old != null
                && old.content().equals(entry.content())) {
            return; // only the owner or mode differs, as in another checkout
        }
        PosixFileAttributes present = tree.find(path).orElse(null);
        if (present != null) {
            if (!entry.isLink()
                    && old != null
                    && old.uid() == entry.uid()
                    && old.gid() == entry.gid()) {
                // an edit keeps the owner that the container has set
                Files.setOwner(staged, present.owner());
                Files.setAttribute(staged, "posix:group", present.group());
            }
            if (!untouched || present.isDirectory() || entry.isDirectory()) {
                Path copy = replaced.resolve(path);
                Files.createDirectories(Objects.requireNonNull(copy.getParent()));
                tree.moveOut(path, copy);
                LOG.warn(
                        "the project replaces a file that a container has changed; its previous content is in {}",
                        copy);
            }
        }
        tree.moveIn(staged, path);
    }

    private boolean isDatabase(String path) throws IOException {
        if (DatabaseFiles.isDatabase(path)) {
            return true;
        }
        for (String parent : ConfinedTree.parents(path)) {
            for (String marker : DatabaseFiles.MARKERS) {
                if (tree.find(parent + "/" + marker).isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }
}
