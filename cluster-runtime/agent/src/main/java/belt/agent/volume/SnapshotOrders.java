package belt.agent.volume;

import belt.agent.problem.AgentProblem;
import belt.agent.volume.CopyStore.Copy;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.engine.EngineVolume;
import belt.engine.VolumeCatalog;
import belt.model.CopyMetadata;
import belt.model.CopyMetadata.State;
import belt.model.DiskOrder;
import belt.model.SnapshotCopy;
import belt.model.SnapshotCost;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the snapshots that deployments order, in the background, and deletes those that the leader no longer wants. Callers serialize
/// {@link #keep} and {@link #advance}.
final class SnapshotOrders {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotOrders.class);

    /// @param error empty after a success
    private record Run(List<String> copies, Thread thread, CompletableFuture<String> error) {}

    private final VolumeCatalog catalog;
    private final VolumeStorage storage;
    private final VolumeStaging staging;
    private final VolumeCopier copier;
    private final InstantSource clock;

    /// By the order's id. A failure is remembered, so that a lost result does not pause the containers again.
    private final Map<String, Run> runs = new ConcurrentHashMap<>();

    private volatile String incarnation = "";
    private volatile Runnable finished = () -> {};

    SnapshotOrders(
            VolumeCatalog catalog,
            VolumeStorage storage,
            VolumeStaging staging,
            VolumeCopier copier,
            InstantSource clock) {
        this.catalog = catalog;
        this.storage = storage;
        this.staging = staging;
        this.copier = copier;
        this.clock = clock;
    }

    void whenFinished(Runnable listener) {
        finished = listener;
    }

    SnapshotCost measure(String volume, boolean onlyProjectFiles) throws InterruptedException {
        try {
            EngineVolume found = catalog.find(volume).orElse(null);
            if (found == null) {
                return SnapshotCost.impossible(volume, "its node does not have it");
            }
            boolean hasData = !onlyProjectFiles && !VolumeStorage.isEmpty(found);
            String obstacle = staging.findRevertObstacle(volume).orElse("");
            if (!obstacle.isEmpty() || !hasData) {
                return new SnapshotCost(
                        volume, obstacle, hasData, 0, found.mountpoint().toFile().getUsableSpace());
            }
            return copier.measure(volume, found.mountpoint());
        } catch (IOException e) {
            return SnapshotCost.impossible(volume, "it cannot be read: " + FileFailure.reason(e));
        }
    }

    /// Stops the work on other copies, and deletes them. One that a revert has staged is left to expire.
    ///
    /// @return whether a copy was deleted
    boolean keep(SnapshotCopy.Wanted wanted) throws InterruptedException {
        incarnation = wanted.incarnation();
        var busy = new HashSet<String>();
        runs.forEach((order, run) -> {
            boolean withdrawn = Collections.disjoint(run.copies(), wanted.ids());
            if (!run.error().isDone()) {
                busy.addAll(run.copies());
                if (withdrawn) {
                    run.thread().interrupt();
                }
            } else if (withdrawn) {
                runs.remove(order);
            }
        });
        boolean deleted =
                remove(copy -> {
                    CopyMetadata.Snapshot snapshot = copy.metadata().snapshot();
                    return snapshot != null
                            && snapshot.incarnation().equals(wanted.incarnation())
                            && copy.metadata().staged() == null
                            && !wanted.ids().contains(copy.id())
                            && !busy.contains(copy.id());
                });
        if (deleted) {
            staging.emptyTrashInBackground(List.of());
        }
        return deleted;
    }

    private boolean remove(Predicate<Copy> selected) throws InterruptedException {
        return storage.locked(
                "delete snapshots",
                () -> {
                    List<Copy> copies = storage.store().list().stream().filter(selected).toList();
                    for (Copy copy : copies) {
                        LOG.info(
                                "deleting snapshot {} of volume {}",
                                copy.id(),
                                copy.metadata().volume());
                        storage.store().remove(copy);
                    }
                    return !copies.isEmpty();
                });
    }

    /// Starts the work unless an earlier call has.
    ///
    /// @return whether the copies are complete
    /// @throws BeltException if the work has failed
    boolean advance(DiskOrder order) {
        Run run = runs.computeIfAbsent(order.id(), _ -> start(order));
        if (!run.error().isDone()) {
            return false;
        }
        String error = run.error().resultNow();
        if (!error.isEmpty()) {
            throw new BeltException.OperationFailed(AgentProblem.VOLUME_COPY, error);
        }
        return true;
    }

    private Run start(DiskOrder order) {
        List<String> copies = order.parts().stream().map(DiskOrder.Part::copy).toList();
        var error = new CompletableFuture<String>();
        Thread thread =
                Thread.ofVirtual()
                        .name("snapshot")
                        .start(() -> {
                            String problem = "";
                            try {
                                take(order.parts(), copies);
                            } catch (IOException | InterruptedException | RuntimeException e) {
                                problem =
                                        e instanceof BeltException || e instanceof IOException
                                                ? FileFailure.reason(e)
                                                : e.toString();
                                discard(copies);
                            }
                            error.complete(problem);
                            finished.run();
                        });
        return new Run(copies, thread, error);
    }

    private void discard(List<String> copies) {
        var _ = Thread.interrupted();
        try {
            remove(copy -> copies.contains(copy.id()));
            staging.emptyTrashInBackground(List.of());
        } catch (BeltException | InterruptedException e) {
            LOG.warn("deleting a failed snapshot failed, retrying later: {}", e.toString());
        }
    }

    private void take(List<DiskOrder.Part> parts, List<String> ids)
            throws IOException, InterruptedException {
        String purpose = "take a snapshot";
        // The leader may be storing the result that beltd sent before it restarted.
        if (storage.locked(
                        purpose,
                        () ->
                                storage.store().list().stream()
                                        .filter(copy ->
                                                ids.contains(copy.id())
                                                        && copy.metadata().state()
                                                                == State.RETAINED)
                                        .count())
                == ids.size()) {
            return;
        }
        remove(copy -> ids.contains(copy.id()));
        storage.change(purpose, () -> storage.store().removeOrphans());
        storage.emptyTrash();

        var copies = new ArrayList<Copy>();
        var work = new ArrayList<VolumeCopier.Part>();
        for (DiskOrder.Part part : parts) {
            storage.change(
                    purpose,
                    () -> {
                        EngineVolume volume = requireClaimed(part);
                        Optional<String> obstacle = staging.findRevertObstacle(part.volume());
                        if (obstacle.isPresent()) {
                            throw VolumeStorage.conflict(obstacle.get());
                        }
                        Copy copy =
                                storage.store()
                                        .add(
                                                part.copy(),
                                                metadata(
                                                        part,
                                                        volume,
                                                        State.INCOMPLETE,
                                                        new VolumeCopier.Moment(
                                                                clock.instant(),
                                                                Duration.ZERO,
                                                                List.of()),
                                                        0));
                        copies.add(copy);
                        work.add(
                                new VolumeCopier.Part(
                                        part.volume(),
                                        volume.mountpoint(),
                                        Files.createDirectory(copy.data())));
                    });
        }
        VolumeCopier.Moment moment = copier.copy(work);
        storage.change(
                purpose,
                () -> {
                    for (int i = 0; i < parts.size(); i++) {
                        DiskOrder.Part part = parts.get(i);
                        if (!storage.store().list().stream()
                                .map(Copy::id)
                                .toList()
                                .contains(part.copy())) {
                            throw VolumeStorage.conflict(
                                    "a move or restore of volume " + part.volume() + " has begun");
                        }
                        copies.get(i)
                                .update(
                                        metadata(
                                                part,
                                                requireClaimed(part),
                                                State.RETAINED,
                                                moment,
                                                moment.bytes().get(i)));
                    }
                });
        LOG.info("took snapshots {} with a pause of {} ms", ids, moment.pause().toMillis());
    }

    private CopyMetadata metadata(
            DiskOrder.Part part,
            EngineVolume volume,
            State state,
            VolumeCopier.Moment moment,
            long bytes) {
        return new CopyMetadata(
                part.volume(),
                volume.labels(),
                state,
                moment.taken(),
                null,
                null,
                Duration.ZERO,
                new CopyMetadata.Snapshot(part.identity(), incarnation, moment.pause(), bytes));
    }

    private EngineVolume requireClaimed(DiskOrder.Part part)
            throws IOException, InterruptedException {
        EngineVolume volume = catalog.find(part.volume()).orElse(null);
        if (volume == null || !part.identity().equals(storage.identityOf(volume))) {
            throw VolumeStorage.conflict(
                    "the node does not have the claimed copy of volume " + part.volume());
        }
        return volume;
    }
}
