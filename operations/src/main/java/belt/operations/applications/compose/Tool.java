package belt.operations.applications.compose;

/// Whose reading of a compose file counts where Docker's two tools disagree.
public enum Tool {
    /// `docker stack deploy`, whose stacks belt must find unchanged.
    STACK,
    /// `docker compose`.
    COMPOSE
}
