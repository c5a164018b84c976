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
import belt.operations.applications.project.OneOff;
import belt.operations.applications.stack.StackPlan;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risks;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

    /// Declared so that they are not taken for belt's own `-v` and `-p`.
    private final Opt<List<String>> unsupported =
            Opt.list("-v, -p, --publish, --volume", "VALUE").hide();

    private final ProcessOptions process = new ProcessOptions();
    private final DeployOptions deploy = new DeployOptions();
    private final ProjectOptions project = new ProjectOptions("-f, --file", "--project-name");

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose run",
                                "Run a one-off command with the settings of a service")
                        .arguments("SERVICE [COMMAND…]")
                        .options(remove, entrypoint, servicePorts, unsupported)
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
        if (call.given(unsupported)) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "belt compose run does not support --volume and --publish")
                    .withDetail(
                            "define the mount or port in an override file, and add the file with -f");
        }
        return DeployRun.replanning(call, () -> deploy(call));
    }

    private int deploy(Call call) throws InterruptedException {
        DeployOptions.Planned planned =
                deploy.plan(call, project, List.of(call.argument(0)), false, Map.of());
        String service = ServiceName.of(planned.project().spec().name(), call.argument(0));
        boolean attached = !call.has(process.detach);
        String name =
                service.substring(0, Math.min(service.length(), MAX_PREFIX))
                        + "-run-"
                        + RandomId.next().substring(0, 8);
        var oneOff =
                new OneOff(
                        name,
                        container -> override(call, container),
                        attached,
                        call.has(servicePorts));
        StackPlan plan = planned.project().oneOff(service, oneOff, !call.has(deploy.noDeps));
        List<String> affected = OneOff.servicesWithOtherFiles(plan, planned.project().live());
        if (!affected.isEmpty()) {
            call.out()
                    .warn(
                            "this also changes the files in the writable bind mounts of "
                                    + Risks.named(affected)
                                    + "; belt compose restart restores the deployed files");
        }
        warnAboutOutput(call, plan, name);
        return DeployRun.of(call, planned.application(), plan)
                .run(() -> attached ? attach(call, name) : detach(call, name));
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
        if (!targets.isEmpty()) {
            call.out()
                    .warn(
                            "files written to "
                                    + Risks.named(targets)
                                    + " stay on the node and are not copied to this computer. To fetch one: belt compose run --rm -T --no-deps --entrypoint cat "
                                    + call.argument(0)
                                    + " PATH > FILE");
        }
    }

    private int attach(Call call, String job) throws InterruptedException {
        boolean unfinished = false;
        try (var _ = call.interrupts().remoteCommand()) {
            TaskSummary task = project.deployed(call).awaitContainer(job);
            BindConflicts.report(call.apis().recentManager(), List.of(job), call.out());
            try {
                TaskConsole.Ending ending =
                        TaskConsole.start(
                                call, task, process.readsInput(call), process.hasTerminal(call));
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

    private int detach(Call call, String job) throws InterruptedException {
        project.deployed(call).awaitContainer(job);
        if (call.has(remove)) {
            call.out()
                    .warn(
                            "--rm has no effect with --detach: belt compose down or up --remove-orphans removes the container");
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
