package belt.cli.command.net;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Spec;
import belt.cli.command.service.ServiceNames;
import belt.cli.output.View;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.ServiceName;
import belt.operations.access.api.Apis;
import belt.operations.applications.compose.ComposeFiles;
import belt.operations.applications.compose.ProjectReader;
import belt.operations.applications.service.PortForwarder;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.applications.service.TaskDialer;
import belt.operations.applications.service.TaskName;
import belt.operations.workspace.invocation.RequestProblem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `belt port-forward`: local ports that lead to a service.
final class PortForward implements Command {
    private static final Pattern MAPPING =
            Pattern.compile("(?:(\\d{0,5}):)?([1-9]\\d{0,4})(?:/tcp)?");

    /// @param local 0 for any free port
    private record Mapping(int local, int remote) {}

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "port-forward", "Forward local ports to a service")
                .arguments("SERVICE [LOCAL:]PORT…")
                .unplannable("it only forwards connections from other programs")
                .example("belt port-forward db 5432", "forward localhost:5432 to port 5432 of db")
                .example(
                        "belt port-forward web.2 8080:80 0:9090",
                        "forward two ports to the second task; 0 picks a free local port")
                .note(
                        "belt listens on the loopback address until you press Ctrl-C. The TCP ports do not need to"
                                + " be published. If a task is replaced, new connections go to its replacement.")
                .note(
                        "This command requires the deploy role. The admin role is required for belt's own services"
                                + " and for tasks with host access or host networking.")
                .note(
                        "If you run this command in a Compose project directory, the project's service names take precedence.")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        List<Mapping> mappings = call.arguments().stream().skip(1).map(PortForward::parse).toList();
        Apis apis = call.apis();
        Optional<TaskName> slot = TaskName.find(call.argument(0));
        ClusterClient manager = apis.manager().client();
        String name = slot.map(TaskName::service).orElse(call.argument(0));
        String service =
                findInProject(call, manager, name)
                        .orElseGet(() -> ServiceNames.require(manager, name))
                        .name();
        var dialer = new TaskDialer(apis, service, slot);
        dialer.check(mappings.getFirst().remote());
        try (var forwarder = new PortForwarder(dialer, call.out())) {
            List<Mapping> bound =
                    mappings.stream().map(mapping -> listen(forwarder, mapping, service)).toList();
            call.out()
                    .list(
                            View.<Mapping>of("port", mapping -> Integer.toString(mapping.local()))
                                    .unsorted()
                                    .column("LOCAL", mapping -> "127.0.0.1:" + mapping.local())
                                    .column("SERVICE", _ -> service)
                                    .column("PORT", mapping -> Integer.toString(mapping.remote())),
                            bound);
            call.io().out().flush();
            call.out().say("forwarding; press Ctrl-C to stop");
            throw forwarder.awaitFailure();
        }
    }

    /// The service with this name in the Compose project of the working directory.
    private static Optional<ServiceSummary> findInProject(
            Call call, ClusterClient manager, String name) {
        var environment = call.io().environment();
        try {
            return ComposeFiles.find(
                            new ComposeFiles.Request(List.of(), Optional.empty(), List.of(), true),
                            environment)
                    .map(files -> new ProjectReader(files, environment).name())
                    .flatMap(project ->
                            manager.services()
                                    .find(
                                            ServiceName.among(
                                                    project,
                                                    name,
                                                    manager.services().list().stream()
                                                            .map(ServiceSummary::name)
                                                            .toList())));
        } catch (BeltException.InvalidInput e) {
            call.out().warn("ignoring the Compose project in this directory: " + e.getMessage());
            return Optional.empty();
        }
    }

    private static Mapping listen(PortForwarder forwarder, Mapping mapping, String service) {
        try {
            return new Mapping(
                    forwarder.listen(mapping.local(), mapping.remote()), mapping.remote());
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                            ServiceProblem.LOCAL_PORT,
                            "cannot listen on 127.0.0.1:" + mapping.local() + ": " + e.getMessage(),
                            e)
                    .withRemedy("belt port-forward " + service + " 0:" + mapping.remote());
        }
    }

    private static Mapping parse(String word) {
        Matcher parts = MAPPING.matcher(word);
        if (parts.matches()) {
            int remote = Integer.parseInt(parts.group(2));
            int local = parts.group(1) == null ? remote : Integer.parseInt("0" + parts.group(1));
            if (Math.max(local, remote) <= 65_535) {
                return new Mapping(local, remote);
            }
        }
        throw new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE,
                        "'" + word + "' is not a TCP port: use PORT or LOCAL:PORT, such as 8080:80")
                .withRemedy("belt port-forward --help");
    }
}
