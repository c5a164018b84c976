package belt.daemon.api;

import belt.agent.problem.AgentProblem;
import belt.agent.volume.EngineVolumes;
import belt.core.BeltException;
import belt.core.tar.TarOutput;
import belt.http.swarm.node.NodeDisk;
import belt.model.InactiveCopy;
import belt.model.NodeVolumes;
import belt.model.SnapshotCost;
import belt.model.StagedCopy;
import belt.model.TaskId;
import belt.model.VolumeIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives the API access to the node's volumes.
///
/// @param volumes empty on a node without an engine
public record DaemonDisk(Optional<EngineVolumes> volumes) implements NodeDisk {
    @Override
    public NodeVolumes list() throws InterruptedException {
        return volumes.isEmpty() ? NodeVolumes.NONE : volumes.get().list();
    }

    @Override
    public List<InactiveCopy> copies() throws InterruptedException {
        return volumes.isEmpty() ? List.of() : volumes.get().copies();
    }

    @Override
    public SnapshotCost snapshotCost(String volume) throws InterruptedException {
        return require().snapshotCost(volume);
    }

    @Override
    public StagedCopy stage(String volume, VolumeIdentity identity, Map<String, String> labels)
            throws InterruptedException {
        return require().staging().stage(volume, identity, labels);
    }

    @Override
    public void seal(String volume, VolumeIdentity identity) throws InterruptedException {
        require().staging().seal(volume, identity);
    }

    @Override
    public void discard(String volume, VolumeIdentity identity) throws InterruptedException {
        require().staging().discard(volume, identity);
    }

    @Override
    public boolean activate(String volume, VolumeIdentity identity) throws InterruptedException {
        return require().activate(volume, identity);
    }

    @Override
    public void remove(String volume, String id) throws InterruptedException {
        require().staging().remove(volume, id);
    }

    @Override
    public Optional<TarOutput.Content> takeExport(TaskId task) {
        return volumes.flatMap(each -> each.exports().take(task));
    }

    private EngineVolumes require() {
        return volumes.orElseThrow(() ->
                new BeltException.InvalidInput(
                        AgentProblem.NO_ENGINE,
                        "this node has no engine, so it cannot store volumes"));
    }
}
