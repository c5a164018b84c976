package belt.daemon.api;

import belt.agent.image.NodeImages;
import belt.daemon.membership.ClusterNode;
import belt.engine.ReservedNames;
import belt.engine.TaskNames;
import belt.http.swarm.adoption.AdoptionApi;
import belt.http.swarm.node.NodeDisk;
import belt.http.swarm.node.PruneApi;
import belt.model.Dialect;
import belt.model.LocalVolume;
import belt.model.ProjectMount;
import belt.model.TaskId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a prune keeps. Containers and volumes are judged from the node's own records, so that they can be pruned without a leader.
///
/// @param nodeImages empty on a node without an engine
public record DaemonNeeds(
        ClusterNode node,
        NodeDisk disk,
        Optional<NodeImages> nodeImages,
        Optional<AdoptionApi.Adoptions> adoptions)
        implements PruneApi.Needs {
    @Override
    public boolean isMember() {
        return node.worker().isPresent();
    }

    /// The container of an unknown task is kept too. The agent removes it once the leader has confirmed that it has no use.
    @Override
    public boolean container(String name, Map<String, String> labels) {
        if (labels.containsKey(ReservedNames.LABEL)
                || adopting()
                        .anyMatch(project ->
                                project.equals(labels.get("com.docker.compose.project")))) {
            return true;
        }
        return TaskNames.findOwner(name, labels.getOrDefault("com.docker.swarm.task.name", ""))
                .filter(task ->
                        node.worker()
                                .flatMap(role -> role.agent().findSpec(new TaskId(task)))
                                .map(spec -> spec.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE))
                                .orElse(true))
                .isPresent();
    }

    /// A volume gets its identity from a claim. The volumes of bind mounts stand for directories, which Docker never prunes.
    @Override
    public Set<String> volumes() throws InterruptedException {
        return disk.list().volumes().stream()
                .filter(each ->
                        !each.superseded()
                                && (each.identity() != null
                                        || adopting()
                                                .anyMatch(project ->
                                                        each.name().startsWith(project + "_"))
                                        || each.name().contains(ProjectMount.VOLUME_INFIX)))
                .map(LocalVolume::name)
                .collect(Collectors.toSet());
    }

    @Override
    public Set<String> images() throws InterruptedException {
        return nodeImages.isEmpty() ? Set.of() : nodeImages.get().needed();
    }

    /// Resuming or undoing an adoption requires the old containers and the new volumes.
    private Stream<String> adopting() {
        return adoptions.stream().flatMap(each -> each.unfinished().stream());
    }
}
