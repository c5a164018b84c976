package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Spec;

/// `belt stack maintenance`.
final class StackMaintenance implements Command {
    private final MaintenanceRun maintenance = new MaintenanceRun();

    @Override
    public Spec spec() {
        return maintenance
                .addTo(
                        Spec.of(
                                Spec.Group.SERVICES,
                                "stack maintenance",
                                "Serve a maintenance page on the routes of a stack"))
                .arguments("on|off STACK [ROUTE…]")
                .example(
                        "belt stack maintenance on shop --page 503.html",
                        "serve your page on all routes")
                .example("belt stack maintenance off shop", "serve the application again");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        MaintenanceRun.Request request = maintenance.parse(call, 2);
        String stack = StackDeploy.stackName(call.argument(1));
        StackEnvironment.requireSelected(
                call, call.apis().manager().client().services().list(), stack);
        return maintenance.run(call, stack, request);
    }
}
