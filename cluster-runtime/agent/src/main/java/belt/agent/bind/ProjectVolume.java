package belt.agent.bind;

import belt.core.AtomicFile;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.model.ProjectMount;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A volume that replaces a writable bind. Containers see only its entry `content`, which appears atomically when the volume is seeded. The record
/// of shipped files is in the volume too, so that it follows moves and restores. Callers serialize its use.
///
/// @param data the volume's data directory
record ProjectVolume(Path data, Layers layers, InstantSource clock) {
    private static final RecordCodec<Shipped> CODEC = RecordCodec.of(Shipped.class);
    private static final int MAX_SERVICES = 200;

    /// Without a record, every existing file counts as written by a container.
    private static final Shipped UNKNOWN =
            new Shipped("", List.of(), List.of(), List.of(), "", false);

    /// @param image the version that was applied last; empty during an update
    /// @param pending the entries of an update that has not finished
    /// @param services the version with which each service last started, the most recent last
    /// @param origin the project directory from which the entries came
    /// @param temporary whether a temporary user applied the version, and no service has been deployed with it since
    public record Shipped(
            String image,
            List<TreeEntry> entries,
            List<TreeEntry> pending,
            List<Started> services,
            String origin,
            boolean temporary) {}

    public record Started(String service, String image, long revision) {}

    /// Seeds or updates the volume. A service that merely restarts does not undo the newer version of another service.
    /// A temporary user always gets its own version, which lasts until a service is updated or restarted by an operator.
    void provide(ProjectMount mount, FileUser user) throws IOException, InterruptedException {
        Path content = data.resolve(ProjectMount.CONTENT);
        List<Started> started =
                user.temporary()
                        ? List.of()
                        : List.of(new Started(user.service(), mount.version(), user.revision()));
        if (Files.notExists(content, LinkOption.NOFOLLOW_LINKS)) {
            try (Staging staging = staging()) {
                unpack(mount, staging);
                staging.publish(content);
                save(
                        new Shipped(
                                mount.version(),
                                staging.entries(),
                                List.of(),
                                started,
                                mount.origin(),
                                user.temporary()));
            }
            return;
        }
        if (mount.seedOnly()) {
            return;
        }
        Shipped last = load();
        Optional<Started> previous =
                last.services().stream()
                        .filter(each ->
                                each.service().equals(user.service())
                                        && each.image().equals(mount.version()))
                        .findFirst();
        boolean known = last.pending().isEmpty() && previous.isPresent();

        boolean current = last.image().equals(mount.version());
        if (known
                && (previous.orElseThrow().revision() >= user.revision()
                        || (!last.temporary() && !current))) {
            return;
        }
        boolean temporary =
                current ? last.temporary() && (known || user.temporary()) : user.temporary();
        List<TreeEntry> entries = current ? last.entries() : update(mount, last);
        Stream<Started> others =
                last.services().stream()
                        .skip(last.services().size() < MAX_SERVICES ? 0 : 1)
                        .filter(each -> !each.service().equals(user.service()));
        save(
                new Shipped(
                        mount.version(),
                        entries,
                        List.of(),
                        Stream.concat(others, started.stream()).toList(),
                        mount.origin(),
                        temporary));
    }

    private List<TreeEntry> update(ProjectMount mount, Shipped last)
            throws IOException, InterruptedException {
        try (Staging staging = staging()) {
            unpack(mount, staging);
            staging.sync();
            NavigableMap<String, TreeEntry> before = applied(last);
            save(
                    new Shipped(
                            "",
                            List.copyOf(before.values()),
                            staging.entries(),
                            last.services(),
                            last.origin(),
                            last.temporary()));
            TreeUpdate.Result result =
                    new TreeUpdate(
                                    new ConfinedTree(data),
                                    staging,
                                    clock.instant(),
                                    !mount.origin().isEmpty()
                                            && mount.origin().equals(last.origin()),
                                    mount,
                                    seeded(mount, last))
                            .apply(before);
            ConflictFile.write(data, result.conflicts());
            staging.sync();
            return result.entries();
        }
    }

    /// The data paths that were shipped before or that containers have filled. The content of an interrupted seeding does not count.
    private Set<String> seeded(ProjectMount mount, Shipped last) throws IOException {
        var tree = new ConfinedTree(data);
        var seeded = new HashSet<String>();
        for (String path : mount.dataPaths()) {
            if (last.entries().stream().anyMatch(each -> each.path().equals(path))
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
            try (InputStream layer = layers.open(mount.image())) {
                staging.unpack(layer);
            }
        }
    }

    private Shipped load() throws IOException {
        if (!Files.isRegularFile(data.resolve("shipped"), LinkOption.NOFOLLOW_LINKS)) {
            return UNKNOWN;
        }
        try {
            return CODEC.decode(Files.readAllBytes(data.resolve("shipped")));
        } catch (NoSuchFileException | MalformedException _) {
            return UNKNOWN;
        }
    }

    private void save(Shipped shipped) throws IOException {
        AtomicFile.of(data.resolve("shipped")).write(CODEC.encode(shipped));
    }
}
