package belt.operations.workspace.plan;

import java.util.List;

/// The steps of a command. The same list is printed, compared with a saved plan and executed.
///
/// @param <T> what the steps act on
public interface Plan<T> {
    List<? extends Step<T>> steps();

    default List<PlannedChange> planned() {
        return steps().stream().map(Step::planned).toList();
    }

    default boolean changes() {
        return steps().stream().anyMatch(Step::changes);
    }

    /// Executes the steps in order. An override may run them in parallel or undo them after a
    /// failure, but adds none.
    default void execute(T target) throws InterruptedException {
        for (Step<T> step : steps()) {
            step.execute(target);
        }
    }
}
