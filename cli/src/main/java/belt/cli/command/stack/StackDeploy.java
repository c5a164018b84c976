package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.PlanHeading;
import belt.cli.command.Spec;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.Reading;
import belt.operations.applications.deploy.Application;
import belt.operations.applications.deploy.DeploymentWait;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.image.Images;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.planner.StackPlanner;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.Set;

/// `belt stack deploy`.
public final class StackDeploy implements Command {
    private final ComposeOptions compose = new ComposeOptions();
    private final Opt<Boolean> prune =
            Opt.flag("--prune").help("remove services that the files no longer define");
    private final Opt<Images.Resolve> resolve =
            Opt.of("--resolve-image", "WHEN", text -> Globals.choice(Images.Resolve.values(), text))
                    .orElse(Images.Resolve.ALWAYS)
                    .help("when to resolve image digests: always, changed or never");
    private final Opt<Boolean> registryAuth =
            Opt.flag("--with-registry-auth").help("send your registry credentials to the nodes");
    private final Opt<Boolean> backupsOnly =
            Opt.flag("--backups-only")
                    .help("deploy only the backup jobs, so that you can restore volumes first");
    private final Opt<Boolean> detach =
            Opt.flag("-d, --detach").help("do not wait for the services to converge");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "stack deploy",
                        "Deploy or update a stack from Compose files")
                .arguments("STACK")
                .executingItsPlan()
                .options(
                        compose.files,
                        compose.variables,
                        prune,
                        resolve,
                        registryAuth,
                        backupsOnly,
                        DeployRun.NO_SNAPSHOT,
                        detach)
                .example(
                        "belt stack deploy -c compose.yaml shop", "show the changes and apply them")
                .example("belt stack deploy -c compose.yaml --plan shop", "preview the changes")
                .example(
                        "belt stack deploy -c compose.yaml -c prod.yaml --prune shop",
                        "merge two files and remove services that neither defines")
                .note(
                        "Without -c, belt reads compose.yaml or docker-compose.yml in the current directory. You"
                                + " can also update stacks that were created with docker stack deploy. For the file format, see belt help stacks.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String name = stackName(call.argument(0));
        ComposeReader reader = compose.reader(call);
        Reading<Application> reading =
                Reading.begin(
                        stored -> read(call, name, reader.readStack(stored)),
                        () -> Reading.storedNames(call.apis().recentManager(), name));
        return DeployRun.replanning(call, () -> deploy(call, name, reading));
    }

    private Application read(Call call, String name, Compose files) throws InterruptedException {
        files.certainNotices().forEach(call.out()::warnOnce);
        return Application.read(
                call.io().environment(), call.out(), name, files, call.has(registryAuth));
    }

    private int deploy(Call call, String name, Reading<Application> reading)
            throws InterruptedException {
        Application application =
                reading.settle(() -> Reading.storedNames(connect(call, name), name));
        application.compose().notices().forEach(call.out()::warnOnce);
        PlanHeading.show(call, application.compose(), application.spec().services().values());
        ClusterClient manager =
                reading.usesVariables() ? call.apis().recentManager() : connect(call, name);
        var options =
                new StackPlanner.Options(
                        call.has(prune) ? Leftovers.PRUNE : Leftovers.KEEP, call.get(resolve));
        StackPlan whole =
                application.plan(manager, LiveStack.of(manager), options, Set.of()).whole();
        StackPlan plan = call.has(backupsOnly) ? whole.backupsOnly() : whole;
        boolean detached = call.has(detach) || call.has(backupsOnly);
        DeployRun deployment =
                DeployRun.of(call, application, detached ? plan.detached() : plan)
                        .awaiting(
                                application.spec().services().keySet(),
                                detached
                                        ? DeploymentWait.Until.ACCEPTED
                                        : DeploymentWait.Until.CONVERGED);
        return deployment.run(() -> {
            deployment.finish();
            call.out()
                    .next(
                            call.has(backupsOnly)
                                    ? "belt volume restore VOLUME NODE"
                                    : "belt stack services " + name);
            return Exit.DONE;
        });
    }

    private static ClusterClient connect(Call call, String name) throws InterruptedException {
        call.apis().readAhead(PlanningReads.of(name));
        return call.apis().manager().client();
    }

    /// @throws BeltException.InvalidInput if nothing in a cluster could be called so
    static String stackName(String word) {
        if (!word.matches("[a-zA-Z0-9][a-zA-Z0-9_.-]*")) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "invalid stack name '" + word + "': use only letters, digits, . _ and -");
        }
        return word;
    }
}
