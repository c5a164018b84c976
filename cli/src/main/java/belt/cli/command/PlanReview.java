package belt.cli.command;

/// The check that `belt apply` makes in place of the operator, just before a command's work.
@FunctionalInterface
public interface PlanReview {
    /// Bound while a saved plan is applied.
    ScopedValue<PlanReview> CURRENT = ScopedValue.newInstance();

    /// @return false if there is nothing to do
    /// @throws belt.core.BeltException.Conflict if the work is not that of the saved plan
    boolean approves(Execution execution) throws InterruptedException;
}
