package belt.agent.volume;

import belt.agent.problem.AgentProblem;
import belt.agent.volume.CopyStore.Copy;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.FileFailure;
import belt.engine.DockerEngine;
import belt.engine.EngineVolume;
import belt.engine.VolumeCatalog;
import belt.linux.Command;
import belt.model.CopyMetadata;
import belt.model.CopyMetadata.State;
import belt.model.InactiveCopy;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.StagedCopy;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The volumes of a Docker Engine, with their identities and their staged and retained copies. Data changes its role only by an atomic
/// rename. One lock guards the directories; syncing, measuring and deleting data happen outside it. A daemon has one instance.
public final class EngineVolumes implements LocalVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(EngineVolumes.class);
    private static final Pattern ANONYMOUS = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern REMOTE_TYPES =
            Pattern.compile("nfs4?|cifs|smb3|ceph|(fuse\\.)?glusterfs|lustre|tmpfs");
    private static final Duration EXPIRY_INTERVAL = Duration.ofMinutes(10);
    private static final Duration DISK_TIMEOUT = Duration.ofHours(1);

    private final VolumeCatalog catalog;
    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicReference<Deadline> nextExpiry =
            new AtomicReference<>(Deadline.in(EXPIRY_INTERVAL));
    private volatile @Nullable CopyStore store;
    private @Nullable BindHistory binds;

    public EngineVolumes(DockerEngine engine, InstantSource clock) {
        this.catalog = engine.volumes();
        this.clock = clock;
    }

    @Override
    public NodeVolumes list() throws InterruptedException {
        return locked(
                "list the volumes",
                () -> {
                    List<EngineVolume> all = catalog.list();
                    List<EngineVolume> local =
                            all.stream()
                                    .filter(EngineVolumes::isLocal)
                                    .sorted(Comparator.comparing(EngineVolume::name))
                                    .toList();
                    Set<String> mounted = local.isEmpty() ? Set.of() : catalog.mounted();
                    List<Copy> copies = store().list();
                    var volumes = new ArrayList<LocalVolume>();
                    for (EngineVolume volume : local) {
                        Optional<IdentityFile> file;
                        try {
                            file = identityOf(volume, copies);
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
                                        !mounted.contains(volume.name()) && isEmpty(volume),
                                        file.map(IdentityFile::identity).orElse(null),
                                        file.filter(IdentityFile::superseded).isPresent()));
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
                            paths(all));
                });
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
                            ? ANONYMOUS.matcher(volume.name()).matches()
                                    && !mounts.taskVolumes().contains(volume.name())
                                    && Files.exists(volume.mountpoint())
                                    && !isEmpty(volume)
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

    /// The directory with a volume's files; empty if the volume does not exist, or has to be mounted first.
    public Optional<Path> findData(String volume) throws InterruptedException {
        return catalog.find(volume).flatMap(EngineVolumes::dataOf);
    }

    @Override
    public void identify(String volume, VolumeIdentity identity) throws InterruptedException {
        change(
                "write the identity of volume " + volume,
                () -> {
                    Path data =
                            catalog.find(volume)
                                    .orElseThrow(
                                            () -> conflict("volume " + volume + " does not exist"))
                                    .mountpoint();
                    if (Files.notExists(data)) { // an activation was interrupted
                        IdentityFile.delete(data);
                        Files.createDirectories(data);
                    }
                    new IdentityFile(identity, false).write(data);
                    Files.deleteIfExists(IdentityFile.externalMark(data));
                });
    }

    @Override
    public void markSuperseded(String volume, VolumeIdentity identity) throws InterruptedException {
        change(
                "mark volume " + volume + " as superseded",
                () -> {
                    Optional<EngineVolume> found = catalog.find(volume);
                    if (found.isPresent() && identity.equals(identityOf(found.get()))) {
                        new IdentityFile(identity, true).write(found.get().mountpoint());
                    }
                });
    }

    /// Begins a copy, and discards the earlier incomplete copies of the volume: their writers can no longer seal them.
    ///
    /// @param labels for the engine's volume, if activation has to create it
    public StagedCopy stage(String volume, VolumeIdentity identity, Map<String, String> labels)
            throws InterruptedException {
        String purpose = "stage a copy of volume " + volume;
        change(
                purpose,
                () -> {
                    requireReplaceable(volume);
                    requireNewIdentity(volume, identity);
                    for (Copy copy : store().list()) {
                        if (copy.metadata().volume().equals(volume)
                                && copy.metadata().state() == State.INCOMPLETE) {
                            store().remove(copy);
                        }
                    }
                });
        emptyTrash();
        return locked(
                purpose,
                () -> {
                    Path data =
                            Files.createDirectory(
                                    store().add(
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
        Path data = locked(purpose, () -> requireStaged(volume, identity).data());
        Command.of("sync", "-f", data.toString()).within(DISK_TIMEOUT).output();
        change(
                purpose,
                () -> {
                    Copy copy = requireStaged(volume, identity);
                    if (copy.metadata().state() == State.INCOMPLETE) {
                        copy.update(copy.metadata().withState(State.STAGED));
                    }
                });
    }

    /// Stages a complete copy under a new identity, which is the only way to activate a retained copy.
    public void restage(String volume, String id, VolumeIdentity identity)
            throws InterruptedException {
        change(
                "stage copy " + id + " of volume " + volume,
                () -> {
                    requireReplaceable(volume);
                    requireNewIdentity(volume, identity);
                    Copy copy =
                            findCopy(volume, id)
                                    .filter(each -> each.metadata().state() != State.INCOMPLETE)
                                    .orElseThrow(() ->
                                            conflict(
                                                    "volume "
                                                            + volume
                                                            + " has no complete copy "
                                                            + id));
                    cancelActivation(copy);
                    copy.update(copy.metadata().withState(State.RETAINED).withStaged(identity));
                });
    }

    /// Deletes a staged copy that no claim will name. A retained copy stays retained.
    public void discard(String volume, VolumeIdentity identity) throws InterruptedException {
        change(
                "discard the copy of volume " + volume,
                () -> {
                    Optional<Copy> copy = findStaged(volume, identity);
                    if (copy.isPresent() && copy.get().metadata().state() != State.RETAINED) {
                        delete(copy.get());
                    }
                });
        emptyTrash();
    }

    @Override
    public boolean activate(String volume, VolumeIdentity identity) throws InterruptedException {
        return locked(
                "activate the copy of volume " + volume,
                () -> {
                    Copy copy =
                            findStaged(volume, identity)
                                    .filter(each -> each.metadata().state() != State.INCOMPLETE)
                                    .orElse(null);
                    if (copy == null) {
                        Optional<EngineVolume> present = catalog.find(volume);
                        return present.isPresent() && identity.equals(identityOf(present.get()));
                    }
                    requireReplaceable(volume);
                    EngineVolume target =
                            catalog.create(volume, copy.metadata().labels(), Map.of());
                    retainContent(target, false);
                    // The identity takes effect with the rename: see identityOf.
                    new IdentityFile(identity, false).write(target.mountpoint());
                    CopyStore.rename(copy.data(), target.mountpoint());
                    store().remove(copy);
                    LOG.info("volume {} now has copy {}", volume, identity.copy());
                    return true;
                });
    }

    /// Turns a volume that has moved away into a retained copy.
    ///
    /// @param identity the one that the volume must have; null if it must have none
    public void retire(String volume, @Nullable VolumeIdentity identity)
            throws InterruptedException {
        change(
                "retain volume " + volume,
                () -> {
                    EngineVolume found = catalog.find(volume).orElse(null);
                    if (found == null) {
                        return;
                    }
                    if (!Objects.equals(identity, identityOf(found))) {
                        throw conflict(
                                "volume " + volume + " is no longer the copy that was replaced");
                    }
                    requireReplaceable(volume);
                    retainContent(found, true);
                    Files.createDirectory(found.mountpoint());
                    try {
                        catalog.remove(volume);
                    } catch (BeltException e) {
                        LOG.info("the empty volume {} stays: {}", volume, e.getMessage());
                    }
                });
    }

    /// Leaves a volume without `_data` and without an identity.
    ///
    /// @param evenIfEmpty undoing a move needs a copy of each of the task's volumes
    private void retainContent(EngineVolume volume, boolean evenIfEmpty)
            throws IOException, InterruptedException {
        if (catalog.mounted().contains(volume.name())) {
            throw conflict("a running container mounts volume " + volume.name());
        }
        Path data = volume.mountpoint();
        VolumeIdentity former = identityOf(volume);
        if (!evenIfEmpty && former == null && isEmpty(volume)) {
            Files.deleteIfExists(data);
        } else {
            Copy copy =
                    store().add(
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

    /// The staged and retained copies. Measuring their sizes is given up after a few seconds.
    public List<InactiveCopy> copies() throws InterruptedException {
        var listed = new ArrayList<InactiveCopy>();
        Deadline deadline = Deadline.in(Duration.ofSeconds(3));
        for (Copy copy : locked("list the copies of volumes", () -> store().list())) {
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

    /// Deletes a copy at the operator's request.
    public void remove(String volume, String id) throws InterruptedException {
        change(
                "remove copy " + id + " of volume " + volume,
                () ->
                        delete(
                                findCopy(volume, id)
                                        .orElseThrow(() ->
                                                conflict(
                                                        "volume "
                                                                + volume
                                                                + " has no copy "
                                                                + id))));
        emptyTrash();
    }

    @Override
    public boolean isExpiryDue() throws InterruptedException {
        return Objects.requireNonNull(nextExpiry.get()).passed()
                && !locked("list the copies of volumes", () -> store().isEmpty());
    }

    @Override
    public void expire(Collection<VolumeClaim> claims, Set<String> endangered) {
        Deadline due = Objects.requireNonNull(nextExpiry.get());
        if (!due.passed() || !nextExpiry.compareAndSet(due, Deadline.in(EXPIRY_INTERVAL))) {
            return;
        }
        List<VolumeClaim> current = List.copyOf(claims);
        Thread.ofVirtual()
                .name("volume-expiry")
                .start(() -> {
                    try {
                        age(current, endangered, EXPIRY_INTERVAL);
                    } catch (BeltException e) {
                        LOG.warn("{}", e.getMessage());
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    /// Deletes the copies whose time had run out before, and adds to the age of the others. The wall clock plays no part, so neither a
    /// jump nor the time that the node was off or isolated counts.
    void age(Collection<VolumeClaim> claims, Set<String> endangered, Duration elapsed)
            throws InterruptedException {
        String purpose = "expire the copies of volumes";
        for (Copy copy : locked(purpose, () -> store().list())) {
            CopyMetadata metadata = copy.metadata();
            boolean expired = metadata.remaining().isZero();
            boolean needed =
                    claims.stream()
                                    .anyMatch(claim ->
                                            metadata.isNamedBy(claim.volume(), claim.identity()))
                            || (metadata.state() != State.INCOMPLETE
                                    && endangered.contains(metadata.volume()))
                            || (expired && isBeingWritten(copy));
            change(
                    purpose,
                    () -> {
                        if (!store().list().contains(copy)) {
                            return;
                        }
                        if (expired && !needed) {
                            LOG.info(
                                    "deleting copy {} of volume {}: it has expired",
                                    copy.id(),
                                    metadata.volume());
                            delete(copy);
                        } else {
                            store().saveAge(
                                            copy,
                                            needed ? Duration.ZERO : metadata.age().plus(elapsed));
                        }
                    });
        }
        change(purpose, () -> store().removeOrphans());
        emptyTrash();
    }

    private static boolean isBeingWritten(Copy copy) throws InterruptedException {
        return copy.metadata().state() == State.INCOMPLETE
                && !Command.of(
                                "find",
                                copy.data().toString(),
                                "-mindepth",
                                "1",
                                "-cmin",
                                "-360",
                                "-print",
                                "-quit")
                        .within(DISK_TIMEOUT)
                        .run()
                        .out()
                        .isEmpty();
    }

    private void delete(Copy copy) throws IOException, InterruptedException {
        cancelActivation(copy);
        store().remove(copy);
    }

    /// Deletes the identity file that an interrupted activation of this copy has left.
    private void cancelActivation(Copy copy) throws IOException, InterruptedException {
        Optional<Path> data =
                catalog.find(copy.metadata().volume())
                        .filter(EngineVolumes::isLocal)
                        .map(EngineVolume::mountpoint);
        if (data.isPresent()
                && IdentityFile.read(data.get())
                        .filter(file -> isStagedAs(copy, copy.metadata().volume(), file.identity()))
                        .isPresent()) {
            IdentityFile.delete(data.get());
        }
    }

    private @Nullable VolumeIdentity identityOf(EngineVolume volume)
            throws IOException, InterruptedException {
        return identityOf(volume, store().list()).map(IdentityFile::identity).orElse(null);
    }

    /// The file does not count while the data that it describes is among the copies: a crash came between the file and the rename.
    private static Optional<IdentityFile> identityOf(EngineVolume volume, List<Copy> copies)
            throws IOException {
        return IdentityFile.read(volume.mountpoint())
                .filter(file ->
                        Files.isDirectory(volume.mountpoint())
                                && !(Files.exists(IdentityFile.externalMark(volume.mountpoint()))
                                        && isEmpty(volume))
                                && copies.stream()
                                        .noneMatch(copy ->
                                                copy.metadata()
                                                        .isNamedBy(
                                                                volume.name(), file.identity())));
    }

    private static void noteExternalData(EngineVolume volume) {
        Path mark = IdentityFile.externalMark(volume.mountpoint());
        try {
            if (Files.notExists(mark)
                    && (volume.options().containsKey("device") || isElsewhere(volume.mountpoint()))
                    && !isEmpty(volume)) {
                AtomicFile.of(mark).write("");
            }
        } catch (IOException e) {
            LOG.warn("writing {} failed: {}", mark, e.toString());
        }
    }

    private static boolean isElsewhere(Path data) throws IOException {
        return Files.isSymbolicLink(data)
                || (Files.exists(data)
                        && !Files.getAttribute(data, "unix:dev")
                                .equals(
                                        Files.getAttribute(
                                                data.resolveSibling("..").normalize(),
                                                "unix:dev")));
    }

    private Optional<Copy> findCopy(String volume, String id)
            throws IOException, InterruptedException {
        return store().list().stream()
                .filter(copy -> copy.id().equals(id) && copy.metadata().volume().equals(volume))
                .findFirst();
    }

    private Optional<Copy> findStaged(String volume, VolumeIdentity identity)
            throws IOException, InterruptedException {
        return store().list().stream()
                .filter(copy -> isStagedAs(copy, volume, identity))
                .findFirst();
    }

    private static boolean isStagedAs(Copy copy, String volume, VolumeIdentity identity) {
        return copy.metadata().volume().equals(volume) && identity.equals(copy.metadata().staged());
    }

    private Copy requireStaged(String volume, VolumeIdentity identity)
            throws IOException, InterruptedException {
        return findStaged(volume, identity)
                .orElseThrow(() ->
                        conflict(
                                "the staged copy of volume "
                                        + volume
                                        + " was removed, or another move or restore replaced it"));
    }

    /// A repeated request must not put a second copy under an identity that a claim may already name.
    private void requireNewIdentity(String volume, VolumeIdentity identity)
            throws IOException, InterruptedException {
        Optional<EngineVolume> present = catalog.find(volume);
        if ((present.isPresent() && identity.equals(identityOf(present.get())))
                || store().list().stream()
                        .anyMatch(copy -> copy.metadata().isNamedBy(volume, identity))) {
            throw conflict(
                    "volume "
                            + volume
                            + " already has a complete copy with the identity "
                            + identity.copy());
        }
    }

    private void requireReplaceable(String name) throws IOException, InterruptedException {
        EngineVolume volume = catalog.find(name).orElse(null);
        if (volume == null) {
            return;
        }
        if (!volume.driver().equals("local") || !volume.options().isEmpty()) {
            throw conflict(
                    "volume "
                            + name
                            + " has a driver or options of its own, so its data cannot be replaced");
        }
        Path data = volume.mountpoint();
        if (isElsewhere(data)) {
            throw conflict(
                    data
                            + " is a symbolic link or on a file system of its own, so it cannot be replaced");
        }
    }

    private static boolean isLocal(EngineVolume volume) {
        return volume.driver().equals("local")
                && !ANONYMOUS.matcher(volume.name()).matches()
                && !REMOTE_TYPES.matcher(volume.options().getOrDefault("type", "")).matches();
    }

    private static Optional<Path> dataOf(EngineVolume volume) {
        String device = volume.options().get("device");
        if (!volume.driver().equals("local")) {
            return Optional.empty();
        }
        if (device == null) {
            return Optional.of(volume.mountpoint());
        }
        return volume.options().getOrDefault("o", "").matches("(.*,)?r?bind(,.*)?")
                ? Optional.of(Path.of(device))
                : Optional.empty();
    }

    /// A volume that cannot be read is not known to be empty.
    private static boolean isEmpty(EngineVolume volume) {
        Path data = dataOf(volume).orElse(null);
        if (data == null) {
            return false;
        }
        try (Stream<Path> entries = Files.list(data)) {
            return entries.findAny().isEmpty();
        } catch (NoSuchFileException _) {
            return Files.isDirectory(data.resolveSibling("."));
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    private CopyStore store() throws InterruptedException {
        CopyStore known = store;
        if (known == null) {
            known = new CopyStore(catalog, catalog.dataRoot());
            store = known;
        }
        return known;
    }

    private void emptyTrash() throws InterruptedException {
        try {
            store().emptyTrash();
        } catch (IOException e) {
            throw failure("delete removed copies of volumes", e);
        }
    }

    private interface Query<T> {
        T run() throws IOException, InterruptedException;
    }

    private interface Update {
        void run() throws IOException, InterruptedException;
    }

    private void change(String purpose, Update update) throws InterruptedException {
        locked(
                purpose,
                () -> {
                    update.run();
                    return true;
                });
    }

    private <T> T locked(String purpose, Query<T> query) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            return query.run();
        } catch (IOException | UncheckedIOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException(purpose);
            }
            throw failure(purpose, e);
        } finally {
            lock.unlock();
        }
    }

    private static BeltException failure(String purpose, Exception cause) {
        return new BeltException.OperationFailed(
                AgentProblem.VOLUME_COPY,
                "cannot " + purpose + ": " + FileFailure.reason(cause),
                cause);
    }

    private static BeltException conflict(String message) {
        return new BeltException.Conflict(AgentProblem.VOLUME_COPY, message);
    }
}
