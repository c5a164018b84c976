package belt.operations.machines.machine;

/// What happens to existing machines when others of the same create could not be made.
public enum OnFailure {
    /// They are removed.
    ROLLBACK,
    /// They stay, and `belt resume` makes the others.
    KEEP,
    /// The operator says, where there is a terminal; else they stay.
    ASK
}
