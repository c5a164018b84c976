package belt.cli.command.monitor;

import belt.cli.command.Call;
import belt.operations.api.Apis;
import belt.operations.cluster.ClusterContext;
import belt.operations.firewall.KeptRules;
import belt.operations.firewall.RuleChange;
import belt.operations.monitor.MonitorStack;
import belt.operations.stack.StackPlan;
import belt.operations.stack.StackRun;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A change of the stack `monitor`.
///
/// @param push the new address for the leader's figures, an empty text for none; empty if it stays
/// @param rules the changes of the firewalls
record MonitorChange(StackPlan plan, Optional<String> push, List<RuleChange> rules) {
    /// Prints it, and makes it unless the call is a plan.
    void run(Call call, Apis apis) throws InterruptedException {
        Consumer<String> print = call.planning() ? call.out()::plan : call.out()::say;
        plan.lines().forEach(print);
        push.ifPresent(url -> print.accept("~ " + MonitorPush.line(call, url)));
        rules.stream().filter(change -> !change.isEmpty()).map(RuleChange::line).forEach(print);
        if (!call.planning()) {
            // first: once the stack is gone, the command cannot be repeated
            var kept = new KeptRules(ClusterContext.of(call.invocation(), call.cluster()));
            for (RuleChange change : rules) {
                kept.apply(change);
            }
            new StackRun(call.invocation(), apis).run(plan);
            if (push.isPresent()) {
                apis.changes(apis.manager().client())
                        .setClusterLabel(MonitorStack.PUSH_LABEL, push.get());
            }
        }
    }
}
