package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.swarm.TaskConsole;
import belt.cli.problem.CliProblem;
import belt.client.ClusterClient;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.model.ServiceName;
import belt.operations.applications.copy.ContainerCopy;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.project.OneOff;
import belt.operations.workspace.state.StateProblem;
import java.util.List;

/// `belt compose cp`.
final class ComposeCp implements Command {
    /// @param service empty for a local path
    private record Location(String service, String path) {
        static Location parse(String text) {
            int colon = text.indexOf(':');
            return colon < 0 || text.startsWith("/") || text.startsWith(".")
                    ? new Location("", text)
                    : new Location(text.substring(0, colon), text.substring(colon + 1));
        }

        boolean isLocal() {
            return service.isEmpty();
        }

        boolean isStream() {
            return isLocal() && path.equals("-");
        }
    }

    private final Opt<Integer> index =
            Opt.number("--index", "N")
                    .help(
                            "index of the replica (default: copy to all replicas, or from the first)");
    private final Opt<Boolean> all =
            Opt.flag("--all").help("include the containers of belt compose run");
    private final Opt<Boolean> followLink =
            Opt.flag("-L, --follow-link").help("follow the source if it is a symbolic link");
    private final Opt<Boolean> archive =
            Opt.flag("-a, --archive").help("make the container's user the owner of uploaded files");
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose cp",
                                "Copy files between a container and this computer")
                        .arguments("SOURCE DESTINATION")
                        .options(index, all, followLink, archive)
                        .example("belt compose cp db:/tmp/dump.sql .", "download a file")
                        .example(
                                "belt compose cp ./uploads/. web:/srv/uploads",
                                "upload the contents of a directory")
                        .note(
                                "The container can be running or stopped. Use - as the local path to read or write a tar archive.")
                        .unplannable("it copies files without comparing them");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Location from = Location.parse(call.argument(0));
        Location to = Location.parse(call.argument(1));
        if (from.isLocal() == to.isLocal() || from.path().isEmpty() || to.path().isEmpty()) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "one argument must be SERVICE:PATH and the other a local path")
                    .withRemedy("belt compose cp --help");
        }
        project.requireUnambiguousCluster(call);
        String key = from.isLocal() ? to.service() : from.service();
        List<TaskSummary> tasks;
        try (var _ = call.apis().readAhead(List.of(Read.SERVICES))) {
            var _ = call.apis().manager(); // a wrong --host is reported before a missing file
            project.requireSelectedEnvironment(call);
            tasks = containers(call, key);
        }
        if (from.isStream() && tasks.size() > 1) {
            throw new BeltException.InvalidInput(
                    CliProblem.BAD_ARGUMENTS,
                    "service "
                            + to.service()
                            + " has "
                            + tasks.size()
                            + " containers, but standard input can be read only once; select one with --index");
        }
        for (TaskSummary task : from.isLocal() ? tasks : tasks.subList(0, 1)) {
            try {
                copy(call, task, from, to);
            } catch (BeltException.Unreachable e) {
                throw TaskConsole.explain(call, task, key, e);
            }
        }
        return Exit.DONE;
    }

    private void copy(Call call, TaskSummary task, Location from, Location to)
            throws InterruptedException {
        var copy =
                new ContainerCopy(
                        TaskConsole.node(call, task).containerFiles(task.containerId()),
                        call.io().environment(),
                        call.has(followLink),
                        call.has(archive));
        if (from.isStream()) {
            copy.upload(call.io().in(), to.path());
        } else if (from.isLocal()) {
            copy.upload(from.path(), to.path());
        } else if (to.isStream()) {
            copy.download(from.path(), call.io().out());
        } else {
            copy.download(from.path(), to.path());
        }
    }

    private List<TaskSummary> containers(Call call, String key) throws InterruptedException {
        ClusterClient manager = call.apis().manager().client();
        DeployedProject deployed = project.deployed(call);
        String name =
                ServiceName.among(
                        project.name(call),
                        key,
                        manager.services().list().stream().map(ServiceSummary::name).toList());
        List<TaskSummary> tasks =
                deployed.services(manager, List.of()).stream()
                        .filter(service ->
                                deployed.key(service).equals(key)
                                        || (call.has(all)
                                                && name.equals(service.labels().get(OneOff.LABEL))))
                        .flatMap(service -> DeployedProject.tasks(manager, service))
                        .filter(task ->
                                !task.containerId().isEmpty()
                                        && call.find(index)
                                                .map(slot -> slot == task.slot())
                                                .orElse(true))
                        .toList();
        if (tasks.isEmpty()) {
            throw new BeltException.OperationFailed(
                            StateProblem.NO_MATCH,
                            "service "
                                    + key
                                    + " has no container"
                                    + call.find(index)
                                            .map(slot -> " with index " + slot)
                                            .orElse(""))
                    .withRemedy("belt compose ps --all");
        }
        return tasks;
    }
}
