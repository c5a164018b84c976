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
import belt.pki.Operator;
import belt.pki.OperatorRole;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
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

    /// New certificates come first, so that a repeated run still finds every operator. Roles and expiry dates stay the same.
    public void run(Exclusive lock) throws InterruptedException {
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
            var operator =
                    new Operator(
                            each.name(),
                            OperatorRole.valueOf(each.role().toUpperCase(Locale.ROOT)));
            Path folder =
                    operators
                            .create(
                                    operator,
                                    Duration.between(clock.instant(), each.expires()),
                                    lock)
                            .folder();
            out.warn(
                    "operator "
                            + each.name()
                            + " ("
                            + each.role()
                            + ") needs this new directory: "
                            + folder);
        }
        lock.run(this::dropUnlistedKeys);
        operators.revoke(old, lock);
        lock.run(this::reissueMonitor);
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
