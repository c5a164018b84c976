package belt.daemon.simulation;

import belt.agent.problem.AgentProblem;
import belt.agent.volume.LocalVolumes;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.model.DiskOrder;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The volumes of one node in memory. A volume's content is the number of its last write; 0 means empty.
final class SimulatedDisk implements LocalVolumes {
    record Retained(String volume, long content) {}

    /// A volume that a container outside of any task mounts.
    String foreignUser = "";

    /// The orders that get no result.
    Predicate<DiskOrder> hangs = _ -> false;

    Predicate<DiskOrder> fails = _ -> false;

    private final Map<String, Retained> retained = new TreeMap<>();
    private final Map<String, Long> contents = new TreeMap<>();
    private final Map<String, VolumeIdentity> identities = new HashMap<>();
    private final Set<String> superseded = new HashSet<>();
    private final Map<VolumeIdentity, Long> staged = new HashMap<>();
    private final Predicate<String> inUse;

    SimulatedDisk(Predicate<String> inUse) {
        this.inUse = inUse;
    }

    /// Creates a missing volume, as the engine does.
    void mount(String volume) {
        contents.putIfAbsent(volume, 0L);
    }

    long read(String volume) {
        return contents.getOrDefault(volume, 0L);
    }

    void write(String volume, long content) {
        contents.put(volume, content);
    }

    void stage(VolumeIdentity identity, long content) {
        staged.put(identity, content);
    }

    boolean hasStagedCopies() {
        return !staged.isEmpty();
    }

    /// @return the id of the copy
    String retain(String volume, long content) {
        String id = RandomId.next();
        retained.put(id, new Retained(volume, content));
        return id;
    }

    List<Retained> retained() {
        return List.copyOf(retained.values());
    }

    void delete(String volume) {
        if (!inUse.test(volume)) {
            contents.remove(volume);
            identities.remove(volume);
            superseded.remove(volume);
        }
    }

    boolean has(VolumeClaim claim) {
        return claim.identity() != null
                && claim.identity().equals(identities.get(claim.volume()))
                && !superseded.contains(claim.volume());
    }

    @Override
    public NodeVolumes list() {
        return new NodeVolumes(
                contents.keySet().stream()
                        .filter(name -> !ProjectMount.isNodePath(name))
                        .map(name ->
                                new LocalVolume(
                                        name,
                                        read(name) == 0 && !inUse.test(name),
                                        identities.get(name),
                                        superseded.contains(name)))
                        .toList(),
                List.of());
    }

    @Override
    public void identify(String volume, VolumeIdentity identity) {
        identities.put(volume, identity);
        superseded.remove(volume);
    }

    @Override
    public void markSuperseded(String volume, VolumeIdentity identity) {
        superseded.add(volume);
    }

    @Override
    public boolean activate(String volume, VolumeIdentity identity) {
        Long content = staged.get(identity);
        if (content == null) {
            return false;
        }
        if (inUse.test(volume) || volume.equals(foreignUser)) {
            throw new BeltException.Conflict(AgentProblem.WRONG_VOLUME, "it is in use");
        }
        replace(volume, identity);
        identify(volume, identity);
        return true;
    }

    private void replace(String volume, VolumeIdentity identity) {
        if (read(volume) != 0) {
            retain(volume, read(volume));
        }
        write(volume, Objects.requireNonNull(staged.remove(identity)));
    }

    @Override
    public boolean carryOut(DiskOrder order) {
        if (hangs.test(order)) {
            return false;
        }
        require(!fails.test(order));
        String volume = order.volume();
        VolumeIdentity identity = order.identity();
        boolean used = inUse.test(volume);
        switch (order.kind()) {
            case CHECK_UNUSED -> {
                require(!volume.equals(foreignUser) && (!used || !order.services().isEmpty()));
                return !used;
            }
            case RESTAGE ->
                    stage(
                            Objects.requireNonNull(identity),
                            Objects.requireNonNull(retained.get(order.retained())).content());
            case REPLACE_PATH -> {
                require(!used);
                if (staged.containsKey(identity)) {
                    replace(volume, Objects.requireNonNull(identity));
                }
            }
            case RETIRE -> {
                if (contents.containsKey(volume)) {
                    require(!used && Objects.equals(identity, identities.get(volume)));
                    retain(volume, read(volume));
                    delete(volume);
                }
            }
            case DISCARD -> staged.remove(identity);
            case CHECK_ACTIVE, SNAPSHOT -> throw new AssertionError(order);
        }
        return true;
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new BeltException.Conflict(
                    AgentProblem.WRONG_VOLUME, "it is in use, or another copy");
        }
    }
}
