package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceType;

/// Records, under the project's name, that an adoption has removed the containers of Docker Compose from a node. If the node has such
/// containers again, the project has returned to Docker Compose, and their data is newer than the cluster's.
public record CompletedAdoption(String nodeId) {
    public static final ResourceType<CompletedAdoption> KIND =
            new ResourceType<>(
                    "completed-adoption",
                    CompletedAdoption.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.LEADER));
}
