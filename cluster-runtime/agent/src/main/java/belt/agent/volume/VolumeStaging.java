package belt.agent.volume;

import belt.agent.bind.AdoptedContent;
import belt.agent.sqlite.LogCheckpoint;
import belt.agent.volume.CopyStore.Copy;
import belt.core.BeltException;
import belt.engine.EngineVolume;
import belt.engine.VolumeCatalog;
import belt.linux.Command;
import belt.model.CopyMetadata;
import belt.model.CopyMetadata.State;
import belt.model.ProjectMount;
import belt.model.StagedCopy;
import belt.model.VolumeIdentity;
import belt.model.VolumeWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stages, activates and retains copies of volumes. Data changes its role only by an atomic rename.
public final class VolumeStaging {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeStaging.class);

    private final VolumeCatalog catalog;
    private final VolumeStorage storage;
    private final InstantSource clock;

    VolumeStaging(VolumeCatalog catalog, VolumeStorage storage, InstantSource clock) {
        this.catalog = catalog;
        this.storage = storage;
        this.clock = clock;
    }

    /// Begins a copy, and discards the earlier incomplete copies of the volume: their writers can no longer seal them.
    ///
    /// @param labels for the engine's volume, if activation has to create it
    public StagedCopy stage(String volume, VolumeIdentity identity, Map<String, String> labels)
            throws InterruptedException {
        String purpose = "stage a copy of volume " + volume;
        if (ProjectMount.isNodePath(volume)) {
            return storage.locked(purpose, () -> NodePath.of(volume).stage(identity));
        }
        storage.change(
                purpose,
                () -> {
                    ClaimedPaths.requireDisk(catalog.dataRoot());
                    requireReplaceable(volume);
                    requireNewIdentity(volume, identity);
                    findAdopted(volume, identity).ifPresent(AdoptedRestore::requireReplaceable);
                    for (Copy copy : storage.store().list()) {
                        if (copy.metadata().volume().equals(volume)
                                && copy.metadata().state() == State.INCOMPLETE) {
                            storage.store().remove(copy);
                        }
                    }
                });
        storage.emptyTrash();
        return storage.locked(
                purpose,
                () -> {
                    Path data =
                            Files.createDirectory(
                                    storage.store()
                                            .add(
                                                    new CopyMetadata(
                                                            volume,
                                                            labels,
                                                            State.INCOMPLETE,
                                                            clock.instant(),
                                                            null,
                                                            identity,
                                                            Duration.ZERO))
                                            .data());
                    Files.setPosixFilePermissions(
                            data, PosixFilePermissions.fromString("rwxr-xr-x"));
                    return new StagedCopy(data.toString(), data.toFile().getUsableSpace());
                });
    }

    /// Writes a staged copy to disk and marks it complete. Only then may a claim name it.
    public void seal(String volume, VolumeIdentity identity) throws InterruptedException {
        String purpose = "seal the copy of volume " + volume;
        if (ProjectMount.isNodePath(volume)) {
            storage.change(purpose, () -> NodePath.of(volume).seal(identity));
            return;
        }
        Path data = storage.locked(purpose, () -> requireStaged(volume, identity).data());
        prepareAdopted(volume, identity, data);
        Command.of("sync", "-f", data.toString()).within(VolumeStorage.DISK_TIMEOUT).output();
        storage.change(
                purpose,
                () -> {
                    Copy copy = requireStaged(volume, identity);
                    if (copy.metadata().state() == State.INCOMPLETE) {
                        copy.update(copy.metadata().withState(State.STAGED));
                    }
                });
    }

    /// Does the slow part of {@link #restage} in advance, without the lock.
    void prepareRestage(String volume, String id, VolumeIdentity identity)
            throws InterruptedException {
        Path data =
                storage.locked(
                        "stage copy " + id + " of volume " + volume,
                        () -> requireComplete(volume, id).data());
        prepareAdopted(volume, identity, data);
    }

    /// Stages a complete copy under a new identity, which is the only way to activate a retained copy.
    public void restage(String volume, String id, VolumeIdentity identity)
            throws InterruptedException {
        storage.change(
                "stage copy " + id + " of volume " + volume,
                () -> {
                    if (findStaged(volume, identity)
                            .filter(each -> each.id().equals(id))
                            .isPresent()) {
                        return;
                    }
                    requireReplaceable(volume);
                    requireNewIdentity(volume, identity);
                    Copy copy = requireComplete(volume, id);
                    prepareAdopted(volume, identity, copy.data());
                    storage.cancelActivation(copy);
                    copy.update(copy.metadata().withState(State.RETAINED).withStaged(identity));
                });
    }

    /// Deletes a staged copy that no claim will name. A retained copy stays retained.
    public void discard(String volume, VolumeIdentity identity) throws InterruptedException {
        emptyTrash(moveToTrash(volume, identity));
    }

    /// The same without waiting until the files are deleted.
    void discardInBackground(String volume, VolumeIdentity identity) throws InterruptedException {
        emptyTrashInBackground(moveToTrash(volume, identity));
    }

    void emptyTrashInBackground(List<StagingDirectory> discarded) {
        Thread.ofVirtual()
                .name("volume-trash")
                .start(() -> {
                    try {
                        emptyTrash(discarded);
                    } catch (BeltException e) {
                        LOG.warn("{}", e.getMessage());
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    private void emptyTrash(List<StagingDirectory> discarded) throws InterruptedException {
        storage.emptyTrash();
        for (StagingDirectory directory : discarded) {
            directory.emptyTrash();
        }
    }

    private List<StagingDirectory> moveToTrash(String volume, VolumeIdentity identity)
            throws InterruptedException {
        var discarded = new ArrayList<StagingDirectory>();
        storage.change(
                "discard the copy of volume " + volume,
                () -> {
                    if (ProjectMount.isNodePath(volume)) {
                        discarded.add(NodePath.of(volume).discard(identity));
                    }
                    Optional<AdoptedRestore> adopted = findAdopted(volume, identity);
                    if (adopted.isPresent()) {
                        discarded.add(adopted.get().discard());
                    }
                    Optional<Copy> copy = findStaged(volume, identity);
                    if (copy.isPresent() && copy.get().metadata().state() != State.RETAINED) {
                        storage.delete(copy.get());
                    }
                });
        return discarded;
    }

    /// The running containers that write to the path of the node that a copy would replace: a claimed one, or an adopted original.
    List<VolumeWriter> pathWriters(String volume, VolumeIdentity identity)
            throws InterruptedException {
        return storage.locked(
                "find the containers that use volume " + volume,
                () -> {
                    if (ProjectMount.isNodePath(volume)) {
                        return writersOf(NodePath.of(volume));
                    }
                    Optional<AdoptedRestore> adopted = findAdopted(volume, identity);
                    return adopted.isEmpty()
                            ? List.of()
                            : writersOf(new NodePath(adopted.get().original()));
                });
    }

    /// Replaces a claimed path of the node with its sealed copy. Such a path has no identity, so its claim cannot name the copy.
    void replacePath(String claim, VolumeIdentity identity) throws InterruptedException {
        if (!ProjectMount.isNodePath(claim)) {
            throw VolumeStorage.conflict(claim + " is not a path of the node");
        }
        storage.change(
                "restore " + claim,
                () -> {
                    NodePath path = NodePath.of(claim);
                    requireNoWriter(path);
                    for (VolumeWriter writer : catalog.taskWriters()) {
                        if (writer.isBind() && path.contains(Path.of(writer.source()))) {
                            new LogCheckpoint(catalog).runIfReadable(writer.container());
                            catalog.removeStopped(writer.container());
                        }
                    }
                    path.activate(identity);
                });
    }

    /// A container that mounts a database file has its write-ahead log, which would corrupt any other copy of the database.
    private void removeStoppedUsers(String volume) throws InterruptedException {
        if (volume.contains(ProjectMount.VOLUME_INFIX) && !catalog.mounted().contains(volume)) {
            for (VolumeWriter writer : catalog.taskWriters()) {
                if (writer.source().equals(volume)) {
                    new LogCheckpoint(catalog).runIfReadable(writer.container());
                    catalog.removeStopped(writer.container());
                }
            }
        }
    }

    boolean activate(String volume, VolumeIdentity identity) throws InterruptedException {
        return storage.locked(
                "activate the copy of volume " + volume,
                () -> {
                    Copy copy =
                            findStaged(volume, identity)
                                    .filter(each -> each.metadata().state() != State.INCOMPLETE)
                                    .orElse(null);
                    if (copy == null) {
                        Optional<EngineVolume> present = catalog.find(volume);
                        return present.isPresent()
                                && identity.equals(storage.identityOf(present.get()));
                    }
                    requireReplaceable(volume);
                    EngineVolume target =
                            catalog.create(volume, copy.metadata().labels(), Map.of());
                    removeStoppedUsers(volume);
                    // Their files, such as a write-ahead log, belong to the previous data.
                    catalog.removeExitedTasks(volume);
                    Optional<AdoptedRestore> adopted = findAdopted(volume, identity);
                    if (adopted.isPresent()) {
                        requireUnmounted(volume);
                        requireNoWriter(new NodePath(adopted.get().original()));
                        adopted.get().exchange(copy.data());
                    }
                    retainContent(target, false);
                    // The identity takes effect with the rename: see identityOf.
                    new IdentityFile(identity, false).write(target.mountpoint());
                    CopyStore.rename(copy.data(), target.mountpoint());
                    storage.store().remove(copy);
                    LOG.info("volume {} now has copy {}", volume, identity.copy());
                    return true;
                });
    }

    /// Turns a volume that has moved away into a retained copy.
    ///
    /// @param identity the one that the volume must have; null if it must have none
    public void retire(String volume, @Nullable VolumeIdentity identity)
            throws InterruptedException {
        storage.change(
                "retain volume " + volume,
                () -> {
                    EngineVolume found = catalog.find(volume).orElse(null);
                    if (found == null) {
                        return;
                    }
                    if (!Objects.equals(identity, storage.identityOf(found))) {
                        if (identity != null && isRetained(volume, identity)) {
                            return; // by an earlier attempt, which left the empty volume
                        }
                        throw VolumeStorage.conflict(
                                "volume " + volume + " is no longer the copy that was replaced");
                    }
                    requireReplaceable(volume);
                    removeStoppedUsers(volume);
                    retainContent(found, true);
                    Files.createDirectory(found.mountpoint());
                    try {
                        catalog.remove(volume);
                    } catch (BeltException e) {
                        LOG.info("the empty volume {} stays: {}", volume, e.getMessage());
                    }
                });
    }

    private boolean isRetained(String volume, VolumeIdentity identity)
            throws IOException, InterruptedException {
        return storage.store().list().stream()
                .map(Copy::metadata)
                .anyMatch(copy -> copy.volume().equals(volume) && identity.equals(copy.former()));
    }

    /// Leaves a volume without `_data` and without an identity.
    ///
    /// @param evenIfEmpty undoing a move needs a copy of each of the task's volumes
    private void retainContent(EngineVolume volume, boolean evenIfEmpty)
            throws IOException, InterruptedException {
        requireUnmounted(volume.name());
        Path data = volume.mountpoint();
        VolumeIdentity former = storage.identityOf(volume);
        if (!evenIfEmpty && former == null && VolumeStorage.isEmpty(volume)) {
            Files.deleteIfExists(data);
        } else {
            Copy copy =
                    storage.store()
                            .add(
                                    CopyMetadata.retained(
                                            volume.name(),
                                            volume.labels(),
                                            clock.instant(),
                                            former));
            CopyStore.rename(data, copy.data());
            LOG.info(
                    "retaining the previous content of volume {} in {}",
                    volume.name(),
                    copy.data());
        }
        IdentityFile.delete(data);
    }

    /// Deletes a copy at the operator's request.
    public void remove(String volume, String id) throws InterruptedException {
        storage.change(
                "remove copy " + id + " of volume " + volume,
                () ->
                        storage.delete(
                                findCopy(volume, id)
                                        .orElseThrow(() ->
                                                VolumeStorage.conflict(
                                                        "volume "
                                                                + volume
                                                                + " has no copy "
                                                                + id))));
        storage.emptyTrash();
    }

    private Optional<Copy> findCopy(String volume, String id)
            throws IOException, InterruptedException {
        return storage.store().list().stream()
                .filter(copy -> copy.id().equals(id) && copy.metadata().volume().equals(volume))
                .findFirst();
    }

    private Copy requireComplete(String volume, String id)
            throws IOException, InterruptedException {
        return findCopy(volume, id)
                .filter(each -> each.metadata().state() != State.INCOMPLETE)
                .orElseThrow(() ->
                        VolumeStorage.conflict("volume " + volume + " has no complete copy " + id));
    }

    private Optional<Copy> findStaged(String volume, VolumeIdentity identity)
            throws IOException, InterruptedException {
        return storage.store().list().stream()
                .filter(copy -> VolumeStorage.isStagedAs(copy, volume, identity))
                .findFirst();
    }

    private Copy requireStaged(String volume, VolumeIdentity identity)
            throws IOException, InterruptedException {
        return findStaged(volume, identity)
                .orElseThrow(() ->
                        VolumeStorage.conflict(
                                "the staged copy of volume "
                                        + volume
                                        + " was removed, or another move or restore replaced it"));
    }

    /// A repeated request must not put a second copy under an identity that a claim may already name.
    private void requireNewIdentity(String volume, VolumeIdentity identity)
            throws IOException, InterruptedException {
        Optional<EngineVolume> present = catalog.find(volume);
        if ((present.isPresent() && identity.equals(storage.identityOf(present.get())))
                || storage.store().list().stream()
                        .anyMatch(copy -> copy.metadata().isNamedBy(volume, identity))) {
            throw VolumeStorage.conflict(
                    "volume "
                            + volume
                            + " already has a complete copy with the identity "
                            + identity.copy());
        }
    }

    /// Why a copy of a volume could not become its content again; empty if it could.
    Optional<String> findRevertObstacle(String volume) throws IOException, InterruptedException {
        try {
            requireReplaceable(volume);
            findAdopted(volume, VolumeIdentity.create())
                    .ifPresent(AdoptedRestore::requireReplaceable);
            return Optional.empty();
        } catch (BeltException.Conflict e) {
            return Optional.of(String.valueOf(e.getMessage()).split(";", 2)[0]);
        }
    }

    private void requireReplaceable(String name) throws IOException, InterruptedException {
        EngineVolume volume = catalog.find(name).orElse(null);
        if (volume == null) {
            return;
        }
        if (!volume.driver().equals("local") || !volume.options().isEmpty()) {
            throw VolumeStorage.conflict(
                    "volume "
                            + name
                            + " has a driver or options of its own, so its data cannot be replaced");
        }
        Path data = volume.mountpoint();
        if (VolumeStorage.isElsewhere(data)) {
            throw VolumeStorage.conflict(
                    data
                            + " is a symbolic link or on a file system of its own, so it cannot be replaced");
        }
    }

    private void requireUnmounted(String volume) throws InterruptedException {
        if (catalog.mounted().contains(volume)) {
            throw VolumeStorage.conflict("a running container mounts volume " + volume);
        }
    }

    private void requireNoWriter(NodePath path) throws IOException, InterruptedException {
        List<VolumeWriter> writers = writersOf(path);
        if (!writers.isEmpty()) {
            throw inUseBy(writers.getFirst());
        }
    }

    private List<VolumeWriter> writersOf(NodePath path) throws IOException, InterruptedException {
        var writers = new ArrayList<VolumeWriter>();
        for (VolumeWriter writer : catalog.writers()) {
            if (writer.isBind() && path.contains(Path.of(writer.source()))) {
                writers.add(writer);
            }
        }
        return writers;
    }

    static BeltException inUseBy(VolumeWriter user) {
        return VolumeStorage.conflict(
                user.isBind()
                        ? "the running container %s mounts %s"
                                .formatted(user.container(), user.source())
                        : "container %s uses volume %s without a claim"
                                .formatted(user.container(), user.source()));
    }

    private void prepareAdopted(String volume, VolumeIdentity identity, Path copy)
            throws InterruptedException {
        try {
            Optional<AdoptedRestore> adopted = findAdopted(volume, identity);
            if (adopted.isPresent()) {
                adopted.get().prepare(copy);
            }
        } catch (IOException e) {
            throw VolumeStorage.failure("prepare the adopted path of volume " + volume, e);
        }
    }

    private Optional<AdoptedRestore> findAdopted(String volume, VolumeIdentity identity)
            throws IOException, InterruptedException {
        Path data = catalog.find(volume).map(EngineVolume::mountpoint).orElse(null);
        Path original = data == null ? null : new AdoptedContent(data).find().orElse(null);
        if (data == null || original == null) {
            return Optional.empty();
        }
        var all = new ArrayList<Path>();
        for (EngineVolume each : catalog.list()) {
            new AdoptedContent(each.mountpoint()).find().ifPresent(all::add);
        }
        return Optional.of(new AdoptedRestore(data, original, all, identity.copy()));
    }
}
