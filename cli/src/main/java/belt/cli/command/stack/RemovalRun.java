package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.service.MaintenanceNotice;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.deploy.Deployment;
import belt.operations.applications.deploy.DeploymentPorts;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.stack.plan.StackPlan;
import java.util.List;

/// The removal of stacks or of their services, with the firewall changes that follow it.
public record RemovalRun(Call call, Deployment deployment, DeploymentPorts ports) {
    /// @param plans in the order of execution
    public static RemovalRun check(Call call, List<StackPlan> plans) throws InterruptedException {
        var applications = new ApplicationsWiring(call.invocation());
        return new RemovalRun(
                call,
                applications.deployer().check(plans, Forecast.of(call.apis().recentManager())),
                applications.deploymentPorts(DeploymentPorts.Request.removal(plans)));
    }

    /// Executes one of the confirmed plans, and closes the ports that were opened for its stack.
    public void execute(StackPlan plan) throws InterruptedException {
        deployment.execute(plan, List.of());
        ports.update(DeploymentPorts.Question.NONE, DeployRun.lock(call));
        MaintenanceNotice.show(call, call.apis().recentManager(), plan.stack());
    }
}
