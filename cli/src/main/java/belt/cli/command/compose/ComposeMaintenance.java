package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Spec;
import belt.cli.command.stack.MaintenanceRun;

/// `belt compose maintenance`.
final class ComposeMaintenance implements Command {
    private final MaintenanceRun maintenance = new MaintenanceRun();
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose maintenance",
                                "Serve a maintenance page on the routes of a Compose project")
                        .arguments("on|off [ROUTE…]")
                        .example(
                                "belt compose maintenance on --page 503.html --retry-after 10m",
                                "serve your page on all routes")
                        .example(
                                "belt compose maintenance on shop.example.com/api --allow 192.0.2.7",
                                "close one route, except to one client")
                        .example("belt compose maintenance off", "serve the application again");
        return project.addTo(maintenance.addTo(spec));
    }

    @Override
    public int run(Call call) throws InterruptedException {
        MaintenanceRun.Request request = maintenance.parse(call, 1);
        project.requireUnambiguousCluster(call);
        project.requireSelectedEnvironment(call);
        return maintenance.run(call, project.name(call), request);
    }
}
