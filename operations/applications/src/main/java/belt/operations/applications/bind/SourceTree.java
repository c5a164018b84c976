package belt.operations.applications.bind;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.tar.TarEntry;
import belt.model.ProjectMount;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// Lists the source of a bind and checks its links, without reading any file.
final class SourceTree {
    /// How a path inside the source is shipped.
    enum Treatment {
        INCLUDE,
        EXCLUDE,
        /// It is shipped, but is not part of the version.
        SEED,
        /// The volume already has its own copy.
        SEEDED
    }

    /// A smaller source is uploaded as a whole.
    private static final long LARGE_BYTES = 16 << 20;

    private final Bind bind;
    private final Path root;
    private final Set<Path> covered;
    private final boolean data;
    private final Map<Path, TarEntry> entries = new TreeMap<>();
    private final List<String> omitted = new ArrayList<>();
    private final Set<Path> mountPoints = new HashSet<>();
    private final Function<Path, Treatment> treatment;
    private final Set<Path> seeds = new TreeSet<>();
    private final Map<Path, FileTime> changeTimes = new HashMap<>();

    /// @param root the bind's source, or a directory above or below it
    /// @param covered paths that other mounts cover; only their mount points are listed
    /// @param data whether the whole source is shipped only once
    SourceTree(
            Bind bind,
            Path root,
            Set<Path> covered,
            boolean data,
            Function<Path, Treatment> treatment) {
        this.treatment = treatment;
        this.bind = bind;
        this.root = root;
        this.covered = covered;
        this.data = data;
        if (Files.notExists(root, LinkOption.NOFOLLOW_LINKS)) {
            addMountPoint(root);
        } else {
            visit(root);
        }
        covered.stream().filter(path -> path.startsWith(root)).forEach(this::addMountPoint);
    }

    boolean isLarge() {
        return sizeBytes() >= LARGE_BYTES;
    }

    long sizeBytes() {
        return entries.values().stream().mapToLong(TarEntry::sizeBytes).sum();
    }

    /// Copies the content that a file had when it was listed.
    void copy(Path file, OutputStream out) throws IOException {
        try (InputStream in = open(file)) {
            in.transferTo(out);
        }
        if (!Files.getAttribute(file, "unix:ctime").equals(changeTimes.get(file))) {
            throw changed(file);
        }
    }

    InputStream open(Path file) {
        long sizeBytes = Objects.requireNonNull(entries.get(file)).sizeBytes();
        if (sizeBytes == 0) {
            return InputStream.nullInputStream();
        }
        try {
            if (Files.size(file) != sizeBytes) {
                throw changed(file);
            }
            return Files.newInputStream(file);
        } catch (IOException e) {
            throw bind.invalid(
                    BindProblem.UNREADABLE, file, "cannot be read: " + FileFailure.reason(e));
        }
    }

    BeltException changed(Path path) {
        return bind.invalid(BindProblem.UNREADABLE, path, "has changed since the plan was made");
    }

    /// By local path, parents first.
    Map<Path, TarEntry> entries() {
        return entries;
    }

    /// Whether an entry was added for a mount, and has no local owner or mode.
    boolean isMountPoint(Path path) {
        return mountPoints.contains(path);
    }

    /// The outermost paths that are seeded once.
    Set<Path> seeds() {
        return seeds;
    }

    boolean isInSeed(Path path) {
        return seeds.stream().anyMatch(path::startsWith);
    }

    List<String> omitted() {
        return omitted;
    }

