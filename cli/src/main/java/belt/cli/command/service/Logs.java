package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.client.ClusterClient;
import belt.client.LogStream;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.operations.applications.service.TaskName;
import belt.operations.workspace.state.StateProblem;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// `belt logs`, and `belt service logs` as docker has it.
final class Logs implements Command {
    private final String name;
    private final Opt<Boolean> follow =
            Opt.flag("-f, --follow").help("continue with what is printed next");
    private final Opt<String> tail =
            Opt.text("--tail", "N").orElse("all").help("only the last lines of each task");
    private final Opt<Boolean> raw = Opt.flag("--raw").help("without the task's name in front");
    private final Opt<String> unit =
            Opt.text("--unit", "UNIT").help("the node's own log instead: beltd or engine");
    private final Opt<Boolean> beltd = Opt.flag("--beltd").help("the same as --unit beltd");

    /// @param name what it is called
    Logs(String name) {
        this.name = name;
    }

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, name, "Show what tasks print, or a node's own log")
                .arguments("TASK|SERVICE|NODE")
                .options(follow, tail, raw, unit, beltd)
                .example("belt " + name + " web", "all tasks of a service")
                .example("belt " + name + " -f --tail 10 web", "the last lines, and what follows")
                .example("belt " + name + " --unit beltd node2", "the daemon's log of a node")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        long lines = lines(call.get(tail));
        Optional<String> own = call.has(beltd) ? Optional.of("beltd") : call.find(unit);
        if (own.isPresent()) {
            return new UnitLog(call, own.get(), lines, call.has(follow)).print(call.argument(0));
        }
        ClusterClient client = call.apis().manager().client();
        var names = new Names(client);
        try (LogStream log = open(client, call.argument(0), lines, call.has(follow))) {
            for (var line = log.next(); line.isPresent(); line = log.next()) {
                PrintStream to = line.get().error() ? call.io().err() : call.io().out();
                String prefix = call.has(raw) ? "" : names.of(line.get()) + "    | ";
                to.println(prefix + line.get().text());
                to.flush();
            }
        }
        return Exit.DONE;
    }

    private static long lines(String text) {
        return text.equals("all") ? -1 : Numbers.count(text);
    }

    private static LogStream open(ClusterClient client, String name, long lines, boolean follow) {
        Optional<ServiceSummary> service = client.services().find(name);
        if (service.isPresent()) {
            return client.logs().service(service.get().id(), lines, follow);
        }
        try {
            TaskSummary task =
                    findInSlot(client, name).orElseGet(() -> client.tasks().require(name));
            return client.logs().task(task.id(), lines, follow);
        } catch (BeltException.NotFound e) {
            var problem =
                    new BeltException.NotFound(
                            StateProblem.NO_MATCH,
                            "there is no service and no task '" + name + "'",
                            e);
            throw ServiceNames.hinted(problem, client, name);
        }
    }

    /// `web.2`: the newest task of that slot.
    private static Optional<TaskSummary> findInSlot(ClusterClient client, String name) {
        return TaskName.find(name).stream()
                .flatMap(slot ->
                        client.services().find(slot.service()).stream()
                                .flatMap(service -> slot.tasks(client, service).stream()))
                .filter(task -> !task.nodeId().isEmpty() && !task.desired().equals("ready"))
                .max(Comparator.comparing(TaskSummary::createdAt));
    }

    /// `web.1.k2j5q0x8y1ab@node1`, looked up once a task.
    private static final class Names {
        private final ClusterClient client;
        private final Map<String, String> known = new HashMap<>();

        Names(ClusterClient client) {
            this.client = client;
        }

        String of(LogStream.Line line) {
            return known.computeIfAbsent(line.taskId(), this::name);
        }

        private String name(String taskId) {
            try {
                TaskSummary task = client.tasks().require(taskId);
                ServiceSummary service = client.services().require(task.serviceId());
                NodeSummary node = client.nodes().require(task.nodeId());
                return service.name()
                        + "."
                        + TaskName.slotOf(task)
                        + "."
                        + TaskTable.id(taskId, false)
                        + "@"
                        + node.hostname();
            } catch (BeltException.NotFound _) {
                return TaskTable.id(taskId, false); // removed meanwhile: its output still counts
            }
        }
    }
}
