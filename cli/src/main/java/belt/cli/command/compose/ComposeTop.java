package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.service.TaskName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// `belt compose top`.
final class ComposeTop implements Command {
    private static final List<String> TITLES =
            List.of("UID", "PID", "PPID", "C", "STIME", "TTY", "TIME", "CMD");

    private record Row(String service, String replica, Map<String, String> process) {
        String value(String title) {
            return process.getOrDefault(title, "");
        }
    }

    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose top",
                                "List the processes of a Compose project")
                        .arguments("[SERVICE…]")
                        .example("belt compose top", "list the processes of all running containers")
                        .example("belt compose top db", "list the processes of one service")
                        .unrecorded();
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        DeployedProject deployed = project.deployed(call);
        ClusterClient manager = call.apis().manager().client();
        var rows = new ArrayList<Row>();
        var containers = new RunningContainers(call, deployed);
        for (ServiceSummary service : project.services(call, manager)) {
            var processes = new ConcurrentHashMap<String, List<Map<String, String>>>();
            for (TaskSummary task :
                    containers.visit(
                            service,
                            (each, node) ->
                                    processes.put(each.id(), node.list(each.containerId())))) {
                processes
                        .getOrDefault(task.id(), List.of())
                        .forEach(process ->
                                rows.add(
                                        new Row(
                                                deployed.key(service),
                                                TaskName.slotOf(task),
                                                process)));
            }
        }
        View<Row> view =
                View.<Row>of("process", row -> row.value("PID"))
                        .unsorted()
                        .column("SERVICE", Row::service)
                        .column("REPLICA", Row::replica);
        for (String title : TITLES) {
            view = view.column(title, row -> row.value(title));
        }
        call.out().list(view, rows);
        containers.requireAllReached();
        return Exit.DONE;
    }
}
