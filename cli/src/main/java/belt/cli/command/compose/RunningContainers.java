package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Globals;
import belt.cli.command.swarm.TaskConsole;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ProcessClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.NodeIndex;
import belt.operations.applications.project.DeployedProject;
import belt.operations.workspace.cluster.OutcomeSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/// Sends a request to each running container of a project, on many nodes at a time. A node that cannot be reached does not keep it from the
/// others.
final class RunningContainers {
    private final Call call;
    private final DeployedProject deployed;

    /// The last outcome of each node, by name. A node that has failed is not asked again.
    private final Map<String, Outcome<?>> outcomes = new LinkedHashMap<>();

    RunningContainers(Call call, DeployedProject deployed) {
        this.call = call;
        this.deployed = deployed;
    }

    /// @param request called from several threads
    /// @return the tasks whose containers received the request, in their order
    List<TaskSummary> visit(ServiceSummary service, BiConsumer<TaskSummary, ProcessClient> request)
            throws InterruptedException {
        Apis apis = call.apis();
        ClusterClient manager = apis.recentManager();
        List<TaskSummary> tasks = DeployedProject.running(manager, service);
        if (tasks.isEmpty()) {
            return tasks;
        }
        Map<String, List<TaskSummary>> byNode =
                tasks.stream().collect(Collectors.groupingBy(TaskSummary::nodeId));
        var index = new NodeIndex(manager);
        index.read(byNode.keySet());
        List<NodeSummary> nodes =
                byNode.keySet().stream().flatMap(id -> index.find(id).stream()).toList();
        MachineNodes machines =
                apis.machineNodes(manager, nodes.stream().map(NodeSummary::hostname).toList());
        Set<String> reached = ConcurrentHashMap.newKeySet();
        var jobs = new ArrayList<Fanout.Job<Boolean>>();
        for (NodeSummary node : nodes) {
            List<TaskSummary> own = byNode.getOrDefault(node.id(), List.of());
            if (!(outcomes.get(node.hostname()) instanceof Outcome.Failed<?>)) {
                jobs.add(
                        new Fanout.Job<>(
                                node.hostname(),
                                () -> {
                                    try {
                                        ClusterClient client = apis.ofNode(node, machines);
                                        client.ping(apis.promptPatience());
                                        own.stream()
                                                .filter(task -> send(task, client, request))
                                                .forEach(task -> reached.add(task.id()));
                                        return true;
                                    } catch (BeltException.Unreachable e) {
                                        throw TaskConsole.explain(
                                                call, own.getFirst(), deployed.key(service), e);
                                    }
                                }));
            }
        }
        new Fanout(call.get(Globals.PARALLEL))
                .run(jobs)
                .forEach(each -> outcomes.put(each.node(), each));
        return tasks.stream().filter(task -> reached.contains(task.id())).toList();
    }

    private boolean send(
            TaskSummary task, ClusterClient node, BiConsumer<TaskSummary, ProcessClient> request) {
        try {
            request.accept(task, node.processes());
            return true;
        } catch (BeltException.Conflict e) {
            call.out().detail("task " + task.id() + " is not running: " + e.getMessage());
            return false;
        }
    }

    /// @throws BeltException if a container was left out
    void requireAllReached() {
        OutcomeSummary.require(List.copyOf(outcomes.values()), "could not be reached");
    }
}
