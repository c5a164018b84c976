package belt.agent.volume;

import belt.agent.bind.BindStatuses;
import belt.agent.volume.CopyStore.Copy;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.engine.EngineVolume;
import belt.engine.VolumeCatalog;
import belt.linux.Command;
import belt.model.CopyMetadata;
import belt.model.CopyMetadata.State;
import belt.model.InactiveCopy;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.SnapshotCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the data on this node. The storage's lock guards the history of bind mounts.
final class VolumeListing {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeListing.class);

    private @Nullable BindHistory binds;
    private final VolumeCatalog catalog;
    private final VolumeStorage storage;
    private final BindStatuses statuses = new BindStatuses();

    VolumeListing(VolumeCatalog catalog, VolumeStorage storage) {
        this.catalog = catalog;
        this.storage = storage;
    }

    boolean hasNewWrites() {
        return statuses.hasNewWrites();
    }

    NodeVolumes list() throws InterruptedException {
        return storage.locked(
                "list the volumes",
                () -> {
                    List<EngineVolume> all = catalog.list();
                    List<EngineVolume> local =
                            all.stream()
                                    .filter(VolumeStorage::isLocal)
                                    .sorted(Comparator.comparing(EngineVolume::name))
                                    .toList();
                    Set<String> mounted = local.isEmpty() ? Set.of() : catalog.mounted();
                    List<Copy> copies = storage.store().list();
                    var volumes = new ArrayList<LocalVolume>();
                    for (EngineVolume volume : local) {
                        Optional<IdentityFile> file;
                        try {
                            file = VolumeStorage.identityOf(volume, copies);
                        } catch (IOException e) {
                            LOG.warn(
                                    "reading the identity of volume {} failed: {}",
                                    volume.name(),
                                    e.toString());
                            volumes.add(new LocalVolume(volume.name(), false, null, false));
                            continue;
                        }
                        if (file.isPresent()) {
                            noteExternalData(volume);
                        }
                        volumes.add(
                                new LocalVolume(
                                        volume.name(),
                                        !mounted.contains(volume.name())
                                                && VolumeStorage.isEmpty(volume),
                                        file.map(IdentityFile::identity).orElse(null),
                                        file.filter(IdentityFile::superseded).isPresent(),
                                        statuses.conflicts(volume.name(), volume.mountpoint()),
                                        statuses.find(volume.name(), volume.mountpoint())
                                                .orElse(null)));
                    }
                    return new NodeVolumes(
                            volumes,
                            copies.stream()
                                    .map(Copy::metadata)
                                    .filter(each -> each.state() != State.INCOMPLETE)
                                    .map(CopyMetadata::volume)
                                    .distinct()
                                    .sorted()
                                    .toList(),
                            paths(all),
                            null,
                            snapshots(copies));
                });
    }

    private static List<SnapshotCopy> snapshots(List<Copy> copies) {
        var found = new ArrayList<SnapshotCopy>();
        for (Copy copy : copies) {
            CopyMetadata.Snapshot snapshot = copy.metadata().snapshot();
            if (snapshot != null && copy.metadata().state() != State.INCOMPLETE) {
                found.add(
                        new SnapshotCopy(
                                copy.id(),
                                copy.metadata().created(),
                                snapshot.pause(),
                                snapshot.bytes()));
            }
        }
        found.sort(Comparator.comparing(SnapshotCopy::id));
        return found;
    }

    /// See {@link NodeVolumes#paths}. It includes the volumes of plugins that store data on the node.
    private List<String> paths(List<EngineVolume> all) throws InterruptedException {
        if (binds == null) {
            binds = new BindHistory(catalog.dataRoot().resolve("belt-binds"));
        }
        VolumeCatalog.Mounts mounts = catalog.mounts();
        var paths = new TreeSet<>(binds.update(mounts.writableBinds()));
        for (EngineVolume volume : all) {
            boolean holdsData =
                    volume.driver().equals("local")
                            ? VolumeStorage.ANONYMOUS.matcher(volume.name()).matches()
                                    && !mounts.taskVolumes().contains(volume.name())
                                    && Files.exists(volume.mountpoint())
                                    && !VolumeStorage.isEmpty(volume)
                            : volume.driver().contains("local");
            if (holdsData) {
                paths.add(
                        volume.mountpoint().isAbsolute()
                                ? volume.mountpoint().toString()
                                : volume.name());
            }
        }
        return List.copyOf(paths);
    }

    /// The staged and retained copies. Measuring their sizes is given up after a few seconds.
    List<InactiveCopy> copies() throws InterruptedException {
        var listed = new ArrayList<InactiveCopy>();
        Deadline deadline = Deadline.in(Duration.ofSeconds(3));
        for (Copy copy :
                storage.locked("list the copies of volumes", () -> storage.store().list())) {
            listed.add(
                    new InactiveCopy(
                            copy.id(),
                            copy.metadata(),
                            copy.data().toString(),
                            sizeOf(copy.data(), deadline)));
        }
        return listed;
    }

    private static long sizeOf(Path directory, Deadline deadline) throws InterruptedException {
        try {
            return 1024
                    * Long.parseLong(
                            Command.of("du", "-sk", directory.toString())
                                    .within(deadline.left())
                                    .output()
                                    .split("\\s", 2)[0]);
        } catch (BeltException.OperationFailed _) {
            return -1;
        }
    }

    private static void noteExternalData(EngineVolume volume) {
        Path mark = IdentityFile.externalMark(volume.mountpoint());
        try {
            if (Files.notExists(mark)
                    && (volume.options().containsKey("device")
                            || VolumeStorage.isElsewhere(volume.mountpoint()))
                    && !VolumeStorage.isEmpty(volume)) {
                AtomicFile.of(mark).write("");
            }
        } catch (IOException e) {
            LOG.warn("writing {} failed: {}", mark, e.toString());
        }
    }
}
