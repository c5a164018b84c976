package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.LogOptions;
import belt.cli.command.service.LogPrinter;
import belt.client.ClusterClient;
import belt.client.Read;
import belt.client.ServiceSummary;
import java.util.List;

/// `belt compose logs`.
final class ComposeLogs implements Command {
    private final LogOptions options = new LogOptions("-n, --tail", "--no-log-prefix");
    private final Opt<Boolean> noColor = Opt.flag("--no-color").hide();
    private final ProjectOptions project = new ProjectOptions("--file", "-p, --project-name");

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(Spec.Group.SERVICES, "compose logs", "Show the logs of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(options.all())
                        .options(noColor)
                        .example("belt compose logs", "show the logs of all services")
                        .example(
                                "belt compose logs -f --tail 10 web",
                                "show the last 10 lines and follow the log")
                        .unrecorded();
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Read tasks = Read.tasksOfStack(project.name(call));
        ClusterClient manager;
        LogPrinter printer;
        List<ServiceSummary> services;
        try (var _ = call.apis().readAhead(List.of(Read.SERVICES, tasks, Read.NODES))) {
            manager = call.apis().manager().client();
            printer = options.printer(call, manager, call.io().out());
            services = project.services(call, manager);
            printer.prepare(services, tasks);
        }
        printer.printServices(services, () -> project.services(call, manager));
        return Exit.DONE;
    }
}
