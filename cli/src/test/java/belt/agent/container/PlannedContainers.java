package belt.agent.container;

import belt.agent.task.TaskTemplate;
import belt.agent.task.TaskWork;
import belt.engine.NewContainer;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.SecretValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Gives tests of other packages the containers that an agent asks its engine for.
public final class PlannedContainers {
    private PlannedContainers() {}

    /// @param networks those in the node's table, by id; their names stand in for the engine's ids
    public static NewContainer of(TaskWork work, Map<String, Network> networks) {
        var plan = new ContainerPlan(work);
        var places = new ArrayList<ContainerPlan.Place>();
        for (NetworkAttachment attachment : plan.attachments()) {
            Network network = networks.get(attachment.network());
            places.add(
                    new ContainerPlan.Place(
                            attachment,
                            network == null
                                    ? new ContainerNetworks.EngineSide(
                                            "missing", false, List.of(), false)
                                    : new ContainerNetworks.EngineSide(
                                            network.spec().name(),
                                            network.spec().ingress(),
                                            network.subnets().stream()
                                                    .map(Network.Subnet::gateway)
                                                    .toList(),
                                            network.spec().internal())));
        }
        return plan.container(
                new TaskTemplate(work).filledSpec(),
                plan.files(Path.of("/files")),
                places,
                SecretValues.NONE);
    }
}
