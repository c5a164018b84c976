package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.remote.MachineExec;
import belt.cli.problem.CliProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ProcessClient;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.ShellWords;
import belt.model.TaskState;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.SwarmProblem;
import belt.operations.access.ssh.Login;
import belt.operations.applications.service.TaskName;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// `belt exec`: a command in the container of a task, on whichever node it runs, or on machines themselves.
final class Exec implements Command {
    /// Words with one of these choose machines; no service and no task has them in its name.
    private static final Pattern SELECTOR = Pattern.compile(".*[\\[{,@!*?=].*");

    /// A group, a range or an exclusion, which no program is called.
    private static final Pattern FURTHER_SELECTOR =
            Pattern.compile("[@!][\\w-]\\S*|[\\w-]+[\\[*]\\S*");

    private final Opt<List<String>> env =
            Opt.list("-e, --env", "KEY=VALUE").help("set an environment variable");
    private final Opt<String> user =
            Opt.text("-u, --user", "USER")
                    .help("run as this user; on machines, only root is supported (uses sudo)");
    private final Opt<String> workdir =
            Opt.text("-w, --workdir", "DIR").help("working directory for the command");
    private final Opt<Boolean> interactive = Opt.flag("-i, --interactive").hide();
    private final Opt<Boolean> tty = Opt.flag("-t, --tty").hide();

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "exec",
                        "Run a command in a task's container or on machines")
                .arguments("TASK|SERVICE|SELECTOR COMMAND…")
                .reach(Spec.Reach.SECOND_WORD)
                .options(env, user, workdir, interactive, tty)
                .options(MachineExec.EACH, MachineExec.RETRIES, Globals.CANARY, Globals.MAX_FAIL)
                .unplannable("the effects of a remote command cannot be predicted")
                .example("belt exec web sh", "open a shell in one of the service's tasks")
                .example("belt exec -u root web.2 cat /etc/hosts", "run as root in the second task")
                .example(
                        "belt exec db1 'node[1:500]' -- uname -r",
                        "run on machines and group identical output")
                .example(
                        "belt exec --canary 2 --max-fail 5% -u root @all -- apt-get update",
                        "try two machines first; stop if over 5% fail")
                .note(
                        "If you specify a service, belt uses its first running task. Patterns, groups and labels"
                                + " select machines (see belt help selectors). A plain name selects a machine only if no service has that name.")
                .note(
                        "belt exits with the command's exit code, or the highest exit code if you select several"
                                + " machines. Code 255 means that the command did not run to completion on a machine. Use"
                                + " @last-failed to select the machines where it failed. If you select several machines, the command receives"
                                + " no input and is terminated when --timeout expires.")
                .unrecorded(); // its words may contain secrets
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterState cluster = call.cluster();
        String where = call.argument(0);
        if (namesSeveralMachines(call, cluster)) {
            return run(withOneSelector(call));
        }
        if (SELECTOR.matcher(where).matches()) {
            Login login = Login.parse(where);
            List<Machine> machines = call.selection().of(List.of(login.machines()));
            return new MachineExec(call, cluster, login).many(machines, script(call), asRoot(call));
        }
        Optional<Machine> machine =
                cluster.inventory().machines().stream()
                        .filter(each -> each.name().equals(where))
                        .findFirst();
        boolean hasNodes = Files.exists(cluster.folder().resolve("certs/cert.pem"));
        if (!hasNodes && machine.isEmpty()) {
            throw unknown(
                    where, cluster.inventory().machines().stream().map(Machine::name).toList());
        }
        if (hasNodes || machine.isEmpty()) {
            Optional<TaskSummary> task = Optional.empty();
            String service = TaskName.find(where).map(TaskName::service).orElse(where);
            try (var _ =
                    call.apis()
                            .readAhead(
                                    List.of(
                                            Read.service(service),
                                            Read.tasksOfService(service),
                                            Read.NODES))) {
                ClusterClient client = call.apis().manager().client();
                task = task(client, where);
                if (task.isPresent()) {
                    return inContainer(call, cluster, client, task.get());
                }
                if (machine.isEmpty()) {
                    throw unknown(
                            where,
                            client.services().list().stream().map(ServiceSummary::name).toList());
                }
            } catch (BeltException.Unreachable e) {
                if (task.isPresent() || machine.isEmpty() || TaskConsole.usesApi(call)) {
                    throw e;
                }
                // commands on machines need no cluster, least of all one that works
                call.out().detail("treating " + where + " as a machine name: " + e.getMessage());
            }
        }
        return new MachineExec(call, cluster, Login.parse(where))
                .one(machine.get(), script(call), asRoot(call));
    }

    /// `exec w1 w2 -- CMD`, as opposed to `exec w1 git log -- FILE`: the second word decides.
    private static boolean namesSeveralMachines(Call call, ClusterState cluster) {
        if (call.arguments().indexOf("--") < 2) {
            return false;
        }
        Set<String> machines =
                cluster.inventory().machines().stream()
                        .map(Machine::name)
                        .collect(Collectors.toSet());
        return (machines.contains(call.argument(0)) || SELECTOR.matcher(call.argument(0)).matches())
                && (machines.contains(call.argument(1))
                        || FURTHER_SELECTOR.matcher(call.argument(1)).matches()
                        || isMistyped(call.argument(1), machines));
    }

    private static Call withOneSelector(Call call) {
        int end = call.arguments().indexOf("--");
        List<String> selectors = call.arguments().subList(0, end);
        for (String word : selectors) {
            if (word.startsWith("-")) {
                throw new BeltException.InvalidInput(
                                CliProblem.BAD_ARGUMENTS,
                                "option " + word + " must come before the machine names")
                        .withRemedy("belt exec --help");
            }
        }
        if (end == call.arguments().size() - 1) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS, "missing command after --")
                    .withRemedy("belt exec --help");
        }
        var words = new ArrayList<>(List.of(String.join(",", selectors)));
        words.addAll(call.arguments().subList(end, call.arguments().size()));
        return call.withArguments(words);
    }

    private int inContainer(Call call, ClusterState cluster, ClusterClient client, TaskSummary task)
            throws InterruptedException {
        if (task.containerId().isEmpty() || task.image().isEmpty()) {
            Machine machine = machine(cluster, client, client.nodes().require(task.nodeId()));
            throw new BeltException.Refused(
                            SwarmProblem.NO_CONTAINER,
                            call.argument(0)
                                    + " runs as a plain process on "
                                    + machine.name()
                                    + ", not in a container")
                    .withRemedy("belt ssh " + machine.name());
        }
        var request =
                new ProcessClient.ExecRequest(
                        command(call),
                        TaskConsole.environment(call, call.get(env)),
                        call.find(user).orElse(""),
                        call.find(workdir).orElse(""),
                        true,
                        false);
        return TaskConsole.exec(
                call, task, request, call.io().terminals().in() && call.io().terminals().out());
    }

    /// On a machine the account is the one that belt logs in with, or root.
    private boolean asRoot(Call call) {
        Optional<String> wanted = call.find(user);
        if (wanted.isPresent() && !wanted.get().equals("root")) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "cannot run as "
                                    + wanted.get()
                                    + ": on machines, -u supports only root")
                    .withDetail("to log in as another user, use " + wanted.get() + "@MACHINE");
        }
        return wanted.isPresent();
    }

    /// The command for a machine's shell, in its folder and with its variables.
    private String script(Call call) {
        var script = new StringBuilder();
        call.find(workdir)
                .ifPresent(dir ->
                        script.append("cd ").append(ShellWords.quote(dir)).append(" || exit\n"));
        for (String each : call.get(env)) {
            int equals = each.indexOf('=');
            String name = equals < 0 ? each : each.substring(0, equals);
            if (!name.matches("[A-Za-z_][A-Za-z0-9_]*")) {
                throw new BeltException.InvalidInput(
                        CliProblem.BAD_ARGUMENTS, "invalid variable name '" + name + "'");
            }
            Optional<String> value =
                    equals < 0 ? call.io().variable(name) : Optional.of(each.substring(equals + 1));
            value.ifPresent(text ->
                    script.append("export ")
                            .append(name)
                            .append('=')
                            .append(ShellWords.quote(text))
                            .append('\n'));
        }
        List<String> command = command(call);
        return script.append(command.size() == 1 ? command.getFirst() : ShellWords.join(command))
                .toString();
    }

    private static List<String> command(Call call) {
        return MachineExec.command(call.arguments());
    }

    /// A service, one of its tasks by number (`web.2`), or a task's id.
    ///
    /// @return empty if there is neither
    /// @throws BeltException.NotFound if no task of the service runs
    private static Optional<TaskSummary> task(ClusterClient client, String name) {
        Optional<TaskName> slot = TaskName.find(name);
        String wanted = slot.map(TaskName::service).orElse(name);
        ServiceSummary service = client.services().find(wanted).orElse(null);
        if (service == null) {
            return byId(client, name);
        }
        List<TaskSummary> tasks =
                slot.map(each -> each.tasks(client, service))
                        .orElseGet(() ->
                                client.tasks()
                                        .samples(List.of(service), Read.tasksOfService(wanted))
                                        .of(service));
        if (tasks.isEmpty() && slot.filter(each -> !each.slot().matches("\\d+")).isPresent()) {
            return Optional.empty(); // such as the machine web.example
        }
        return tasks.stream()
                .filter(TaskSummary::running)

                // The replaced task of a lost node is still listed as running.
                .min(
                        Comparator.comparing(
                                        (TaskSummary task) -> task.desired() == TaskState.SHUTDOWN)
                                .thenComparing(TaskSummary::stranded)
                                .thenComparingLong(TaskSummary::slot))
                .or(() -> {
                    throw new BeltException.NotFound(
                                    StateProblem.NO_MATCH, name + " has no running tasks")
                            .withRemedy("belt service ps " + wanted);
                });
    }

    private static Optional<TaskSummary> byId(ClusterClient client, String name) {
        try {
            return Optional.of(client.tasks().require(name));
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    private static BeltException unknown(String name, List<String> known) {
        var problem =
                new BeltException.NotFound(
                        StateProblem.NO_MATCH, "no such service, task or machine '" + name + "'");
        String hint = Nearest.hint(name, known);
        return (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt ls");
    }

    private static Machine machine(ClusterState cluster, ClusterClient client, NodeSummary node) {
        return MachineNodes.lookUp(cluster, client, List.of(node.hostname()))
                .findMachine(node)
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        StateProblem.NO_MACHINE,
                                        "the task is running on "
                                                + node.hostname()
                                                + ", which is not in the machine inventory")
                                .withRemedy("belt ls"));
    }

    /// A numbered name close to a machine's is no program: the selection then refuses it.
    private static boolean isMistyped(String word, Set<String> machines) {
        return word.matches("[\\w-]*\\d") && !Nearest.hint(word, machines).isEmpty();
    }
}
