package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.stack.DeployRun;
import belt.cli.command.swarm.TaskConsole;
import belt.cli.output.Result;
import belt.cli.problem.CliProblem;
import belt.client.ClientProblem;
import belt.client.ContainerFiles;
import belt.client.ServiceClient;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.core.ShellWords;
import belt.model.ContainerSpec;
import belt.model.ContainerSpecBuilder;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.ServiceName;
import belt.operations.applications.bind.BindConflicts;
import belt.operations.applications.bind.Dumps;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.RunOverrides;
import belt.operations.applications.copy.BindOutput;
import belt.operations.applications.copy.OutputSelection;
import belt.operations.applications.copy.RunMount;
import belt.operations.applications.copy.WritingWords;
import belt.operations.applications.project.OneOff;
import belt.operations.applications.project.ProjectPlan;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risks;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/// `belt compose run`.
final class ComposeRun implements Command {
    /// Leaves room for the suffix within the 63 characters of a service's name.
    private static final int MAX_PREFIX = 50;

    private final Opt<Boolean> remove = Opt.flag("--rm").help("remove the container when it exits");
    private final Opt<List<String>> entrypoint =
            Opt.of("--entrypoint", "COMMAND", ComposeRun::split).help("override the entrypoint");
    private final Opt<Boolean> servicePorts =
            Opt.flag("-P, --service-ports").help("publish the service's ports");

    private final Opt<List<String>> publish =
            Opt.list("-p, --publish", "PORT").help("publish a port, such as 8080:80");
    private final Opt<List<String>> volumes =
            Opt.list("-v, --volume", "SOURCE:TARGET").help("mount a volume or a local path");
    private final Opt<String> containerName =
            Opt.text("--name", "NAME")
                    .help("name the container for other containers and belt compose commands");
    private final Opt<Boolean> useAliases =
            Opt.flag("--use-aliases").help("use the service's network aliases");
    private final Opt<Map<String, String>> labels =
            Opt.pairs("-l, --label", "KEY=VALUE").help("set a container label");

