package belt.agent.bind;

import belt.model.BindStatus;
import belt.model.FileConflict;
import belt.model.ProjectMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Collectors;

/// A volume that replaces a writable bind. Containers see only its entry `content`, which appears atomically when the volume is seeded.
/// Callers serialize its use.
///
/// @param data the volume's data directory
record ProjectVolume(Path data, Layers layers, InstantSource clock) {
    /// Marks a file that was there before the first deployment. Any checkout can edit it, but none can remove it.
    static final String ANY_CHECKOUT = "*";

    /// Fills the volume unless it has content.
    void seed(ProjectMount mount, FileUser user) throws IOException, InterruptedException {
        Path content = data.resolve(ProjectMount.CONTENT);
        if (Files.notExists(content, LinkOption.NOFOLLOW_LINKS)) {
            try (Staging staging = staging()) {
                unpack(mount, staging);
                staging.publish(content);
                first(mount, user, staging.entries()).write(data);
            }
        }
    }

    /// Seeds the volume, or merges the mount's version into it unless a newer deployment has supplied another.
    void provide(ProjectMount mount, FileUser user) throws IOException, InterruptedException {
        seed(mount, user);
        Shipped stored = ShippedFile.read(data, mount.source());
        Shipped last = stored.withHistory(stored.history().withUser(mount));
        Shipped next;
        if (mount.seedOnly() && stored.equals(Shipped.NONE)) {
            next = first(mount, user, List.of());
        } else if (mount.seedOnly() || last.outranks(mount, user)) {
            next = last;
        } else if (last.image().equals(Shipped.key(mount))) {
            next = last.startedBy(user, mount, last.entries());
        } else if (lacksBase(stored, mount, user)) {
            next = baseline(mount, user);
        } else {
            next = update(mount, user, last);
        }
        if (!next.equals(stored)) {
            next.write(data);
        }
        Files.deleteIfExists(data.resolve(Shipped.RESTORED));
    }

    /// Adopted content, and a restored backup of data that was seeded only once, have no known relation to the local files.
    private static boolean lacksBase(Shipped last, ProjectMount mount, FileUser user) {
        return mount.filePaths().isEmpty()
                && (last.equals(Shipped.NONE)
                        || (last.history().seedOnly() && last.findStart(user).isEmpty()));
    }

    /// Records a version without applying it, so that only later edits reach the volume.
    private Shipped baseline(ProjectMount mount, FileUser user)
            throws IOException, InterruptedException {
        try (Staging staging = staging()) {
            unpack(mount, staging);
            var tree = new ConfinedTree(data);
            var databases = new Databases(tree, staging, TreeUpdate.byPath(staging.entries()));
            var conflicts = new ArrayList<FileConflict>();
            var originals = new HashMap<String, String>();
            var base = new ArrayList<TreeEntry>();
            var adopted = new ArrayList<BindStatus.Copy>();
            for (TreeEntry entry : staging.entries()) {
                if (tree.content(entry.path()).equals(entry.content())) {
                    originals.put(entry.path(), ANY_CHECKOUT);
                    if (!entry.isDirectory() && databases.find(entry.path()).isPresent()) {
                        // As part of the base, it would count as unused and could be replaced.
                        adopted.add(
                                new BindStatus.Copy(entry.path(), entry.content(), ANY_CHECKOUT));
                        continue;
                    }
                } else if (conflicts.size() < FileConflict.MAX_REPORTED) {
                    conflicts.add(new FileConflict(entry.path(), "", true));
                }
                base.add(entry);
            }
            ConflictFile.write(data, conflicts);
            Shipped shipped = first(mount, user, base);
            return shipped.withHistory(
                    shipped.history().withCopiedBack(originals).withSeen(adopted));
        }
    }

