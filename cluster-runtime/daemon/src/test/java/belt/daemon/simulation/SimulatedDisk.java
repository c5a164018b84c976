package belt.daemon.simulation;

import belt.agent.problem.AgentProblem;
import belt.agent.volume.LocalVolumes;
import belt.core.BeltException;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The volumes of one node in memory. A volume's content is the number of its last write; 0 means empty.
final class SimulatedDisk implements LocalVolumes {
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
        if (inUse.test(volume)) {
            throw new BeltException.Conflict(AgentProblem.WRONG_VOLUME, "it is in use");
        }
        staged.remove(identity);
        write(volume, content);
        identify(volume, identity);
        return true;
    }
}
