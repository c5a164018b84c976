package belt.operations.applications.service;

import belt.core.ProblemCode;

/// Reasons why the leader does not carry out a deployment.
public enum DeploymentProblem implements ProblemCode {
    CONCURRENT("stack.concurrent-deployment", "Check belt history, then run the command again"),
    OUTDATED("stack.plan-outdated", "Run the command again to make a new plan"),
    MIGRATING(
            "stack.migration-running",
            "Deploy again when the job has finished, or increase --timeout"),
    CANCELED(
            "stack.deployment-canceled",
            "Deploy again, or return to the previous release with belt stack rollback"),
    ADOPTION(
            "stack.cannot-adopt",
            "Deploy the same files and profiles that Docker Compose uses on the server");

    private final String id;
    private final String fix;

    DeploymentProblem(String id, String fix) {
        this.id = id;
        this.fix = fix;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String fix() {
        return fix;
    }
}
