package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.stack.DeployRun;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.deploy.Application;
import belt.operations.applications.deploy.DeploymentWait;
import belt.operations.applications.image.ImageBuilds;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.stack.plan.StackPlan;
import java.util.Set;

/// The part of a project's plan that a `compose up` selects.
///
/// @param named the services on the command line, or all
/// @param services these and the dependencies that it starts
record UpPlan(Application application, Set<String> named, Set<String> services, StackPlan plan) {
    /// Reads the files, and compares them with the cluster as it is now.
    interface Planner {
        UpPlan plan() throws InterruptedException;
    }

    DeployRun deployment(Call call, DeploymentWait.Until until) throws InterruptedException {
        return DeployRun.of(call, application, plan).awaiting(services, until);
    }

    /// Builds the images ahead of the deployment, which then finds them in the cluster.
    void build(Call call) throws InterruptedException {
        ImageBuilds builds =
                new ApplicationsWiring(call.invocation())
                        .imageBuilds(application.logins().sendable());
        for (ServiceBuild each : plan.builds()) {
            builds.build(each);
        }
    }
}