    private static Shipped first(ProjectMount mount, FileUser user, List<TreeEntry> entries) {
        return Shipped.NONE
                .withHistory(
                        ShipmentHistory.EMPTY
                                .withUser(mount)
                                .withVersion(mount, paths(entries), List.of()))
                .startedBy(user, mount, entries);
    }

    private Shipped update(ProjectMount mount, FileUser user, Shipped last)
            throws IOException, InterruptedException {
        try (Staging staging = staging()) {
            unpack(mount, staging);
            NavigableMap<String, TreeEntry> before = applied(last);
            Map<String, TreeEntry> received = Map.copyOf(before);
            for (TreeEntry entry : staging.entries()) {
                if (!entry.equals(before.get(entry.path()))) {
                    staging.file(entry.path());
                }
            }
            staging.sync();
            ShipmentHistory history =
                    protectCopies(mount, last.history(), staging.entries(), before);
            Set<String> stale = stalePaths(history, staging.entries());
            Set<String> removable =
                    mayRemove(mount, history) ? history.removableBy(mount) : Set.of();
            List<String> paths = paths(staging.entries());
            List<String> added = paths.stream().filter(path -> !before.containsKey(path)).toList();
            var unsettled = new HashSet<>(removable);
            unsettled.addAll(paths);
            last.withHistory(history.withVersion(mount, unsettled, added))
                    .updating(List.copyOf(before.values()), staging.entries())
                    .write(data);
            TreeUpdate.Result result =
                    new TreeUpdate(
                                    new ConfinedTree(data),
                                    staging,
                                    clock.instant(),
                                    !mount.origin().isEmpty()
                                            && mount.origin().equals(last.origin()),
                                    mount,
                                    seeded(mount, last))
                            .apply(before, removable, !last.pending().isEmpty());
            ConflictFile.write(
                    data,
                    result.conflicts().stream()
                            .filter(each -> !isAsAdopted(each.path(), history, staging.entries()))
                            .map(each ->
                                    new FileConflict(
                                            each.path(), each.copy(), stale.contains(each.path())))
                            .toList());
            staging.sync();
            // The checkout that has a protected copy can still edit it later.
            NavigableMap<String, TreeEntry> base = TreeUpdate.byPath(result.entries());
            received.forEach((path, entry) -> {
                if (!before.containsKey(path)) {
                    base.putIfAbsent(path, entry);
                }
            });
            return last.withHistory(history.withVersion(mount, paths, added))
                    .startedBy(user, mount, List.copyOf(base.values()));
        }
    }

    /// Whether the checkout still has a database as it was at the adoption, so that there is no edit to apply.
    private static boolean isAsAdopted(
            String database, ShipmentHistory history, List<TreeEntry> staged) {
        List<TreeEntry> files =
                staged.stream()
                        .filter(entry ->
                                !entry.isDirectory()
                                        && (Databases.parts(database).contains(entry.path())
                                                || entry.path().startsWith(database + "/")))
                        .toList();
        return !files.isEmpty()
                && files.stream()
                        .allMatch(entry ->
                                history.seen()
                                        .contains(
                                                new BindStatus.Copy(
                                                        entry.path(),
                                                        entry.content(),
                                                        ANY_CHECKOUT)));
    }

    /// The files of which a checkout has an unedited version from before another checkout copied a container's.
    private static Set<String> stalePaths(ShipmentHistory history, List<TreeEntry> staged) {
        return staged.stream()
                .filter(entry ->
                        history.copiedBack().containsKey(entry.path()) && history.hasSeen(entry))
                .map(TreeEntry::path)
                .collect(Collectors.toSet());
    }

    /// Nothing is removed by a checkout that lacks the whole source, by one whose copy was ignored until now, or right after a restore.
    private boolean mayRemove(ProjectMount mount, ShipmentHistory history) {
        return !mount.image().isEmpty()
                && !history.seedOnly()
                && Files.notExists(data.resolve(Shipped.RESTORED));
    }

