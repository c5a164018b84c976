package belt.cli.command.up;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.operations.up.Comparison;
import belt.operations.up.UpRunner;
import belt.operations.up.UpStep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `belt up` for machines that do not boot. It plans, confirms and orders as usual, and ends with {@link #DONE} instead of logging in.
///
/// @param afterConfirmation runs between the plan and its first step
public record UpWithoutNodes(Runnable afterConfirmation) implements Catalog {
    public static final String DONE = "all machines are ready to be provisioned";

    @Override
    public List<String> names() {
        return List.of("up");
    }

    @Override
    public @Nullable Command find(String name) {
        return name.equals("up") ? new Up(this::execute) : null;
    }

    private void execute(UpRunner runner, Comparison plan) throws InterruptedException {
        afterConfirmation.run();
        List<UpStep> steps =
                plan.steps().stream()
                        .filter(step ->
                                step instanceof UpStep.CancelOrder
                                        || step instanceof UpStep.MakeMachines)
                        .toList();
        runner.run(
                new Comparison(
                        plan.currentState(),
                        steps,
                        List.of(),
                        false,
                        List.of(),
                        false,
                        plan.risks()));
        throw new BeltException.OperationFailed(CoreProblem.INTERRUPTED, DONE);
    }
}
