package belt.agent.bind;

import belt.model.BindStatus;
import belt.model.DatabaseFiles;
import belt.model.FileConflict;
import belt.model.ProjectMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Inspects the volumes of bind mounts for the node's reports. Thread-safe.
public final class BindStatuses {
    /// Every report compares the files, so a larger volume counts as changed.
    private static final int MAX_ENTRIES = 1000;

    private static final long MAX_BYTES = 4 << 20;
    private static final int MAX_COPIES = 100;

    /// @param entries none if there are too many
    /// @param merged whether a second version has been applied
    private record Summary(
            List<Object> stamp,
            boolean merged,
            Set<String> unknownOriginals,
            boolean seedOnly,
            List<BindStatus.User> users,
            List<BindStatus.Copy> copies,
            NavigableMap<String, TreeEntry> entries) {}

    /// By data directory. The record of a large volume is expensive to read.
    private final Map<Path, Summary> summaries = new ConcurrentHashMap<>();

    /// The names of the volumes that were last found to be replaceable, by data directory.
    private final Map<Path, String> replaceable = new ConcurrentHashMap<>();

    /// @param data the volume's data directory
    public Optional<BindStatus> find(String volume, Path data) {
        Optional<BindStatus> status =
                volume.contains(ProjectMount.VOLUME_INFIX)
                        ? inspect(volume, data)
                        : Optional.empty();
        if (status.filter(BindStatus::isReplaceable).isPresent()) {
            replaceable.put(data, volume);
        } else {
            replaceable.remove(data);
        }
        return status;
    }

    /// The conflicts of a volume's last update. Version 0.4.0 did not record which of them are no edits: those of a first version, which
    /// come from an adoption, and those of files that it copied to another checkout.
    public List<FileConflict> conflicts(String volume, Path data) {
        if (!volume.contains(ProjectMount.VOLUME_INFIX)) {
            return List.of();
        }
        List<FileConflict> conflicts = ConflictFile.read(data);
        try {
            if (conflicts.isEmpty()) {
                return conflicts;
            }
            Summary summary = summary(volume, data);
            return conflicts.stream()
                    .map(each ->
                            !summary.merged() || summary.unknownOriginals().contains(each.path())
                                    ? new FileConflict(each.path(), each.copy(), true)
                                    : each)
                    .toList();
        } catch (IOException _) {
            return conflicts;
        }
    }

    /// Whether a container has written to a volume since it was found to be replaceable.
    public boolean hasNewWrites() {
        return replaceable
                .entrySet()
                .removeIf(each ->
                        inspect(each.getValue(), each.getKey())
                                .filter(BindStatus::isReplaceable)
                                .isEmpty());
    }

    private Optional<BindStatus> inspect(String volume, Path data) {
        Path content = data.resolve(ProjectMount.CONTENT);
        if (!Files.exists(content, LinkOption.NOFOLLOW_LINKS)) {
            summaries.remove(data);
            return Optional.empty();
        }
        try {
            Summary summary = summary(volume, data);
            return Optional.of(
                    new BindStatus(
                            summary.seedOnly(),
                            isUnchanged(new ConfinedTree(data), summary.entries()),
                            Files.isRegularFile(content, LinkOption.NOFOLLOW_LINKS)
                                    && Files.size(content) > 0,
                            summary.users(),
                            summary.copies()));
        } catch (IOException _) {
            // Adopted content has no record until its first task starts.
            return Optional.of(new BindStatus(false, false, false, List.of()));
        }
    }

    private Summary summary(String volume, Path data) throws IOException {
        BasicFileAttributes file =
                Files.readAttributes(
                        data.resolve(Shipped.FILE),
                        BasicFileAttributes.class,
                        LinkOption.NOFOLLOW_LINKS);
        List<Object> stamp = List.of(file.fileKey(), file.lastModifiedTime(), file.size());
        Summary summary = summaries.get(data);
        if (summary == null || !summary.stamp().equals(stamp)) {
            Shipped shipped = ShippedFile.read(data, volume);
            ShipmentHistory history = shipped.history();
            List<BindStatus.Copy> copies =
                    shipped.entries().stream()
                            .filter(each ->
                                    each.mode() == TreeEntry.UNKNOWN_MODE
                                            && history.copiedBack().containsKey(each.path()))
                            .limit(MAX_COPIES)
                            .map(each ->
                                    new BindStatus.Copy(
                                            each.path(),
                                            each.content(),
                                            history.copiedBack().getOrDefault(each.path(), "")))
                            .toList();
            // Copies, and files that only another checkout has shipped, are in no current image.
            boolean complete =
                    shipped.entries().stream()
                                    .noneMatch(each -> each.mode() == TreeEntry.UNKNOWN_MODE)
                            && !history.listings().isEmpty()
                            && history.listings().getLast().paths().size()
                                    >= shipped.entries().size();
            summary =
                    new Summary(
                            stamp,
                            history.versions().size() > 1,
                            history.unknownOriginals(),
                            history.seedOnly(),
                            history.users(),
                            copies,
                            TreeUpdate.byPath(
                                    complete && shipped.entries().size() <= MAX_ENTRIES
                                            ? shipped.entries()
                                            : List.of()));
            summaries.put(data, summary);
        }
        return summary;
    }

    private static boolean isUnchanged(ConfinedTree tree, NavigableMap<String, TreeEntry> entries) {
        try {
            if (entries.isEmpty()) {
                return !tree.hasContent(ProjectMount.CONTENT);
            }
            long sizeBytes = 0;
            for (String path : entries.keySet()) {
                sizeBytes += tree.find(path).map(PosixFileAttributes::size).orElse(0L);
            }
            return sizeBytes <= MAX_BYTES
                    && !DatabaseFiles.isFile(tree.head(ProjectMount.CONTENT))
                    && tree.matches(ProjectMount.CONTENT, entries);
        } catch (IOException _) {
            return false; // A container is changing the files.
        }
    }
}
