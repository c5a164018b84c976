package belt.agent.volume;

import belt.agent.ingress.PortUsers;
import belt.core.BeltException;
import belt.engine.ComposeCatalog;
import belt.engine.DockerEngine;
import belt.engine.EngineVolume;
import belt.engine.VolumeCatalog;
import belt.model.DiskOrder;
import belt.model.InactiveCopy;
import belt.model.LocalVolume;
import belt.model.Mount;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.SnapshotCopy;
import belt.model.SnapshotCost;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The volumes of a Docker Engine and their identities. A daemon has one instance, so that all parts share one lock.
public final class EngineVolumes implements LocalVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(EngineVolumes.class);

    private final VolumeCatalog catalog;
    private final ComposeCatalog compose;
    private final PortUsers ports;
    private final VolumeStorage storage;
    private final VolumeListing listing;
    private final WriterListing writers;
    private final VolumeStaging staging;
    private final CopyExpiry expiry;
    private final SnapshotOrders snapshots;
    private final SlowOrders slowOrders = new SlowOrders();
    private final OfferedTrees exports = new OfferedTrees();
    private volatile @Nullable ClaimedPaths paths;

    /// The {@link NodeVolumes#paths} of the latest listing.
    private volatile List<String> written = List.of();

    public EngineVolumes(DockerEngine engine, InstantSource clock) {
        this(engine, clock, VolumeCopier.NONE);
    }

    public EngineVolumes(DockerEngine engine, InstantSource clock, VolumeCopier copier) {
        catalog = engine.volumes();
        compose = engine.compose();
        ports = new PortUsers(engine);
        storage = new VolumeStorage(catalog);
        listing = new VolumeListing(catalog, storage);
        writers = new WriterListing(catalog, storage);
        staging = new VolumeStaging(catalog, storage, clock);
        expiry = new CopyExpiry(storage);
        snapshots = new SnapshotOrders(catalog, storage, staging, copier, clock);
    }

    public VolumeStaging staging() {
        return staging;
    }

    public OfferedTrees exports() {
        return exports;
    }

    CopyExpiry expiry() {
        return expiry;
    }

    @Override
    public NodeVolumes list() throws InterruptedException {
        writers.preexisting(); // recorded with the first report, before any new sharing can begin
        NodeVolumes held = listing.list();
        if (paths == null) {
            paths = new ClaimedPaths(catalog.dataRoot().resolve("belt-claimed-paths"));
        }
        written = held.paths();
        return held;
    }

    /// Only a task that would create a missing directory is checked, so a backup can still be restored there.
    @Override
    public void verifyDirectories(ServiceSpec spec) throws InterruptedException {
        var service = new ServiceVolumes(spec);
        List<Mount> mounts = spec.container().mounts();
        ClaimedPaths known = paths;
        try {
            if (known != null && mounts.stream().anyMatch(Mount::createMountpoint)) {
                for (String claim : service.listed()) {
                    if (ProjectMount.isNodePath(claim)) {
                        known.verify(claim);
                    }
                }
            }
            for (Mount mount : mounts) {
                String device =
                        mount.volume() == null
                                ? ""
                                : mount.volume().driverOptions().getOrDefault("device", "");
                if (device.startsWith("/")
                        && !device.startsWith("/dev/")
                        && mount.isLocalVolume()
                        && service.lists(mount.source())) {
                    ClaimedPaths.requireDisk(Path.of(device));
                }
            }
            for (ServiceVolumes.VolumeMount mount : service.mounts()) {
                if (mount.plain() && mount.writable() && service.lists(mount.volume())) {
                    requireLastingRoot(mount.volume());
                }
            }
        } catch (IOException e) {
            throw VolumeStorage.failure("check the claimed directories of " + spec.name(), e);
        }
    }

    /// Data that is already in memory stays in use, so that it can be backed up or moved.
    private void requireLastingRoot(String volume) throws IOException, InterruptedException {
        Optional<Path> root = findDataRoot();
        try {
            if (root.isPresent()) {
                ClaimedPaths.requireDisk(root.get());
            }
        } catch (BeltException.Refused e) {
            if (list().volumes().stream()
                    .noneMatch(each ->
                            ServiceVolumes.matches(/* name= */ volume, /* volume= */ each.name())
                                    && !each.empty())) {
                throw e;
            }
        }
    }

    @Override
    public boolean hasNewWrites() {
        return listing.hasNewWrites();
    }

    @Override
    public void beforeContainerRemoval(VolumeCatalog.RemovalListener listener) {
        catalog.beforeRemoval(listener);
    }

    @Override
    public VolumeWriters writers() throws InterruptedException {
        return writers.list();
    }

    @Override
    public VolumeWriters survey() throws InterruptedException {
        VolumeWriters found = writers.list();
        return new VolumeWriters(
                found.running(), found.preexisting(), compose.containers(), ports.list());
    }

    /// The staged and retained copies.
    public List<InactiveCopy> copies() throws InterruptedException {
        return listing.copies();
    }

    @Override
    public boolean activate(String volume, VolumeIdentity identity) throws InterruptedException {
        return staging.activate(volume, identity);
    }

    @Override
    public boolean carryOut(DiskOrder order) throws InterruptedException {
        String volume = order.volume();
        return switch (order.kind()) {
            case CHECK_UNUSED -> isUnused(order);
            case RESTAGE -> {
                if (!slowOrders.advance(
                        order,
                        () ->
                                staging.prepareRestage(
                                        volume, order.retained(), identityOf(order)))) {
                    yield false;
                }
                staging.restage(volume, order.retained(), identityOf(order));
                yield true;
            }
            case REPLACE_PATH -> {
                staging.replacePath(volume, identityOf(order));
                yield true;
            }
            case DELETE ->
                    slowOrders.advance(
                            order, () -> new PreviewVolumes(catalog, storage).delete(order));
            case RETIRE -> {
                staging.retire(volume, order.identity());
                yield true;
            }
            case DISCARD -> {
                if (slowOrders.isBusy(volume)) {
                    yield false;
                }
                staging.discardInBackground(volume, identityOf(order));
                yield true;
            }
            case SNAPSHOT -> snapshots.advance(order);
            case CHECK_ACTIVE -> throw new BeltException.Bug("only the claims answer " + order);
        };
    }

    @Override
    public void whenOrderFinishes(Runnable listener) {
        snapshots.whenFinished(listener);
    }

    @Override
    public boolean keepSnapshots(SnapshotCopy.Wanted wanted) throws InterruptedException {
        return snapshots.keep(wanted);
    }

    public SnapshotCost snapshotCost(String volume) throws InterruptedException {
        return snapshots.measure(
                volume,
                volume.contains(ProjectMount.VOLUME_INFIX)
                        && listing.list()
                                .find(volume)
                                .filter(LocalVolume::hasOnlyShippedFiles)
                                .isPresent());
    }

    private static VolumeIdentity identityOf(DiskOrder order) {
        return Objects.requireNonNull(order.identity());
    }

    private boolean isUnused(DiskOrder order) throws InterruptedException {
        var users = new ArrayList<>(catalog.users(order.volume()));
        if (order.identity() != null) {
            users.addAll(staging.pathWriters(order.volume(), order.identity()));
        }
        for (VolumeWriter user : users) {
            if (!user.task() || !order.services().contains(user.service())) {
                throw VolumeStaging.inUseBy(user);
            }
        }
        return users.isEmpty();
    }

    @Override
    public boolean isExpiryDue() throws InterruptedException {
        return expiry.isExpiryDue();
    }

    @Override
    public void expire(Collection<VolumeClaim> claims, Set<String> endangered) {
        expiry.expire(claims, endangered);
        ClaimedPaths known = paths;
        try {
            if (known != null) {
                known.update(claims.stream().map(VolumeClaim::volume).toList(), written);
            }
        } catch (IOException e) {
            LOG.warn("recording the claimed directories failed, retrying later: {}", e.toString());
        }
    }

    /// The directory with a volume's files; empty if the volume does not exist, or has to be mounted first.
    public Optional<Path> findData(String volume) throws InterruptedException {
        return catalog.find(volume).flatMap(VolumeStorage::dataOf);
    }

    @Override
    public void identify(String volume, VolumeIdentity identity) throws InterruptedException {
        storage.change(
                "write the identity of volume " + volume,
                () -> {
                    Path data =
                            catalog.find(volume)
                                    .orElseThrow(() ->
                                            VolumeStorage.conflict(
                                                    "volume " + volume + " does not exist"))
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
        storage.change(
                "mark volume " + volume + " as superseded",
                () -> {
                    Optional<EngineVolume> found = catalog.find(volume);
                    if (found.isPresent() && identity.equals(storage.identityOf(found.get()))) {
                        new IdentityFile(identity, true).write(found.get().mountpoint());
                    }
                });
    }

    /// The engine's data directory; empty until the volumes have been listed.
    public Optional<Path> findDataRoot() {
        return storage.findDataRoot();
    }
}