    /// A container's file that was copied into a checkout looks like a shipped one afterwards. Only an edit of that copy may replace it.
    ///
    /// @param before loses the files that a rollback or another checkout would replace, which makes them conflicts
    private ShipmentHistory protectCopies(
            ProjectMount mount,
            ShipmentHistory history,
            List<TreeEntry> staged,
            Map<String, TreeEntry> before)
            throws IOException {
        var tree = new ConfinedTree(data);
        var copies = new HashMap<>(history.copiedBack());
        String checkout = ShipmentHistory.checkoutOf(mount);
        boolean rollback = history.indexOf(Shipped.key(mount)) >= 0;
        var originals = new ArrayList<BindStatus.Copy>();
        for (TreeEntry entry : staged) {
            TreeEntry old = before.get(entry.path());
            if (old != null && old.content().equals(entry.content())) {
                continue;
            }
            String copiedTo = copies.remove(entry.path());
            if (tree.content(entry.path()).equals(entry.content())) {
                copies.put(entry.path(), checkout);
                originals.add(new BindStatus.Copy(entry.path(), entry.content(), checkout));
                if (old != null) {
                    originals.add(new BindStatus.Copy(entry.path(), old.content(), ""));
                }
            } else if (copiedTo != null
                    && !copiedTo.equals(ANY_CHECKOUT)
                    && (rollback || !copiedTo.equals(checkout))) {
                before.remove(entry.path());
                if (history.hasUnknownOriginal(entry.path(), checkout)) {
                    originals.add(new BindStatus.Copy(entry.path(), entry.content(), ""));
                }
                if (mount.findDeclared(entry.path()).isEmpty()) {
                    copies.put(entry.path(), copiedTo);
                }
            }
        }
        return history.withCopiedBack(copies).withSeen(originals);
    }

    private static List<String> paths(List<TreeEntry> entries) {
        return entries.stream().map(TreeEntry::path).toList();
    }

    /// The data paths that were shipped before or that containers have filled. The content of an interrupted seeding does not count.
    private Set<String> seeded(ProjectMount mount, Shipped last) throws IOException {
        var tree = new ConfinedTree(data);
        var seeded = new HashSet<String>();
        for (String path : mount.dataPaths()) {
            if (last.entries().stream()
                            .anyMatch(each ->
                                    !each.isDirectory()
                                            && (each.path() + "/").startsWith(path + "/"))
                    || (last.pending().isEmpty() && tree.hasContent(path))) {
                seeded.add(path);
            }
        }
        return seeded;
    }

    /// The shipped entries, including the part of an interrupted update that took effect.
    private NavigableMap<String, TreeEntry> applied(Shipped last) throws IOException {
        NavigableMap<String, TreeEntry> entries = TreeUpdate.byPath(last.entries());
        if (!last.pending().isEmpty()) {
            var tree = new ConfinedTree(data);
            var pending = new HashSet<>(last.pending());
            for (TreeEntry entry : last.entries()) {
                if (!pending.contains(entry) && tree.find(entry.path()).isEmpty()) {
                    entries.remove(entry.path());
                }
            }
            for (TreeEntry entry : pending) {
                if (tree.content(entry.path()).equals(entry.content())) {
                    entries.put(entry.path(), entry);
                }
            }
        }
        return entries;
    }

    /// Creates a directory for a nested bind unless the path exists.
    void createIfMissing(String subpath) throws IOException {
        var tree = new ConfinedTree(data);
        if (tree.find(subpath).isEmpty()) {
            try (Staging staging = staging()) {
                tree.createParents(subpath + "/", staging);
            }
        }
    }

    /// Outside the data directory, so that a volume counts as empty until it is seeded.
    private Staging staging() throws IOException {
        return new Staging(data.resolveSibling("belt-staging"));
    }

    private void unpack(ProjectMount mount, Staging staging)
            throws IOException, InterruptedException {
        if (!mount.image().isEmpty()) {
            staging.unpack(layers, mount.image());
        }
    }
}
