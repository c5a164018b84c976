package belt.cli.command.up;

import belt.cli.command.Call;
import belt.cli.command.Globals;
import belt.cli.command.node.NodeTable;
import belt.cli.command.service.RouteReport;
import belt.cli.command.service.TaskTable;
import belt.cli.term.VisibleText;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.core.NameRanges;
import belt.operations.access.api.Apis;
import belt.operations.access.api.NodeIndex;
import belt.operations.applications.deploy.DeploymentWait;
import belt.operations.up.ComposePart;
import belt.operations.up.PublishedPorts;
import belt.operations.up.UpWiring;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.state.Inventory;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// What `up` prints at its end: the nodes, the tasks, an address that answers, and what to try next.
final class UpSummary {
    private UpSummary() {}

    /// @param changed whether anything was done
    /// @param skipped the workers whose ports are not tested
    static void show(
            Call call,
            ClusterFile file,
            ComposePart compose,
            ClusterContext clusterContext,
            Apis apis,
            boolean changed,
            Set<String> skipped)
            throws InterruptedException {
        ClusterClient manager = apis.recentManager();

        PublishedPorts ports = new UpWiring(clusterContext).publishedPorts();
        List<Machine> machines = machines(file, clusterContext, skipped);
        if (call.out().structured()) {
            List<PublishedPorts.Answers> answers =
                    ports.ask(compose.published(), machines, skipped);
            List<String> names = compose.allServices();
            call.out()
                    .one(
                            Result.view(),
                            new Result(
                                    file.name(),
                                    changed,
                                    manager.nodes().list(),
                                    manager.services().list().stream()
                                            .filter(each -> names.contains(each.name()))
                                            .toList(),
                                    answers));
            PortReport.show(call, answers);
            RouteReport.show(call, apis, names, DeploymentWait.Until.CONVERGED::failsOn);
            return;
        }
        var nodes = new NodeIndex(manager);
        if (nodes.all().size() > NameRanges.MAX_LISTED && !call.has(Globals.QUIET)) {
            showRanges(call, nodes.all());
        } else {
            call.out().list(NodeTable.view(""), nodes.all());
        }
        List<ServiceSummary> services = manager.services().requireAll(compose.published().keySet());
        TaskSamples tasks =
                manager.tasks()
                        .samples(
                                services.stream().filter(UpSummary::listsTasks).toList(),
                                Map.of("desired-state", List.of("running")));
        var table = new TaskTable(call, manager, TaskTable.Style.PLAIN);
        for (ServiceSummary seen : services) {
            call.out().line("");
            if (!listsTasks(seen)) {
                call.out()
                        .line(
                                seen.name()
                                        + ": "
                                        + seen.running()
                                        + " of "
                                        + seen.desired()
                                        + " tasks running");
            } else {
                table.print(seen, tasks.of(seen), nodes);
            }
        }
        call.out().line("");
        List<PublishedPorts.Answers> answers = ports.ask(compose.published(), machines, skipped);
        PortReport.show(call, answers);
        RouteReport.show(
                call, apis, compose.allServices(), DeploymentWait.Until.CONVERGED::failsOn);
        call.out().next("belt service ls");
    }

    private static boolean listsTasks(ServiceSummary service) {
        return service.estimatedTasks() <= NameRanges.MAX_LISTED;
    }

    private static void showRanges(Call call, Collection<NodeSummary> nodes) {
        var byState = new TreeMap<String, List<String>>();
        for (NodeSummary node : nodes) {
            byState.computeIfAbsent(
                            String.join(
                                    ", ",
                                    node.roleText(),
                                    node.healthText(),
                                    node.availabilityText()),
                            _ -> new ArrayList<>())
                    .add(node.hostname());
        }
        byState.forEach((state, names) ->
                call.out().line(VisibleText.of(NameRanges.summarize(names) + ": " + state)));
    }

    /// The file's machines, the active one first.
    private static List<Machine> machines(
            ClusterFile file, ClusterContext clusterContext, Set<String> skipped) {
        Inventory inventory = clusterContext.cluster().inventory();
        var unbought = new HashSet<>(skipped);
        if (!unbought.isEmpty()) {
            inventory.machines().forEach(each -> unbought.remove(each.name()));
        }
        var machines =
                new ArrayList<>(
                        inventory.require(
                                file.names().stream()
                                        .filter(name -> !unbought.contains(name))
                                        .toList()));
        String active = clusterContext.cluster().activeHost().orElse("");
        machines.sort(Comparator.comparing(machine -> !machine.name().equals(active)));
        return machines;
    }
}
