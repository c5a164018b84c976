package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.KeyExposureGuard;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.LogPrinter;
import belt.cli.command.stack.DeployRun;
import belt.cli.problem.CliProblem;
import belt.client.ClusterClient;
import belt.client.LogClient;
import belt.core.BeltException;
import belt.operations.applications.deploy.DeploymentWait;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.stack.StackPlan;
import belt.operations.applications.stack.StackSpec;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// `belt compose up`.
final class ComposeUp implements Command {
    private final Opt<Boolean> detach =
            Opt.flag("-d, --detach").help("return when the containers have started");
    private final Opt<Boolean> wait =
            Opt.flag("--wait").help("return when the containers are running and healthy");
    private final Opt<Boolean> recreate =
            Opt.flag("--force-recreate").help("replace containers even if nothing has changed");
    private final Opt<List<String>> scale =
            Opt.list("--scale", "SERVICE=N")
                    .help("set the number of replicas, overriding the Compose files");
    private final DeployOptions deploy = new DeployOptions();
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose up",
                                "Create or update the services of a Compose project")
                        .arguments("[SERVICE…]")
                        .executingItsPlan()
                        .options(detach, wait, recreate, scale)
                        .example("belt compose up -d", "deploy the project in this directory")
                        .example("belt compose up -d --no-deps web", "deploy one service")
                        .example("belt compose up --plan", "preview the changes")
                        .note(
                                "Without -d or --wait, this command follows the logs. Pressing Ctrl-C leaves the services"
                                        + " running. See belt help compose.");
        return project.addTo(deploy.addTo(spec));
    }

    @Override
    public int run(Call call) throws InterruptedException {
        project.requireUnambiguousCluster(call);
        KeyExposureGuard.offerFix(call);
        return DeployRun.replanning(call, () -> deploy(call));
    }

    private int deploy(Call call) throws InterruptedException {
        DeployOptions.Planned planned =
                deploy.plan(
                        call,
                        project,
                        call.arguments(),
                        call.has(recreate),
                        compose -> replicas(call).forEach(compose::setReplicas));
        StackSpec spec = planned.project().spec();
        Set<String> named =
                call.arguments().isEmpty()
                        ? spec.services().keySet()
                        : ProjectOptions.scoped(spec, call.arguments());
        Set<String> services = call.has(deploy.noDeps) ? named : spec.withDependencies(named);
        StackPlan plan = planned.project().select(services);
        Instant start = call.io().clock().instant();
        DeployRun deployment = DeployRun.of(call, planned.application(), plan);
        return deployment.run(() -> {
            deployment.finish(
                    services,
                    call.has(wait) ? DeploymentWait.Until.HEALTHY : DeploymentWait.Until.STARTED);
            if (call.has(detach) || call.has(wait) || call.out().structured()) {
                call.out().next("belt compose ps");
            } else {
                follow(call, project.deployed(call), named, start);
            }
            return Exit.DONE;
        });
    }

    private Map<String, Long> replicas(Call call) {
        var replicas = new HashMap<String, Long>();
        for (String each : call.find(scale).orElse(List.of())) {
            if (!each.matches("[^=]+=[0-9]+")) {
                throw new BeltException.InvalidInput(
                        CliProblem.BAD_ARGUMENTS,
                        "--scale needs a service and a number, such as web=2, but got '"
                                + each
                                + "'");
            }
            String[] parts = each.split("=", 2);
            if (!parts[1].matches("0*[0-9]{1,6}")) {
                throw new BeltException.InvalidInput(
                        CliProblem.BAD_ARGUMENTS,
                        "invalid --scale '" + each + "': replicas must be between 0 and 999999");
            }
            replicas.put(parts[0], Long.parseLong(parts[1]));
        }
        return replicas;
    }

    /// Prints logs until all containers have exited.
    private static void follow(
            Call call, DeployedProject deployed, Set<String> services, Instant since)
            throws InterruptedException {
        call.out()
                .say(
                        "following the logs; Ctrl-C leaves the services running, and belt compose down stops them");
        ClusterClient manager = call.apis().manager().client();
        new LogPrinter(
                        manager,
                        new LogClient.Query(-1, !deployed.haveEnded(services), since, false),
                        true,
                        call.io().out(),
                        call.io().err())
                .printServices(
                        () ->
                                deployed.services(manager, List.of()).stream()
                                        .filter(each -> services.contains(each.name()))
                                        .toList(),
                        () -> deployed.haveEnded(services));
    }
}
