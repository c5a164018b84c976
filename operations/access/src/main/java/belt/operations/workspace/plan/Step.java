package belt.operations.workspace.plan;

/// One change of a {@link Plan}. It describes itself and executes itself from the same data, so it
/// must not read the user's files or decide again what to change.
///
/// @param <T> what the step acts on
public interface Step<T> {
    PlannedChange planned();

    void execute(T target) throws InterruptedException;

    /// Whether something visible changes.
    default boolean changes() {
        return planned().changes();
    }
}
