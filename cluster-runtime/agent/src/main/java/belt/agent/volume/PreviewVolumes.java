package belt.agent.volume;

import belt.agent.volume.CopyStore.Copy;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.StackLabel;
import belt.engine.EngineVolume;
import belt.engine.VolumeCatalog;
import belt.model.CopyMetadata;
import belt.model.DiskOrder;
import belt.model.ServiceVolumes;
import belt.model.VolumeIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the volumes of a preview that has ended, with their staged and retained copies. Whatever was not created for the preview stays,
/// even under one of its names.
record PreviewVolumes(VolumeCatalog catalog, VolumeStorage storage) {
    private static final Logger LOG = LoggerFactory.getLogger(PreviewVolumes.class);

    /// The containers of the preview's tasks may still be stopping, or being removed.
    private static final Duration CONTAINER_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /// Copies go first, so that a claim cannot activate one afterward.
    void delete(DiskOrder order) throws InterruptedException {
        List<String> volumes =
                storage.locked(
                        "delete the copies of volume " + order.volume(),
                        () -> {
                            var own = new ArrayList<String>();
                            for (EngineVolume volume : catalog.list()) {
                                if (isOwn(order, volume.name(), volume.labels())
                                        && volume.driver().equals("local")
                                        && volume.options().isEmpty()
                                        && hasDataSet(order, storage.identityOf(volume))) {
                                    own.add(volume.name());
                                }
                            }
                            for (Copy copy : storage.store().list()) {
                                CopyMetadata metadata = copy.metadata();
                                if (isOwn(order, metadata.volume(), metadata.labels())
                                        && hasDataSet(order, metadata.origin())) {
                                    storage.delete(copy);
                                }
                            }
                            return own;
                        });
        for (String volume : volumes) {
            remove(volume);
        }
        storage.emptyTrash();
    }

    /// The name of a preview has no underscore.
    private static boolean isOwn(DiskOrder order, String volume, Map<String, String> labels) {
        return ServiceVolumes.matches(/* name= */ order.volume(), /* volume= */ volume)
                && volume.split("_", 2)[0].equals(labels.get(StackLabel.NAME));
    }

    private static boolean hasDataSet(DiskOrder order, @Nullable VolumeIdentity found) {
        VolumeIdentity wanted = order.identity();
        return wanted == null || (found != null && found.id().equals(wanted.id()));
    }

    private void remove(String volume) throws InterruptedException {
        Deadline deadline = Deadline.in(CONTAINER_TIMEOUT);
        while (catalog.find(volume).isPresent()) {
            try {
                catalog.remove(volume);
                LOG.info("deleted volume {}: its preview has ended", volume);
                return;
            } catch (BeltException.Conflict | BeltException.NotFound e) {
                if (!deadline.pause(POLL_INTERVAL)) {
                    throw e;
                }
            }
        }
    }
}
