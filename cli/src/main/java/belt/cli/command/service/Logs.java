package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.client.ClusterClient;
import belt.client.LogClient;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.client.Snapshot;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.TaskState;
import belt.operations.applications.service.TaskName;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.state.StateProblem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// `belt logs`, and `belt service logs` as docker has it.
final class Logs implements Command {
    private final String name;
    private final LogOptions options = new LogOptions();
    private final Opt<String> unit =
            Opt.text("--unit", "UNIT").help("show a node's daemon log: beltd or engine");
    private final Opt<Boolean> beltd = Opt.flag("--beltd").help("alias for --unit beltd");

    /// @param name what it is called
    Logs(String name) {
        this.name = name;
    }

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, name, "Show the logs of a service, task, stack or node")
                .arguments("TASK|SERVICE|STACK|NODE")
                .options(options.all())
                .options(unit, beltd)
                .example("belt " + name + " web", "show logs from all tasks of a service")
                .example(
                        "belt " + name + " -f --tail 10 web",
                        "show the last 10 lines and follow the log")
                .example(
                        "belt " + name + " -t --since 10m shop",
                        "show recent logs from all services in a stack")
                .example("belt " + name + " --unit beltd node2", "show a node's daemon log")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        LogClient.Query query = options.query(call);
        Optional<String> own = call.has(beltd) ? Optional.of("beltd") : call.find(unit);
        if (own.isPresent()) {
            if (query.since() != null || query.until() != null) {
                throw new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE,
                        (query.since() != null ? "--since" : "--until")
                                + " cannot be used with --unit; use --tail");
            }
            return new UnitLog(call, own.get(), query.tail(), query.follow())
                    .print(call.argument(0));
        }
        String target = call.argument(0);
        Read ofService = Read.tasksOfService(target);
        Read ofStack = Read.tasksOfStack(target);
        try (Snapshot snapshot =
                call.apis()
                        .readAhead(List.of(Read.service(target), ofService, ofStack, Read.NODES))) {
            ClusterClient client = call.apis().manager().client();
            LogPrinter printer = options.printer(call, client, call.io().err());
            Optional<ServiceSummary> service = client.services().find(target);
            List<ServiceSummary> services =
                    service.map(List::of).orElseGet(() -> servicesOf(client, target));
            if (!services.isEmpty()) {
                printer.prepare(services, service.isPresent() ? ofService : ofStack);
            }
            snapshot.end();
            if (service.isPresent()) {
                printer.printService(service.get());
            } else if (!services.isEmpty()) {
                printer.printServices(services, () -> servicesOf(client, target));
            } else {
                printer.printTask(requireTask(client, target).id());
            }
        }
        return Exit.DONE;
    }

    private static List<ServiceSummary> servicesOf(ClusterClient client, String stack) {
        return client.services().list().stream()
                .filter(each -> stack.equals(each.labels().get(StackLabel.NAME)))
                .toList();
    }

    private static TaskSummary requireTask(ClusterClient client, String name) {
        try {
            return findInSlot(client, name).orElseGet(() -> client.tasks().require(name));
        } catch (BeltException.NotFound e) {
            var problem =
                    new BeltException.NotFound(
                            StateProblem.NO_MATCH, "no such service or task '" + name + "'", e);
            throw ServiceNames.hinted(problem, client, name);
        }
    }

    /// `web.2`: the newest task of that slot.
    private static Optional<TaskSummary> findInSlot(ClusterClient client, String name) {
        return TaskName.find(name).stream()
                .flatMap(slot ->
                        client.services().find(slot.service()).stream()
                                .flatMap(service -> slot.tasks(client, service).stream()))
                .filter(task -> !task.nodeId().isEmpty() && task.desired() != TaskState.READY)
                .max(Comparator.comparing(TaskSummary::createdAt));
    }
}
