package belt.cli.command.monitor;

import belt.cli.command.Call;
import belt.operations.api.Apis;
import belt.operations.monitor.MonitorStack;
import belt.operations.stack.StackPlan;
import belt.operations.stack.StackRun;
import java.util.Optional;
import java.util.function.Consumer;

/// A change of the stack `monitor`.
///
/// @param push the new address for the leader's figures, an empty text for none; empty if it stays
record MonitorChange(StackPlan plan, Optional<String> push) {
    /// Prints it, and makes it unless the call is a plan.
    void run(Call call, Apis apis) throws InterruptedException {
        Consumer<String> print = call.planning() ? call.out()::plan : call.out()::say;
        plan.lines().forEach(print);
        push.ifPresent(url -> print.accept("~ " + MonitorPush.line(call, url)));
        if (!call.planning()) {
            new StackRun(call.invocation(), apis).run(plan);
            if (push.isPresent()) {
                apis.changes(apis.manager().client())
                        .setClusterLabel(MonitorStack.PUSH_LABEL, push.get());
            }
        }
    }
}
