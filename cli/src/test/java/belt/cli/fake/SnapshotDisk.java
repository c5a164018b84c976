package belt.cli.fake;

import belt.agent.problem.AgentProblem;
import belt.agent.volume.LocalVolumes;
import belt.core.BeltException;
import belt.model.DiskOrder;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.SnapshotCopy;
import belt.model.VolumeIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// A node's disk with one volume, whose content is a text. It takes snapshots and returns to them. Guarded by its monitor.
public final class SnapshotDisk implements LocalVolumes {
    private record Copy(SnapshotCopy listed, String content) {}

    public volatile String content = "";

    /// Why it stages no copy; empty if it does.
    public volatile String refusal = "";

    /// The contents that copies have replaced.
    public final List<String> discarded = new CopyOnWriteArrayList<>();

    private final String name;
    private final Map<String, Copy> copies = new HashMap<>();
    private final Map<VolumeIdentity, String> staged = new HashMap<>();
    private @Nullable VolumeIdentity identity;
    private Runnable activated = () -> {};

    public SnapshotDisk(String name) {
        this.name = name;
    }

    public synchronized void whenActivated(Runnable listener) {
        activated = listener;
    }

    @Override
    public synchronized NodeVolumes list() {
        return new NodeVolumes(
                List.of(new LocalVolume(name, false, identity, false)),
                List.of(),
                List.of(),
                null,
                copies.values().stream().map(Copy::listed).toList());
    }

    @Override
    public synchronized void identify(String volume, VolumeIdentity given) {
        identity = given;
    }

    @Override
    public void markSuperseded(String volume, VolumeIdentity replaced) {}

    @Override
    public synchronized boolean activate(String volume, VolumeIdentity wanted) {
        Copy copy = copies.remove(staged.getOrDefault(wanted, ""));
        if (copy == null) {
            return false;
        }
        discarded.add(content);
        content = copy.content();
        identity = wanted;
        activated.run();
        return true;
    }

    @Override
    public synchronized boolean carryOut(DiskOrder order) {
        if (order.kind() == DiskOrder.Kind.RESTAGE) {
            if (!refusal.isEmpty()) {
                throw new BeltException.Conflict(AgentProblem.WRONG_VOLUME, refusal);
            }
            staged.put(order.identity(), order.retained());
        }
        for (DiskOrder.Part part : order.parts()) {
            var listed = new SnapshotCopy(part.copy(), Instant.now(), Duration.ZERO, 1);
            copies.putIfAbsent(part.copy(), new Copy(listed, content));
        }
        return true;
    }

    @Override
    public synchronized boolean keepSnapshots(SnapshotCopy.Wanted wanted) {
        return copies.keySet().retainAll(wanted.ids());
    }
}
