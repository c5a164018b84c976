package belt.cli.command.monitor;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.client.ClusterClient;
import belt.operations.access.api.Apis;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.deploy.Deployment;
import belt.operations.applications.monitor.PushAddress;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.firewall.RuleChange;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.PlannedChange.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A change of the stack `monitor`.
///
/// @param push the new address for the leader's metrics, an empty text for none; empty if it stays
/// @param rules the changes of the firewalls
record MonitorChange(StackPlan plan, Optional<String> push, List<RuleChange> rules) {
    /// Prints it, and makes it unless the call is a plan.
    ///
    /// @param then follows the change
    int run(Call call, Apis apis, Execution.Step then) throws InterruptedException {
        Deployment deployment = new ApplicationsWiring(call.invocation()).deployer().check(plan);
        var changes = new ArrayList<>(plan.planned());
        push.ifPresent(url -> changes.add(MonitorPush.planned(call, Action.UPDATE, url)));
        rules.stream()
                .filter(change -> !change.isEmpty())
                .map(RuleChange::planned)
                .forEach(changes::add);
        return Execution.of(call, changes)
                .showing(call.out()::announce)
                .deploying(deployment)
                .run(() -> {
                    // first: once the stack is gone, the command cannot be repeated
                    var kept =
                            new MachinesWiring(ClusterContext.of(call.invocation(), call.cluster()))
                                    .keptRules();
                    for (RuleChange change : rules) {
                        kept.apply(change);
                    }
                    deployment.execute(plan, List.of());
                    if (push.isPresent()) {
                        ClusterClient manager = apis.manager().client();
                        new PushAddress(manager).set(manager, push.get());
                    }
                    then.run();
                });
    }
}
