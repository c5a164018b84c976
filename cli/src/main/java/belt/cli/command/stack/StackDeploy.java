package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.KeyExposureGuard;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.command.service.ConvergenceDisplay;
import belt.cli.command.service.RouteReport;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.Secret;
import belt.operations.access.api.Apis;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.bind.BindConflicts;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.applications.stack.Images;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.RegistryLogins;
import belt.operations.applications.stack.StackPlan;
import belt.operations.applications.stack.StackPlanner;
import belt.operations.applications.stack.StackRun;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.List;
import java.util.Map;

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
        KeyExposureGuard.warn(call);
        StackSpec read =
                ProjectConverter.convert(name, compose.read(call), call.io().environment());
        read.source().notices().forEach(call.out()::warn);
        Apis apis = call.apis();
        ClusterClient manager = apis.manager().client();
        Map<String, Secret> logins =
                call.has(registryAuth)
                        ? RegistryLogins.of(call.io().environment(), read)
                        : RegistryLogins.available(
                                call.io().environment(), read, call.out()::detail);
        Images.LoginScope scope =
                call.has(registryAuth) ? Images.LoginScope.ALL : Images.LoginScope.STORED;
        var applications = new ApplicationsWiring(call.invocation());
        var options =
                new StackPlanner.Options(
                        call.has(prune) ? StackPlan.Leftovers.PRUNE : StackPlan.Leftovers.KEEP,
                        call.get(resolve));
        StackPlan whole =
                applications
                        .stackPlanner(logins, scope)
                        .plan(manager, read, LiveStack.of(manager), options);
        StackPlan plan = call.has(detach) ? whole.detached() : whole;
        StackRun run = applications.stackRun(logins, scope);
        if (call.has(backupsOnly)) {
            return deployBackups(call, run, plan.backupsOnly().requireWithinTaskLimit(manager));
        }
        plan.requireCapableManagers(manager);
        plan.requireWithinTaskLimit(manager);
        plan.checkWriters(manager, call.out(), read.services().values());
        applications.imageBuilds(logins).check(plan.builds());
        var guard = new RelocationGuard(call, plan.relocation(manager));
        return Execution.of(call, plan.planned())
                .namingCluster()
                .binding(plan.inputs())
                .showing(call.out()::announce)
                .guarded(guard, RelocationGuard::confirmUpdate)
                .run(() -> {
                    plan.reassigning(guard.relocation().reassignments()).execute(run);
                    finish(call, apis, read, plan);
                });
    }

    private static int deployBackups(Call call, StackRun run, StackPlan plan)
            throws InterruptedException {
        return Execution.of(call, plan.planned())
                .namingCluster()
                .binding(plan.inputs())
                .showing(call.out()::announce)
                .run(() -> {
                    plan.execute(run);
                    printResult(call, plan);
                    call.out().next("belt volume restore VOLUME NODE");
                });
    }

    public static void printResult(Call call, StackPlan plan) {
        if (call.out().structured()) {
            plan.planned().forEach(call.out()::plan);
            call.out().expectResults();
        } else if (!plan.changes()) {
            call.out().line("nothing to do");
        }
    }

    private void finish(Call call, Apis apis, StackSpec wanted, StackPlan plan)
            throws InterruptedException {
        if (!call.has(detach)) {
            new ConvergenceDisplay(call, apis)
                    .await(List.copyOf(wanted.services().keySet()), !plan.changes());
        }
        printResult(call, plan);
        if (!call.has(detach)) {
            BindConflicts.report(apis.recentManager(), wanted.services().keySet(), call.out());
            RouteReport.show(call, apis, wanted.services().keySet());
        }
        call.out().next("belt stack services " + wanted.name());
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
