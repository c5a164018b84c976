package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.MaintenanceNotice;
import belt.cli.command.service.ServiceTable;
import belt.client.ServiceSummary;
import belt.operations.applications.stack.StackNames;
import java.util.List;

/// `belt stack services`.
final class StackServices implements Command {
    private final Opt<String> format =
            Opt.text("--format", "TEMPLATE")
                    .help("Docker-style format: json, table … or a template such as {{.Name}}");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "stack services", "List the services of a stack")
                .arguments("STACK")
                .options(format, Globals.WATCH)
                .example("belt stack services shop", "show each service's running replicas")
                .example("belt stack services -o json shop", "print JSON")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        List<ServiceSummary> services =
                StackNames.services(call.apis().manager().client(), call.argument(0));
        call.find(format)
                .ifPresentOrElse(
                        text -> call.out().docker(ServiceTable.view(), services, text),
                        () -> call.out().list(ServiceTable.view(), services));
        MaintenanceNotice.show(call, call.apis().recentManager(), call.argument(0));
        return Exit.DONE;
    }
}
