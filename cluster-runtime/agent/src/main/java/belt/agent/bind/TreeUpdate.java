package belt.agent.bind;

import belt.model.FileConflict;
import belt.model.ProjectMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the changes between two versions of a project's files to a tree that containers may also have changed. It can be repeated.
///
/// @param now names the directories that receive replaced and removed entries
/// @param sameOrigin whether both versions come from one checkout, so that a different owner is intended
/// @param seeded the mount's data paths that must be left alone
record TreeUpdate(
        ConfinedTree tree,
        Staging staging,
        Instant now,
        boolean sameOrigin,
        ProjectMount mount,
        Set<String> seeded) {
    private static final String REPLACED = "replaced";
    private static final String REMOVED = FileConflict.REMOVED;

    /// So many removals may be the cleanup of a local copy of data.
    private static final int REPORTED_REMOVALS = 10;

    private static final Duration KEEP_REMOVED = Duration.ofDays(30);

    private static final Logger LOG = LoggerFactory.getLogger(TreeUpdate.class);

    static NavigableMap<String, TreeEntry> byPath(List<TreeEntry> entries) {
        var map = new TreeMap<String, TreeEntry>();
        entries.forEach(entry -> map.put(entry.path(), entry));
        return map;
    }

    /// @param entries the base of the next update; a path that was skipped retains its earlier entry, so that its change stays outstanding
    record Result(List<TreeEntry> entries, List<FileConflict> conflicts) {}

    /// @param before what the volume has received so far
    /// @param removable the paths whose absence from the new version is deliberate
    /// @param resuming whether the previous update was interrupted
    Result apply(NavigableMap<String, TreeEntry> before, Set<String> removable, boolean resuming)
            throws IOException {
        expireRemoved();
        NavigableMap<String, TreeEntry> base = new TreeMap<>(before);
        NavigableMap<String, TreeEntry> wanted = byPath(staging.entries());
        var removed = new TreeSet<>(removable);
        removed.removeIf(
                path -> wanted.containsKey(path) || !base.containsKey(path) || isData(path));
        wanted.keySet().removeIf(this::isData);
        List<FileConflict> conflicts = separateDatabases(base, wanted, removed, resuming);
        int count = 0;
        for (String path : removed.descendingSet()) {
            count += remove(base, path) ? 1 : 0;
        }
        if (count >= REPORTED_REMOVALS) {
            conflicts.addFirst(new FileConflict(ProjectMount.CONTENT, REMOVED + "/" + now));
        }
        var changed = new HashSet<String>();
        for (TreeEntry entry : wanted.values()) {
            if (!entry.equals(base.get(entry.path()))) {
                changed.addAll(ConfinedTree.parents(entry.path() + "/"));
            }
        }
        var kept = new HashSet<String>();
        for (TreeEntry entry : wanted.values()) {
            String path = entry.path();
            if (changed.contains(path)
                    && ConfinedTree.parents(path).stream().noneMatch(kept::contains)) {
                Optional<FileConflict> conflict = put(entry, base.get(path));
                conflict.ifPresent(conflicts::add);
                if (conflict.filter(FileConflict::kept).isPresent()) {
                    kept.add(path);
                } else {
                    base.put(path, entry);
                }
            }
        }
        return new Result(List.copyOf(base.values()), conflicts);
    }

    /// Adjusts the arguments so that each database is either replaced as a whole or not touched.
    ///
    /// @return the databases whose local changes are not applied
    private List<FileConflict> separateDatabases(
            NavigableMap<String, TreeEntry> base,
            NavigableMap<String, TreeEntry> wanted,
            Set<String> removed,
            boolean resuming)
            throws IOException {
        var databases = new Databases(tree, staging, Map.copyOf(wanted));
        var affected = new TreeSet<String>();
        var edited = new HashSet<String>();
        for (String path : removed) {
            databases.find(path).ifPresent(affected::add);
        }
        for (TreeEntry entry : wanted.values()) {
            TreeEntry old = base.get(entry.path());
            if (!entry.equals(old)) {
                Optional<String> database = databases.find(entry.path());
                database.ifPresent(affected::add);
                if (!entry.isDirectory()
                        && (old == null || !old.content().equals(entry.content()))) {
                    database.ifPresent(edited::add);
                }
            }
        }
        var conflicts = new ArrayList<FileConflict>();
        for (String database : affected) {
            var paths = new HashSet<>(Databases.parts(database));
            paths.addAll(TreeEntry.below(database, base).keySet());
            paths.addAll(TreeEntry.below(database, wanted).keySet());
            if (edited.contains(database) && databases.isAbsent(database)) {
                paths.forEach(base::remove);
            } else if ((edited.contains(database) || removed.contains(database))
                    && databases.isUnused(database, base, resuming)) {
                paths.stream().filter(path -> !wanted.containsKey(path)).forEach(removed::add);
            } else {
                paths.forEach(wanted::remove);
                paths.forEach(removed::remove);
                if (edited.contains(database)) {
                    conflicts.add(keep(database));
                }
            }
        }
        return conflicts;
    }

    /// @return whether a file was set aside
    private boolean remove(Map<String, TreeEntry> base, String path) throws IOException {
        TreeEntry old = base.remove(path);
        if (old == null || !tree.content(path).equals(old.content())) {
            return false;
        }
        if (!old.isDirectory()) {
            setAside(path, REMOVED);
        } else if (tree.hasContent(path)) {
            base.put(path, old);
        } else {
            tree.delete(path);
        }
        return !old.isDirectory();
    }

    private FileConflict keep(String path) {
        LOG.warn(
                "{} is not updated, because a container has changed it", tree.root().resolve(path));
        return new FileConflict(path, "");
    }

    private boolean isData(String path) {
        return mount.findDeclared(path).filter(seeded::contains).isPresent();
    }

    private boolean mayReplace(String path) {
        return mount.findDeclared(path).filter(mount.filePaths()::contains).isPresent()
                && seeded.stream().noneMatch(data -> data.startsWith(path + "/"));
    }

    private Optional<FileConflict> put(TreeEntry entry, @Nullable TreeEntry old)
            throws IOException {
        String path = entry.path();
        Path staged = staging.file(path);
        String current = tree.content(path);
        if (entry.isDirectory() && current.equals(TreeEntry.DIRECTORY)) {
            if (sameOrigin && old != null && hasNewOwner(entry, old)) {
                tree.copyOwner(staged, path);
            }
            if (old == null && isPlaceholder(path)) {
                tree.copyOwner(staged, path);
                tree.copyPermissions(staged, path);
            } else if (sameOrigin && old != null && old.mode() != entry.mode()) {
                tree.copyPermissions(staged, path);
            }
            return Optional.empty();
        }
        if (old != null
                && old.mode() == TreeEntry.UNKNOWN_MODE
                && old.content().equals(entry.content())) {
            return Optional.empty(); // the unchanged copy of a container's file
        }
        boolean untouched = old != null && current.equals(old.content());
        if (!untouched && current.equals(entry.content())) {
            return Optional.empty(); // a container wrote it, and may still have it open
        }
        if (!untouched
                && !entry.isDirectory()
                && old != null
                && old.content().equals(entry.content())) {
            if (sameOrigin
                    && hasNewOwner(entry, old)
                    && tree.find(path).filter(PosixFileAttributes::isRegularFile).isPresent()) {
                tree.copyOwner(staged, path);
            }
            return Optional.empty(); // only the owner or mode differs, as in another checkout
        }
        boolean written =
                (!untouched || current.equals(TreeEntry.DIRECTORY)) && tree.hasContent(path);
        if (written && !mayReplace(path)) {
            return Optional.of(keep(path));
        }
        String copy = "";
        PosixFileAttributes present = tree.find(path).orElse(null);
        if (present != null) {
            if (!entry.isLink()
                    && old != null
                    && (!hasNewOwner(entry, old) || !(sameOrigin || tree.hasOwnerOf(old)))) {
                // an edit keeps the owner that the container has set
                Files.setOwner(staged, present.owner());
                Files.setAttribute(staged, "posix:group", present.group());
            }
            if (!untouched || present.isDirectory() || entry.isDirectory()) {
                copy = setAside(path, REPLACED);
                LOG.warn(
                        "the project replaces {}; its previous content is in {}",
                        path,
                        tree.root().resolve(copy));
            }
        }
        tree.moveIn(staged, path);
        return written ? Optional.of(new FileConflict(path, copy)) : Optional.empty();
    }

    private static boolean hasNewOwner(TreeEntry entry, TreeEntry old) {
        return old.mode() != TreeEntry.UNKNOWN_MODE
                && (entry.uid() != old.uid() || entry.gid() != old.gid());
    }

    /// Whether a directory looks like one that was created for a nested bind before its files arrived.
    private boolean isPlaceholder(String path) throws IOException {
        return tree.list(path).isEmpty()
                && tree.find(path)
                        .map(PosixFileAttributes::owner)
                        .equals(Optional.of(Files.getOwner(tree.root())));
    }

    private String setAside(String path, String directory) throws IOException {
        String copy = directory + "/" + now + "/" + path;
        tree.createParents(copy, staging);
        tree.move(path, copy);
        return copy;
    }

    private void expireRemoved() throws IOException {
        String oldest = now.minus(KEEP_REMOVED).toString();
        for (String time : tree.list(REMOVED)) {
            if (time.compareTo(oldest) < 0) {
                tree.deleteRecursively(REMOVED + "/" + time);
            }
        }
    }
}
