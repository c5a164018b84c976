package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.MaintenanceNotice;
import belt.cli.command.service.Ports;
import belt.cli.output.Pages;
import belt.cli.output.View;
import belt.client.ClusterClient;
import belt.client.ContainerDetails;
import belt.client.NodeSummary;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.client.TaskSummary;
import belt.model.ContainerStatus;
import belt.model.NodeState;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.service.ProjectMaintenance;
import belt.operations.applications.service.TaskName;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// `belt compose ps`.
final class ComposePs implements Command {
    private record Listed(ServiceSummary service, TaskSummary task) {}

    private record Row(
            String name,
            String service,
            String image,
            String node,
            String state,
            String health,
            int exitCode,
            String error,
            String ports,
            String id) {
        String status() {
            String detail = state.equals("exited") ? Integer.toString(exitCode) : health + error;
            return detail.isEmpty() ? state : state + " (" + detail + ")";
        }
    }

    private final Opt<Boolean> all =
            Opt.flag("-a, --all").help("include containers that have exited");
    private final Opt<Boolean> services =
            Opt.flag("--services").help("print only the names of services");
    private final Opt<List<String>> status =
            Opt.list("--status", "STATE")
                    .help("list only containers in this state, such as running or exited");
    private final Opt<String> format =
            Opt.text("--format", "TEMPLATE")
                    .help("Docker-style format: json, table … or a template such as {{.Name}}");
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose ps",
                                "List the containers of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(all, services, status, format, Globals.WATCH)
                        .example("belt compose ps", "show each container's node and health")
                        .example("belt compose ps -a", "include containers that have exited")
                        .unrecorded();
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Read tasks = Read.tasksOfStack(project.name(call));
        try (var _ =
                call.apis()
                        .readAhead(
                                List.of(
                                        Read.SERVICES,
                                        tasks,
                                        Read.NODES,
                                        ProjectMaintenance.read(project.name(call))))) {
            return list(call, tasks);
        }
    }

    private int list(Call call, Read projectTasks) throws InterruptedException {
        DeployedProject deployed = project.deployed(call);
        ClusterClient manager = call.apis().manager().client();
        Map<String, NodeSummary> nodes =
                manager.nodes().list().stream()
                        .collect(Collectors.toMap(NodeSummary::id, node -> node));
        var pages = new Pages<>(call.out(), view(), call.find(format));
        var listed = new ArrayList<Listed>();
        var names = new LinkedHashSet<String>();
        List<ServiceSummary> selected = project.services(call, manager);
        MaintenanceNotice.show(call, manager, project.name(call));
        TaskSamples samples = manager.tasks().samples(selected, projectTasks);
        for (ServiceSummary service : selected) {
            Iterator<TaskSummary> tasks =
                    DeployedProject.tasks(samples, service)
                            .filter(task ->
                                    call.get(status).isEmpty()
                                            ? call.has(all) || !task.state().terminal()
                                            : call.get(status)
                                                    .contains(
                                                            state(task, nodes.get(task.nodeId()))))
                            .iterator();
            if (tasks.hasNext()) {
                names.add(deployed.key(service));
            }
            while (!call.has(services) && tasks.hasNext()) {
                listed.add(new Listed(service, tasks.next()));
                if (listed.size() == ServiceSummary.MAX_LISTED_TASKS) {
                    pages.add(rows(deployed, listed, nodes));
                    listed.clear();
                }
            }
        }
        if (call.has(services)) {
            names.forEach(call.out()::line);
        } else {
            pages.add(rows(deployed, listed, nodes));
            pages.end();
        }
        return Exit.DONE;
    }

    private static List<Row> rows(
            DeployedProject deployed, List<Listed> listed, Map<String, NodeSummary> nodes)
            throws InterruptedException {
        Map<String, ContainerDetails> containers =
                deployed.promptContainers(listed.stream().map(Listed::task).toList());
        return listed.stream()
                .map(each ->
                        row(
                                deployed,
                                each,
                                nodes.get(each.task().nodeId()),
                                containers.get(each.task().id())))
                .toList();
    }

    private static Row row(
            DeployedProject deployed,
            Listed listed,
            @Nullable NodeSummary node,
            @Nullable ContainerDetails inspected) {
        ServiceSummary service = listed.service();
        TaskSummary task = listed.task();
        ContainerStatus container = task.status().container();
        int reported = container == null ? 0 : container.exitCode();
        Optional<ContainerDetails> details = Optional.ofNullable(inspected);
        return new Row(
                service.name() + "." + TaskName.slotOf(task),
                deployed.key(service),
                task.image().replaceFirst("@sha256:.*", ""),
                node == null ? "" : node.hostname(),
                state(task, node),
                details.filter(_ -> task.running())
                        .map(ContainerDetails::health)
                        .filter(health -> health != ContainerDetails.Health.NONE)
                        .map(Globals::word)
                        .orElse(""),
                details.filter(_ -> task.interrupted())
                        .map(ContainerDetails::exitCode)
                        .orElse(reported),
                isUnknown(task, node) ? TaskStatus.NODE_DOWN : task.status().briefError(),
                Ports.text(service),
                task.containerId());
    }

    private static boolean isUnknown(TaskSummary task, @Nullable NodeSummary node) {
        return task.stranded()
                || (task.state() == TaskState.RUNNING
                        && node != null
                        && node.state() == NodeState.DOWN);
    }

    private static String state(TaskSummary task, @Nullable NodeSummary node) {
        if (isUnknown(task, node)) {
            return "unknown";
        }
        if (task.status().exited() || task.interrupted() || task.state() == TaskState.SHUTDOWN) {
            return "exited";
        }
        return task.desired() == TaskState.READY ? "restarting" : task.stateText();
    }

    private static View<Row> view() {
        return View.of("container", Row::id)
                .unsorted()
                .column("NAME", Row::name)
                .column("IMAGE", Row::image)
                .column("SERVICE", Row::service)
                .column("NODE", Row::node)
                .column("STATUS", Row::status)
                .column("PORTS", Row::ports)
                .data(ComposePs::data)
                .field("ID", Row::id)
                .field("Name", Row::name)
                .field("Image", Row::image)
                .field("Service", Row::service)
                .field("Node", Row::node)
                .field("State", Row::state)
                .field("Status", Row::status)
                .field("Health", Row::health)
                .field("ExitCode", Row::exitCode)
                .field("Ports", Row::ports);
    }

    private static Map<String, Object> data(Row row) {
        var data = new LinkedHashMap<String, Object>();
        data.put("id", row.id());
        data.put("name", row.name());
        data.put("image", row.image());
        data.put("service", row.service());
        data.put("node", row.node());
        data.put("state", row.state());
        data.put("health", row.health());
        data.put("exitCode", row.exitCode());
        data.put("error", row.error());
        data.put("ports", row.ports());
        return data;
    }
}