    private final ProcessOptions process = new ProcessOptions();
    private final DeployOptions deploy = new DeployOptions(/* oneOff= */ true);
    private final ProjectOptions project = new ProjectOptions("-f, --file", "--project-name");

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose run",
                                "Run a one-off command with the settings of a service")
                        .arguments("SERVICE [COMMAND…]")
                        .options(
                                remove,
                                entrypoint,
                                servicePorts,
                                publish,
                                volumes,
                                containerName,
                                useAliases,
                                labels)
                        .example(
                                "belt compose run --rm web ./manage.py migrate",
                                "start the dependencies, then run the command")
                        .example(
                                "belt compose run --rm --no-deps web sh",
                                "open a shell in a new container");
        return project.addTo(deploy.addTo(process.addTo(spec)));
    }

    @Override
    public int run(Call call) throws InterruptedException {
        project.requireUnambiguousCluster(call);
        if (call.has(servicePorts) && call.given(publish)) {
            throw new BeltException.InvalidInput(
                    CliProblem.BAD_ARGUMENTS, "--service-ports and --publish cannot be combined");
        }
        return DeployRun.replanning(call, () -> deploy(call));
    }

    private int deploy(Call call) throws InterruptedException {
        Instant plannedAt = call.io().environment().clock().instant();
        var directory = new AtomicReference<Path>();
        var local = new ArrayList<RunMount>();
        DeployOptions.Planned planned =
                deploy.plan(
                        call,
                        project,
                        List.of(call.argument(0)),
                        false,
                        compose -> {
                            directory.set(compose.directory().toAbsolutePath().normalize());
                            local.clear();
                            local.addAll(override(call, compose));
                        });
        String service = planned.project().spec().serviceName(call.argument(0));
        boolean attached = !call.has(process.detach);
        String name = jobName(call, planned.project(), service);
        var oneOff =
                new OneOff(
                        name,
                        container -> override(call, withVolumes(container, local)),
                        attached,
                        call.has(servicePorts) || call.given(publish),
                        aliases ->
                                Stream.concat(
                                                call.has(useAliases)
                                                        ? aliases.stream()
                                                        : Stream.empty(),
                                                call.find(containerName).stream())
                                        .toList());
        StackPlan plan = planned.project().oneOff(service, oneOff, !call.has(deploy.noDeps));
        List<String> affected = OneOff.servicesWithOtherFiles(plan, planned.project().live());
        if (!affected.isEmpty()) {
            call.out()
                    .warn(
                            "this also changes the files in the writable bind mounts of "
                                    + Risks.named(affected)
                                    + "; belt compose restart restores the deployed files");
        }
        if (!attached) {
            warnAboutOutput(call, plan, name);
        }
        return DeployRun.of(call, planned.application(), plan)
                .run(() ->
                        attached
                                ? attach(
                                        call,
                                        name,
                                        local,
                                        Objects.requireNonNull(directory.get()),
                                        plannedAt)
                                : detach(call, name));
    }

    private String jobName(Call call, ProjectPlan plan, String service) {
        String given = call.find(containerName).orElse("");
        if (given.isEmpty()) {
            return service.substring(0, Math.min(service.length(), MAX_PREFIX))
                    + "-run-"
                    + RandomId.next().substring(0, 8);
        }
        String name = ServiceName.of(plan.spec().name(), given);
        if (plan.live().services().stream().anyMatch(each -> each.name().equals(name))
                || plan.spec().services().containsKey(name)) {
            throw new BeltException.OperationFailed(
                            ClientProblem.EXISTS,
                            "the name " + given + " is already in use by " + name)
                    .withRemedy("belt compose ps --all");
        }
        return name;
    }

    private static void warnAboutOutput(Call call, StackPlan plan, String job) {
        List<String> targets =
                plan.steps().stream()
                        .flatMap(step -> step.deployed().stream())
                        .filter(spec -> spec.name().equals(job))
                        .flatMap(spec -> spec.container().mounts().stream())
                        .filter(mount ->
                                !mount.readOnly()
                                        && mount.source().contains(ProjectMount.VOLUME_INFIX))
                        .map(Mount::target)
                        .toList();
        warnAboutOutput(call, targets);
    }

    static void warnAboutOutput(Call call, List<String> targets) {
        if (!targets.isEmpty()) {
            call.out()
                    .warn(
                            "files written to "
                                    + Risks.named(targets)
                                    + " stay on the node and are not copied to this computer. To fetch them while a container exists: belt compose cp --all "
                                    + call.argument(0)
                                    + ":PATH .");
        }
    }

    private int attach(
            Call call, String job, List<RunMount> local, Path directory, Instant plannedAt)
            throws InterruptedException {
        boolean unfinished = false;
        try (var _ = call.interrupts().remoteCommand()) {
            TaskSummary task = project.deployed(call).awaitContainer(job);
            List<Path> kept =
                    BindConflicts.report(call.apis().recentManager(), List.of(job), call.out());
            List<String> command = ProcessOptions.command(call);
            List<String> explicit = local.stream().map(RunMount::target).toList();
            for (Mount mount : task.spec().container().mounts()) {
                BindConflicts.requireUpdated(
                        mount,
                        kept,
                        path ->
                                explicit.contains(Path.of(mount.target()).toString())
                                        || OutputSelection.names(command, path));
            }
            for (RunMount mount : local) {
                mount.upload(files(call, task), task);
            }
            try {
                TaskConsole.Ending ending =
                        TaskConsole.start(
                                call, task, process.readsInput(call), process.hasTerminal(call));
                // The job is kept if its files cannot be copied back.
                unfinished = true;
                if (ending.finished()) {
                    Dumps dumps = Dumps.of(call.io().environment());
                    for (RunMount mount : local) {
                        mount.download(files(call, task), task, dumps);
                    }
                    BindOutput.Left left =
                            new BindOutput(
                                            TaskConsole.node(call, task),
                                            task,
                                            WritingWords.of(command))
                                    .download(
                                            new BindOutput.Destination(
                                                    directory, plannedAt, explicit, kept, dumps),
                                            call.apis().recentManager());
                    unfinished = false;
                    if (ending.code() == 0) {
                        left.requireNoConflict(call.argument(0));
                    }
                    warnAboutOutput(call, left.paths());
                }
                unfinished = !ending.finished();
                return ending.code();
            } catch (BeltException.Unreachable e) {
                unfinished = true;
                throw e.withRemedy("belt service ps " + job);
            }
        } finally {
            if (call.interrupts().requested() || (call.has(remove) && !unfinished)) {
                ServiceClient services = call.apis().manager().client().services();
                services.find(job).ifPresent(found -> services.remove(found.id()));
            } else if (unfinished) {
                call.out()
                        .warn(
                                "job %s was kept and may still be running. Read its output with belt logs %1$s, then remove it with belt service rm %1$s"
                                        .formatted(job));
            }
        }
    }

    private static ContainerFiles files(Call call, TaskSummary task) throws InterruptedException {
        return TaskConsole.node(call, task).containerFiles(task.containerId());
    }

    private int detach(Call call, String job) throws InterruptedException {
        project.deployed(call).awaitContainer(job);
        if (call.has(remove)) {
            call.out()
                    .warn(
                            "--rm has no effect with --detach: belt compose down --remove-orphans removes the container");
        }
        call.out().result(Result.of("service", job, "created"), job);
        return Exit.DONE;
    }

    /// A single empty word clears the image's entrypoint.
    private static List<String> split(String text) {
        return text.isBlank()
                ? List.of("")
                : ShellWords.split(
                        text,
                        () ->
                                new BeltException.InvalidInput(
                                        RequestProblem.BAD_VALUE, "unterminated quote"));
    }

    private static ContainerSpec withVolumes(ContainerSpec container, List<RunMount> local) {
        var mounts = new ArrayList<>(container.mounts());
        local.forEach(mount -> mount.addVolume(mounts));
        return container.change().mounts(mounts).build();
    }

    private List<RunMount> override(Call call, Compose compose) {
        var overrides = new RunOverrides(compose, call.argument(0), call.io().environment());
        if (call.given(publish)) {
            overrides.publish(call.get(publish));
        }
        return call.get(volumes).stream()
                .flatMap(volume -> overrides.mount(volume, !call.has(process.detach)).stream())
                .toList();
    }

    private ContainerSpec override(Call call, ContainerSpec container) {
        var variables = new TreeMap<String, String>();
        Stream.concat(container.env().stream(), process.environment(call).stream())
                .forEach(each -> variables.put(each.split("=", 2)[0], each));
        ContainerSpecBuilder changed =
                container
                        .change()
                        .env(List.copyOf(variables.values()))
                        .tty(process.hasTerminal(call))
                        .openStdin(process.readsInput(call));
        var allLabels = new HashMap<>(container.labels());
        allLabels.putAll(call.get(labels));
        changed.labels(allLabels);
        call.find(process.user).ifPresent(changed::user);
        call.find(process.workdir).ifPresent(changed::dir);
        call.find(entrypoint).ifPresent(changed::command);
        List<String> command = ProcessOptions.command(call);
        if (!command.isEmpty() || call.given(entrypoint)) {
            changed.args(command);
        }
        return changed.build();
    }
}
