package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.command.service.MaintenanceNotice;
import belt.cli.command.service.TaskTable;
import belt.client.ClusterClient;
import belt.operations.applications.stack.StackNames;

/// `belt stack ps`.
final class StackPs implements Command {
    private final TaskTable.Options options = new TaskTable.Options();

    @Override
    public Spec spec() {
        return options.addTo(
                Spec.of(Spec.Group.SERVICES, "stack ps", "List the tasks of a stack")
                        .arguments("STACK")
                        .example(
                                "belt stack ps shop",
                                "list current and past tasks with their nodes")
                        .example(
                                "belt stack ps -f desired-state=running shop",
                                "list only current tasks")
                        .unrecorded());
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterClient client = call.apis().manager().client();

        new TaskTable(call, client, options.style(call))
                .print(StackNames.services(client, call.argument(0)), options.filters(call));
        MaintenanceNotice.show(call, client, call.argument(0));
        return Exit.DONE;
    }
}
