package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.swarm.TaskConsole;
import belt.client.ClusterClient;
import belt.client.ProcessClient;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.model.ProjectMount;
import belt.model.ServiceName;
import belt.operations.applications.bind.Dumps;
import belt.operations.applications.bind.LocalFiles;
import belt.operations.applications.copy.BindOutput;
import belt.operations.applications.copy.WritingWords;
import belt.operations.applications.project.DeployedProject;
import belt.operations.workspace.state.StateProblem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// `belt compose exec`.
final class ComposeExec implements Command {
    private final Opt<Integer> index =
            Opt.number("--index", "N")
                    .help("index of the replica (default: the first running replica)");
    private final ProcessOptions process = new ProcessOptions();
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose exec",
                                "Run a command in a running container of a Compose project")
                        .arguments("SERVICE COMMAND…")
                        .options(index)
                        .example("belt compose exec web sh", "open a shell")
                        .example(
                                "belt compose exec -T -u postgres db pg_dumpall",
                                "run as another user, without a terminal");
        return project.addTo(process.addTo(spec));
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ProjectCluster.requireUnambiguous(call, () -> project.directory(call));
        String key = call.argument(0);
        Read tasks = Read.tasksOfService(ServiceName.of(project.name(call), key));
        try (var _ = call.apis().readAhead(List.of(Read.SERVICES, tasks, Read.NODES))) {
            project.requireSelectedEnvironment(call);
            return exec(call, key);
        }
    }

    private int exec(Call call, String key) throws InterruptedException {
        ClusterClient manager = call.apis().manager().client();
        ServiceSummary service = project.deployed(call).services(manager, List.of(key)).getFirst();
        TaskSummary task =
                DeployedProject.running(manager, service).stream()
                        .filter(each ->
                                call.find(index).map(slot -> slot == each.slot()).orElse(true))
                        .min(Comparator.comparing(each -> !each.running() || each.stranded()))
                        .orElseThrow(() ->
                                new BeltException.NotFound(
                                                StateProblem.NO_MATCH,
                                                call.find(index)
                                                                .map(slot ->
                                                                        "replica " + slot + " of ")
                                                                .orElse("")
                                                        + "service "
                                                        + key
                                                        + " is not running")
                                        .withRemedy("belt compose ps --all"));
        var request =
                new ProcessClient.ExecRequest(
                        ProcessOptions.command(call),
                        process.environment(call),
                        call.find(process.user).orElse(""),
                        call.find(process.workdir).orElse(""),
                        process.readsInput(call),
                        call.has(process.detach));
        Instant startedAt = call.io().environment().clock().instant();
        long startNanos = System.nanoTime();
        int code;
        try {
            code = TaskConsole.exec(call, task, request, process.hasTerminal(call));
        } catch (BeltException.Unreachable e) {
            throw TaskConsole.explain(call, task, key, e);
        }

        if (!call.has(process.detach) && !task.spec().container().projectMounts().isEmpty()) {
            try {
                fetchOutput(
                        call, task, startedAt, Duration.ofNanos(System.nanoTime() - startNanos));
            } catch (BeltException e) {
                if (code == 0) {
                    throw e;
                }
                call.out().warn(String.valueOf(e.getMessage()));
            }
        }
        return code;
    }

    private void fetchOutput(Call call, TaskSummary task, Instant startedAt, Duration elapsed)
            throws InterruptedException {
        List<String> command = WritingWords.of(ProcessOptions.command(call));
        if (command.isEmpty()) {
            return;
        }
        var output = new BindOutput(TaskConsole.node(call, task), task, command);
        List<ProjectMount> mounts = task.spec().container().projectMounts();
        Optional<Path> checkout = project.findCheckout(call, mounts).or(() -> findOrigin(mounts));
        if (checkout.isEmpty()) {
            ComposeRun.warnAboutOutput(call, output.findNamed(elapsed));
            return;
        }
        // What changes during a session in a terminal is mostly the service's own data.
        BindOutput.Left left =
                output.downloadRecent(
                        new BindOutput.Destination(
                                checkout.get(),
                                startedAt,
                                List.of(),
                                List.of(),
                                Dumps.of(call.io().environment())),
                        call.apis().recentManager(),
                        elapsed,
                        process.hasTerminal(call));
        left.requireNoConflict(call.argument(0));
        ComposeRun.warnAboutOutput(call, left.paths());
    }

    /// The directory from which the project was deployed, if it is on this computer.
    private static Optional<Path> findOrigin(List<ProjectMount> mounts) {
        return mounts.stream()
                .filter(mount ->
                        mount.shipment() != null
                                && mount.shipment()
                                        .checkout()
                                        .equals(LocalFiles.identify(Path.of(mount.origin()))))
                .map(mount -> Path.of(mount.origin()))
                .findFirst();
    }
}
