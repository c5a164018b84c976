package belt.model;

import java.util.List;
import java.util.Map;

/// What a node takes over from a project of Docker Compose.
///
/// @param stages the order in which the containers start
/// @param binds by volume: the path on the node that becomes its content
/// @param anonymous by volume: the anonymous volume whose data it gets
public record AdoptionRequest(
        List<Stage> stages, Map<String, String> binds, Map<String, String> anonymous) {

    /// @param containers the IDs of containers that depend only on those of earlier stages
    public record Stage(List<String> containers) {}

    public List<String> containers() {
        return stages.stream().flatMap(stage -> stage.containers().stream()).toList();
    }
}
