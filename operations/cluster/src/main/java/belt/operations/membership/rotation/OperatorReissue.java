package belt.operations.membership.rotation;

import belt.client.ClusterClient;
import belt.client.OperatorSummary;
import belt.operations.access.operator.Operators;
import belt.operations.access.ssh.AdminKeys;
import belt.operations.applications.deploy.Deployer;
import belt.operations.applications.monitor.MonitorStack;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.plan.Exclusive;
import belt.operations.workspace.state.ClusterState;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Replaces the credentials of operators and of the monitor, because the owner's folder has copies of them.
public final class OperatorReissue {
    private final ClusterState cluster;
    private final ClusterClient manager;
    private final Operators operators;
    private final MonitorStack monitor;
    private final Deployer deployer;
    private final InstantSource clock;
    private final Reporter out;

    public OperatorReissue(
            ClusterState cluster,
            ClusterClient manager,
            Operators operators,
            MonitorStack monitor,
            Deployer deployer,
            InstantSource clock,
            Reporter out) {
        this.cluster = cluster;
        this.manager = manager;
        this.operators = operators;
        this.monitor = monitor;
        this.deployer = deployer;
        this.clock = clock;
        this.out = out;
    }

    /// New certificates come first, so that a repeated run still finds every operator. Roles and lifetimes stay the same.
    ///
    /// @param catchingUp whether to only update the machines that missed the last rotation
    public void run(Exclusive lock, boolean catchingUp) throws InterruptedException {
        operators.revoke(catchingUp ? List.of() : reissue(lock), lock);
    }

    /// @return the certificates that were replaced
    private List<OperatorSummary> reissue(Exclusive lock) throws InterruptedException {
        Instant now = clock.instant();
        List<OperatorSummary> old =
                manager.operators().list().stream()
                        .filter(each -> each.revoked() == null && !each.isMonitor())
                        .toList();
        var newest = new TreeMap<String, OperatorSummary>();
        old.stream()
                .filter(each -> each.isValid(now))
                .forEach(each -> newest.put(each.name(), each));
        for (OperatorSummary each : newest.values()) {
            Path folder = operators.reissue(each, lock).folder();
            out.warn(
                    "operator "
                            + each.name()
                            + " ("
                            + each.role()
                            + ") needs this new directory: "
                            + folder);
        }
        lock.run(this::dropUnlistedKeys);
        lock.run(this::reissueMonitor);
        return old;
    }

    /// A restored cluster does not list the admins that were created after its backup, but machines still accept their SSH keys.
    private void dropUnlistedKeys() {
        Set<String> listed =
                manager.operators().list().stream()
                        .map(OperatorSummary::serial)
                        .collect(Collectors.toSet());
        var keys = new AdminKeys(cluster);
        for (AdminKeys.Key key : keys.all()) {
            if (!listed.contains(key.serial())) {
                out.warn(
                        "removing an SSH key of operator "
                                + key.operator()
                                + ", whose certificate the cluster does not list");
                keys.remove(List.of(key.serial()));
            }
        }
    }

    private void reissueMonitor() throws InterruptedException {
        monitor.certificate().revokeAll();
        Optional<MonitorStack.Location> prometheus = monitor.findPrometheus();
        if (prometheus.isPresent()) {
            deployer.deploy(monitor.redeployment(prometheus.get()));
        }
    }
}
