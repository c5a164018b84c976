package belt.operations.membership.rotation;

import belt.client.ServiceSummary;
import belt.operations.Progress;
import belt.operations.applications.deploy.Deployer;
import belt.operations.applications.monitor.MonitorStack;
import belt.operations.applications.service.Convergence;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.plan.Exclusive;
import belt.operations.workspace.state.ClusterState;

/// Replaces the passwords of Grafana and InfluxDB, which are in every admin's folder.
public record MonitorRotation(
        ClusterState cluster,
        MonitorStack monitor,
        Deployer deployer,
        Convergence convergence,
        Reporter out) {
    public void run(Exclusive lock) throws InterruptedException {
        if (lock.get(this::replace)) {
            convergence.await(
                    monitor.services().stream()
                            .filter(service -> !service.spec().global())
                            .map(ServiceSummary::name)
                            .toList(),
                    Progress.NONE,
                    false);
            out.say(
                    "Grafana's new password is in "
                            + cluster.folder().resolve(MonitorStack.PASSWORD));
        }
    }

    /// The volumes of a removed monitor remain, so its passwords are replaced too.
    ///
    /// @return whether the stack was redeployed
    private boolean replace() throws InterruptedException {
        if (!monitor.isDeployed()) {
            if (cluster.read(MonitorStack.PASSWORD).isPresent()) {
                monitor.replacePasswords();
            }
            return false;
        }
        MonitorStack.Location location =
                monitor.findLocation()
                        .orElseThrow(() ->
                                RotationChecks.blocked(
                                                "the monitor's database, placement or port was removed, so it cannot be redeployed")
                                        .withRemedy("belt monitor up NODE"));
        monitor.replacePasswords();
        deployer.deploy(monitor.redeployment(location));
        monitor.updatePushPassword();
        return true;
    }
}