    private void visit(Path path) {
        try {
            Path real = path.equals(root) ? resolveRoot() : path;
            Map<String, Object> stat =
                    Files.readAttributes(
                            real, "unix:mode,uid,gid,size,ctime", LinkOption.NOFOLLOW_LINKS);
            int mode = (int) stat.getOrDefault("mode", 0);
            TarEntry.Type type =
                    switch (mode & 0170000) {
                        case 0100000 -> TarEntry.Type.FILE;
                        case 0040000 -> TarEntry.Type.DIRECTORY;
                        case 0120000 -> TarEntry.Type.SYMBOLIC_LINK;
                        default -> TarEntry.Type.OTHER;
                    };
            if (type == TarEntry.Type.OTHER) {
                if (path.equals(root)) {
                    throw bind.invalid(
                            BindProblem.UNREADABLE, path, "is not a regular file or directory");
                }
                omitted.add(bind.relative(path));
                return;
            }
            long size = type == TarEntry.Type.FILE ? (long) stat.getOrDefault("size", 0L) : 0;
            entries.put(
                    path,
                    new TarEntry(
                            name(path),
                            type,
                            mode & 07777,
                            size,
                            Instant.EPOCH,
                            type == TarEntry.Type.SYMBOLIC_LINK ? linkTarget(path) : "",
                            (int) stat.getOrDefault("uid", 0),
                            (int) stat.getOrDefault("gid", 0)));
            if (type == TarEntry.Type.FILE) {
                changeTimes.put(path, (FileTime) Objects.requireNonNull(stat.get("ctime")));
            } else if (type == TarEntry.Type.DIRECTORY) {
                try (Stream<Path> children = Files.list(path)) {
                    children.filter(child -> !covered.contains(child))
                            .sorted()
                            .forEach(this::visitChild);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw bind.invalid(
                    BindProblem.UNREADABLE, path, "cannot be read: " + FileFailure.reason(e));
        }
    }

    /// `.belt` holds the cluster's keys, and `.git` changes without any change to the application.
    private void visitChild(Path path) {
        if (path.endsWith(".belt") || (!data && path.endsWith(".git"))) {
            omitted.add(bind.relative(path));
            return;
        }
        Treatment how = treatment.apply(path);
        if ((how == Treatment.SEED || how == Treatment.SEEDED) && !isInSeed(path)) {
            seeds.add(path);
        }
        if (how == Treatment.INCLUDE || how == Treatment.SEED) {
            visit(path);
        }
    }

    private Path resolveRoot() throws IOException {
        Path real = root.toRealPath();
        Path project = bind.project().toRealPath();
        if (!real.startsWith(project)
                && !real.equals(project.resolve(bind.project().relativize(root)).normalize())) {
            throw outside(root, real);
        }
        return real;
    }

    /// Links are shipped as links, and the container resolves them. In a writable source, containers may have created links to anywhere.
    private String linkTarget(Path link) throws IOException {
        Path target = Files.readSymbolicLink(link);
        Path resolved = link.resolveSibling(target).normalize();
        boolean inContainer =
                target.isAbsolute()
                        && (resolved.startsWith(bind.mount().target())
                                || resolved.startsWith("/dev")
                                || Files.notExists(resolved));
        if (!data
                && bind.mount().readOnly()
                && !inContainer
                && !resolved.startsWith(bind.project())
                && !resolved.startsWith(root)) {
            throw outside(link, target);
        }
        return target.toString();
    }

    private BeltException outside(Path link, Path target) {
        return bind.invalid(
                BindProblem.LINK,
                link,
                "is a link to " + target + ", which is outside the project");
    }

    private void addMountPoint(Path path) {
        for (Path each = path; each != null && each.startsWith(root); each = each.getParent()) {
            if (entries.containsKey(each)) {
                continue;
            }
            mountPoints.add(each);
            entries.put(
                    each,
                    new TarEntry(
                            name(each),
                            Files.isRegularFile(each)
                                    ? TarEntry.Type.FILE
                                    : TarEntry.Type.DIRECTORY,
                            0755,
                            0,
                            Instant.EPOCH,
                            ""));
        }
    }

    /// The local path of an entry.
    Path locate(String name) {
        return root.resolve(Path.of(ProjectMount.CONTENT).relativize(Path.of(name)));
    }

    private String name(Path path) {
        return Path.of(ProjectMount.CONTENT).resolve(root.relativize(path)).toString();
    }
}
