package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.command.service.ConvergenceDisplay;
import belt.cli.output.Result;
import belt.core.Secret;
import belt.model.ServiceSpec;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.bind.BindConflicts;
import belt.operations.applications.stack.RegistryLogins;
import belt.operations.applications.stack.RollbackPlanner;
import belt.operations.applications.stack.StackPlan;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import java.util.List;
import java.util.Map;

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

    public int run(Call call, String stack) throws InterruptedException {
        return run(call, RollbackPlanner.plan(call.apis().manager().client(), stack));
    }

    public int run(Call call, RollbackPlanner.Rollback rollback) throws InterruptedException {
        StackPlan plan = call.has(detach) ? rollback.plan().detached() : rollback.plan();
        String stack = plan.stack();
        Map<String, Secret> logins =
                call.has(registryAuth)
                        ? RegistryLogins.of(call.io().environment(), rollback.restored())
                        : Map.of();
        return Execution.of(call, plan.planned())
                .namingCluster()
                .binding(plan.inputs())
                .showing(call.out()::announce)
                .guarded(
                        new RelocationGuard(call, rollback.relocation()),
                        RelocationGuard::confirmUpdate)
                .guarded(() -> confirmOpening(call, rollback.openedPorts()))
                .asking("Roll back stack " + stack + "?")
                .run(() -> {
                    try (var _ = call.interrupts().during("belt stack rollback " + stack)) {
                        plan.execute(new ApplicationsWiring(call.invocation()).stackRun(logins));
                    }
                    List<String> changed =
                            plan.steps().stream()
                                    .flatMap(step -> step.deployed().stream())
                                    .map(ServiceSpec::name)
                                    .toList();
                    if (!call.has(detach) && !changed.isEmpty()) {
                        new ConvergenceDisplay(call, call.apis()).await(changed);
                        BindConflicts.report(call.apis().recentManager(), changed, call.out());
                    }
                    call.out().result(Result.of("stack", stack, "rolled back"), stack);
                    call.out().next("belt stack services " + stack);
                });
    }

    private static void confirmOpening(Call call, List<String> ports) {
        if (!ports.isEmpty()) {
            call.risks()
                    .accept(
                            "the rollback makes " + Risks.named(ports) + " public again",
                            Risk.EXPOSE);
        }
    }
}
