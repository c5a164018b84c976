package belt.agent.bind;

import belt.model.DatabaseFiles;
import belt.model.FileConflict;
import belt.model.ProjectMount;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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
    private static final String REMOVED = "removed";

    /// A file may be missing only because this checkout never had it, like uploads that Git ignores.
    private static final Duration KEEP_REMOVED = Duration.ofDays(30);

    private static final Logger LOG = LoggerFactory.getLogger(TreeUpdate.class);

    static NavigableMap<String, TreeEntry> byPath(List<TreeEntry> entries) {
        var map = new TreeMap<String, TreeEntry>();
        entries.forEach(entry -> map.put(entry.path(), entry));
        return map;
    }

    /// @param entries the base of the next update; a path that was skipped retains its earlier entry, so that its change stays outstanding
    record Result(List<TreeEntry> entries, List<FileConflict> conflicts) {}

    Result apply(NavigableMap<String, TreeEntry> before) throws IOException {
        expireRemoved();
        Map<String, TreeEntry> after = byPath(staging.entries());
        after.keySet().removeIf(this::isData);
        before.values().stream()
                .filter(old -> isData(old.path()))
                .forEach(old -> after.put(old.path(), old));
        for (TreeEntry old : before.descendingMap().values()) {
            if (!after.containsKey(old.path())
                    && !DatabaseFiles.isDatabase(old.path())
                    && !isInDatabase(old.path())
                    && tree.content(old.path()).equals(old.content())) {
                if (old.isDirectory()) {
                    tree.delete(old.path());
                } else {
                    setAside(old.path(), REMOVED);
                }
            }
        }
        var changed = new HashSet<String>();
        for (TreeEntry entry : after.values()) {
            TreeEntry old = before.get(entry.path());
            if (!entry.equals(old) && !isDatabase(entry, old) && !isInDatabase(entry.path())) {
                changed.add(entry.path());
                changed.addAll(ConfinedTree.parents(entry.path()));
            }
        }
        var entries = new ArrayList<TreeEntry>();
        var conflicts = new ArrayList<FileConflict>();
        var kept = new HashSet<String>();
        for (TreeEntry entry : after.values()) {
            String path = entry.path();
            TreeEntry old = before.get(path);
            if (ConfinedTree.parents(path).stream().anyMatch(kept::contains)) {
                kept.add(path);
            } else if (changed.contains(path)) {
                Optional<FileConflict> conflict = put(entry, old);
                conflict.ifPresent(conflicts::add);
                if (conflict.filter(FileConflict::kept).isPresent()) {
                    kept.add(path);
                }
            }
            if (!kept.contains(path)) {
                entries.add(entry);
            } else if (old != null) {
                entries.add(old);
            }
        }
        return new Result(entries, conflicts);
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
            } else if (old != null && old.mode() != entry.mode()) {
                tree.copyPermissions(staged, path);
            }
            return Optional.empty();
        }
        boolean untouched =
                current.equals(entry.content()) || (old != null && current.equals(old.content()));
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
            LOG.warn(
                    "{} is not updated, because a container has changed it",
                    tree.root().resolve(path));
            return Optional.of(new FileConflict(path, ""));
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
        return entry.uid() != old.uid() || entry.gid() != old.gid();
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

    /// Whether an entry belongs to a single-file database in the volume. DNS zones have the same suffix, but are text.
    private boolean isDatabase(TreeEntry entry, @Nullable TreeEntry old) throws IOException {
        if (entry.isDirectory()
                || !DatabaseFiles.isDatabase(entry.path())
                || tree.find(DatabaseFiles.mainFile(entry.path())).isEmpty()) {
            return false;
        }
        if (old == null || entry.isLink() || !tree.content(entry.path()).equals(old.content())) {
            return true;
        }
        try (InputStream in = Files.newInputStream(staging.file(entry.path()))) {
            String head = new String(in.readNBytes(4096), StandardCharsets.ISO_8859_1);
            return head.isEmpty() || head.indexOf(0) >= 0;
        }
    }

    private boolean isInDatabase(String path) throws IOException {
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
