package belt.operations.applications.object;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.deploy.Deployment;
import belt.operations.applications.object.ClusterObjects.NodeSettings;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackChecks;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What has to be done so that a cluster has these objects. Others stay as they are.
///
/// @param stack the steps for networks and services
/// @param nodes settings of nodes that differ, by host name
/// @param nodeChanges what differs there, a line each
public record ObjectPlan(
        StackPlan stack, Map<String, NodeSettings> nodes, List<PlannedChange> nodeChanges) {
    public ObjectPlan {
        nodeChanges = List.copyOf(nodeChanges);
    }

    /// Compares them with a cluster. Nodes that it does not have are named and left out.
    public static ObjectPlan of(ClusterObjects objects, ClusterClient client) {
        objects.services().values().forEach(client.services()::requireSupport);
        var spec = StackSpec.ofObjects(objects.networks(), objects.services());
        LiveStack live = LiveStack.of(client);
        StackChecks.checkContainers(spec, live);
        StackChecks.checkNodePorts(spec, live, client.services()::reservedPorts);
        StackPlan stack = StackPlan.of(spec, live, Leftovers.KEEP);
        var nodes = new LinkedHashMap<String, NodeSettings>();
        var changes = new ArrayList<PlannedChange>();
        objects.nodes()
                .forEach((name, wanted) -> {
                    NodeSummary node;
                    try {
                        node = client.nodes().require(name);
                    } catch (BeltException.NotFound _) {
                        changes.add(
                                PlannedChange.keep(
                                        "node", name, "is not in this cluster: left out"));
                        return;
                    }
                    List<Phrase> differences =
                            SpecDiff.lines(node.spec(), wanted.applyTo(node.spec()));
                    changes.add(PlannedChange.ofFields("node", name, differences));
                    if (!differences.isEmpty()) {
                        nodes.put(name, wanted);
                    }
                });
        return new ObjectPlan(stack, nodes, changes);
    }

    /// A forecast with the new labels and availabilities.
    public Forecast forecast(ClusterClient client) {
        Forecast forecast = Forecast.of(client);
        nodes.forEach((name, wanted) -> {
            NodeSummary node = client.nodes().require(name);
            forecast.change(node, wanted.applyTo(node.spec()));
        });
        return forecast;
    }

    public List<PlannedChange> planned() {
        var all = new ArrayList<>(stack.planned());
        all.addAll(nodeChanges);
        return all;
    }

    /// Does it.
    public void run(Deployment deployment, Apis apis) throws InterruptedException {
        deployment.execute(stack, List.of());
        ClusterClient changes = apis.manager().client();
        nodes.forEach((name, wanted) -> changes.nodes().change(name, wanted::applyTo));
    }
}
