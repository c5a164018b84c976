package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.model.deploy.Expectation;
import belt.model.state.ReleaseLog;
import belt.operations.applications.deploy.DeploymentWait;
import belt.operations.applications.stack.image.ImageLogins;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.release.RollbackChecks;
import belt.operations.applications.stack.release.RollbackPlanner;
import belt.operations.applications.stack.release.RollbackTarget;
import java.util.List;
import java.util.stream.Stream;

/// Shows, confirms and executes the rollback of a stack, for every command that offers one.
public final class RollbackRun {
    private final Opt<Boolean> detach =
            Opt.flag("-d, --detach").help("do not wait for the services to converge");
    private final Opt<Boolean> registryAuth =
            Opt.flag("--with-registry-auth")
                    .help("send this computer's registry credentials to the nodes");

    /// Adds the options of a rollback to a command.
    public Spec addTo(Spec spec) {
        return spec.options(detach, registryAuth);
    }

    public int run(Call call, RollbackPlanner.Rollback rollback) throws InterruptedException {
        StackPlan plan = call.has(detach) ? rollback.plan().detached() : rollback.plan();
        String stack = plan.stack();
        ClusterClient manager = call.apis().recentManager();
        ImageLogins logins =
                call.has(registryAuth)
                        ? ImageLogins.all(call.io().environment(), rollback.restored())
                        : ImageLogins.NONE;
        var deployment = new DeployRun(call, rollback.restored(), plan, logins);
        // A container that had failed in the restored release only has to start.
        List<String> deployed = StackPlan.deployed(plan.steps());
        List<String> failed = deployed.stream().filter(rollback.failed()::contains).toList();
        List<String> others = deployed.stream().filter(name -> !failed.contains(name)).toList();
        if (!call.has(detach)) {
            deployment.awaiting(
                    others,
                    DeploymentWait.Until.CONVERGED,
                    Stream.concat(
                                    Expectation.of(others, Expectation.Goal.CONVERGED, true)
                                            .stream(),
                                    Expectation.of(failed, Expectation.Goal.UP, true).stream())
                            .toList());
        }
        var data = new RollbackData(call, stack, rollback.target());
        return deployment.run(
                execution ->
                        execution
                                .guarded(() ->
                                        RollbackChecks.checkImages(
                                                manager, plan, call.risks()::accept))
                                .guarded(() -> nameRelease(call, rollback.target()))
                                .guarded(data::confirm)
                                .asking("Roll back stack " + stack + "?"),
                () -> {
                    data.report();
                    if (!call.has(detach)) {
                        deployment.awaitServices();
                        failed.forEach(name ->
                                call.out()
                                        .warn(
                                                name
                                                        + " had exited with an error in the restored release, and may do so again"));
                    }
                    call.out().result(Result.of("stack", stack, "rolled back"), stack);
                    call.out().next("belt stack services " + stack);
                    return Exit.DONE;
                });
    }

    private static void nameRelease(Call call, RollbackTarget target) {
        ReleaseLog.Entry entry = target.entry().orElse(null);
        if (entry != null) {
            String commit = entry.revision().text();
            call.out()
                    .say(
                            "this restores release %d%s, which %s deployed %s ago"
                                    .formatted(
                                            entry.number(),
                                            commit.isEmpty() ? "" : " (" + commit + ")",
                                            entry.who(),
                                            ReleaseTable.age(
                                                    entry.at(), call.io().clock().instant())));
        }
    }
}
