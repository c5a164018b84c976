package belt.model.deploy;

/// How a deployment relates to the others of its stack.
public enum DeploymentKind {
    /// Waits for nothing and is no release, like a one-off container.
    OTHER,
    /// Waits until the earlier deployments of its stack have made their changes.
    DEPLOYMENT,
    /// Stops the earlier deployments of its stack.
    ROLLBACK,
    /// Stops them too.
    REMOVAL
}
