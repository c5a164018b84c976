package belt.operations.applications.bind;

import belt.core.tar.TarEntry;
import belt.model.DatabaseFiles;
import belt.model.ProjectMount;
import belt.model.Shipment;
import belt.model.image.FileIndex;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Chooses the deployed files that stay although the checkout lacks them. A file that is not in Git may have no other copy.
///
/// @param sameCheckout whether this checkout shipped the deployed version
/// @param exempt the local paths in which nothing is kept
record KeptFiles(
        Path project,
        SourceTree tree,
        ProjectMount deployed,
        boolean sameCheckout,
        List<Path> exempt) {
    /// Takes the place of the origin once that checkout has lost the file too.
    private static final String NO_CHECKOUT = "*";

    /// @return the entries to keep, with their missing parents
    List<FileIndex.Entry> among(FileIndex index) {
        List<FileIndex.Entry> missing = index.entries().stream().filter(this::isMissing).toList();
        if (missing.isEmpty()) {
            return List.of();
        }
        Predicate<FileIndex.Entry> untracked = untracked(index);
        // Cleaning a checkout takes all such files from a directory, unlike a deletion or a new
        // build.
        Set<Path> maintained =
                index.entries().stream()
                        .filter(each ->
                                each.header().isFile()
                                        && tree.entries().containsKey(tree.locate(each.name())))
                        .filter(untracked)
                        .map(each -> directoryOf(each.name()))
                        .collect(Collectors.toSet());
        // A writable mount may hold uploads next to generated files.
        Set<Path> rebuilt =
                deployed.source().startsWith(".")
                        ? rebuiltDirectories(index, maintained, untracked)
                        : Set.of();
        var kept = new ArrayList<FileIndex.Entry>();
        var parents = new HashSet<Path>();
        for (FileIndex.Entry entry : missing.reversed()) {
            boolean inherited = !entry.keptFrom().isEmpty();
            String origin = inherited ? entry.keptFrom() : deployed.origin();
            boolean own = origin.equals(project.toString()) || (sameCheckout && !inherited);
            boolean stays =
                    own
                            ? untracked.test(entry)
                                    && !maintained.contains(directoryOf(entry.name()))
                                    && parentsOf(Path.of(entry.name())).noneMatch(rebuilt::contains)
                            : inherited || untracked.test(entry);
            if (stays || parents.contains(Path.of(entry.name()))) {
                kept.add(entry.withKeptFrom(own || origin.isEmpty() ? NO_CHECKOUT : origin));
                parents.add(directoryOf(entry.name()));
            }
        }
        return kept.reversed();
    }

    /// The ignored directories that still have deployed files at any depth, such as the output of a build.
    private static Set<Path> rebuiltDirectories(
            FileIndex index, Set<Path> maintained, Predicate<FileIndex.Entry> untracked) {
        var occupied = new HashSet<>(maintained);
        maintained.stream().flatMap(KeptFiles::parentsOf).forEach(occupied::add);
        return index.entries().stream()
                .filter(each -> occupied.contains(Path.of(each.name())))
                .filter(untracked)
                .map(each -> Path.of(each.name()))
                .collect(Collectors.toSet());
    }

    private static Stream<Path> parentsOf(Path path) {
        return IntStream.range(1, path.getNameCount()).mapToObj(count -> path.subpath(0, count));
    }

    /// Excludes what was left out on purpose, and what would be mixed into a local database.
    private boolean isMissing(FileIndex.Entry entry) {
        Path path = tree.locate(entry.name());
        if (tree.entries().containsKey(path)
                || tree.entries().containsKey(Path.of(DatabaseFiles.mainFile(path.toString())))
                || exempt.stream().anyMatch(path::startsWith)) {
            return false;
        }
        boolean attached = false;
        for (Path each = path; each != null && each.startsWith(root()); each = each.getParent()) {
            TarEntry present = tree.entries().get(each);
            if (present == null
                    ? Files.exists(each, LinkOption.NOFOLLOW_LINKS)
                    : present.type() != TarEntry.Type.DIRECTORY || isDatabase(each)) {
                return false;
            }
            attached |= present != null && !tree.isMountPoint(each);
        }
        return attached;
    }

    private boolean isDatabase(Path directory) {
        return DatabaseFiles.isDirectory(
                name -> tree.entries().containsKey(directory.resolve(name)));
    }

    /// Files that Git ignores, and those that it did not track in the other checkout that shipped them.
    private Predicate<FileIndex.Entry> untracked(FileIndex index) {
        Set<String> tracked = UntrackedFiles.tracked(root());
        Set<String> ignored =
                UntrackedFiles.ignored(
                        root(), index.entries().stream().map(this::gitName).toList());
        Shipment from = deployed.shipment();
        List<String> recorded = from == null || sameCheckout ? List.of() : from.untracked();
        boolean truncated = recorded.size() >= UntrackedFiles.MAX_RECORDED;
        Set<Path> sampled =
                recorded.stream()
                        .filter(name -> !ignored.contains(name))
                        .map(KeptFiles::directoryOf)
                        .collect(Collectors.toSet());
        return entry -> {
            String name = gitName(entry);
            return !tracked.contains(name)
                    && (ignored.contains(name)
                            || recorded.contains(name)
                            || (truncated
                                    && (tracked.isEmpty() || sampled.contains(directoryOf(name)))));
        };
    }

    private String gitName(FileIndex.Entry entry) {
        return root().relativize(tree.locate(entry.name()))
                + (entry.header().type() == TarEntry.Type.DIRECTORY ? "/" : "");
    }

    private Path root() {
        return tree.locate(ProjectMount.CONTENT);
    }

    private static Path directoryOf(String name) {
        return Path.of(name).resolveSibling("");
    }
}
