package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.Numbers;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.model.PrivatePort;
import belt.model.Protocol;
import belt.model.TaskState;
import belt.operations.applications.project.DeployedProject;
import belt.operations.workspace.state.StateProblem;
import java.util.List;
import java.util.stream.Stream;

/// `belt compose port`.
final class ComposePort implements Command {
    private final Opt<Integer> index =
            Opt.number("--index", "N")
                    .help("index of the replica (default: the first running replica)");
    private final Opt<Protocol> protocol =
            Opt.of("--protocol", "PROTOCOL", text -> Globals.choice(Protocol.values(), text))
                    .orElse(Protocol.TCP)
                    .help("tcp, udp or sctp");
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose port",
                                "Print the published address of a container port")
                        .arguments("SERVICE PORT")
                        .options(index, protocol)
                        .example("belt compose port web 80", "find where port 80 is published")
                        .example("belt compose port --protocol udp dns 53", "look up a UDP port")
                        .note(
                                "The address is that on the nodes, where 0.0.0.0 means every address.")
                        .unrecorded();
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        long target = Numbers.count(call.argument(1));
        ClusterClient manager = call.apis().manager().client();
        String key = call.argument(0);
        ServiceSummary service = project.deployed(call).services(manager, List.of(key)).getFirst();
        String address =
                DeployedProject.tasks(manager, service)
                        .filter(task ->
                                (task.running() || task.state() == TaskState.STARTING)
                                        && call.find(index)
                                                .map(slot -> slot == task.slot())
                                                .orElse(true))
                        .flatMap(task -> bindings(service, task))
                        .filter(port ->
                                port.target() == target
                                        && port.protocol() == call.get(protocol)
                                        && port.published() != 0)
                        .map(port ->
                                (port.address().contains(":")
                                                ? "[" + port.address() + "]"
                                                : port.address())
                                        + ":"
                                        + port.published())
                        .findFirst()
                        .orElseThrow(() ->
                                new BeltException.NotFound(
                                                StateProblem.NO_MATCH,
                                                "no running container of service %s publishes port %d/%s"
                                                        .formatted(
                                                                key,
                                                                target,
                                                                Globals.word(call.get(protocol))))
                                        .withRemedy("belt compose ps --all"));
        call.out().result(Result.of("port", address, "published"), address);
        return Exit.DONE;
    }

    /// Only the task knows a host-mode port that its node has chosen.
    private static Stream<PrivatePort> bindings(ServiceSummary service, TaskSummary task) {
        Stream<PublishedPort> open =
                Stream.concat(
                        task.status().ports().stream()
                                .map(PublishedPort::of)
                                .filter(PublishedPort::host),
                        service.ports().stream());
        return Stream.concat(
                open.map(port -> PrivatePort.of("0.0.0.0", port.config())),
                task.spec().container().privatePorts().stream());
    }
}
