package belt.operations.applications.deploy;

import belt.model.ServiceSpec;
import belt.model.group.GroupLabels;
import belt.operations.access.api.Apis;
import belt.operations.machines.machine.StoredGroups;
import belt.operations.workspace.invocation.Reporter;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Warns about volumes that ask for automatic recovery in a cluster without an autoscaler. They are deployed anyway, because an autoscaler in
/// the foreground can only be started afterwards.
public record RecoveryCheck(Apis apis, InstantSource clock, Reporter out) {

    void check(Collection<ServiceSpec> defined) throws InterruptedException {
        Set<String> volumes = volumesOf(defined);
        if (!volumes.isEmpty() && !hasService() && !hasHeartbeat()) {
            warn(volumes);
        }
    }

    /// For a command after which the cluster has no autoscaler service.
    public void checkWithoutService(Collection<ServiceSpec> defined, Deployer.Nodes nodes)
            throws InterruptedException {
        Set<String> volumes = volumesOf(defined);
        if (!volumes.isEmpty() && (!nodes.exist() || hasService() || !hasHeartbeat())) {
            warn(volumes);
        }
    }

    /// The volumes with automatic recovery.
    public static Set<String> volumesOf(Collection<ServiceSpec> services) {
        return services.stream()
                .map(ServiceSpec::settings)
                .filter(settings -> settings.recovery().isPresent())
                .flatMap(settings -> settings.backupVolume().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean hasService() throws InterruptedException {
        return apis.recentManager().services().find(GroupLabels.SERVICE).isPresent();
    }

    private boolean hasHeartbeat() throws InterruptedException {
        return StoredGroups.of(apis.recentManager()).status().runs(clock.instant());
    }

    private void warn(Set<String> volumes) {
        out.warnOnce(
                "volume "
                        + String.join(", ", volumes)
                        + " will not be recovered automatically without an autoscaler: set autoscale: {controller: service} in belt.yaml, or run belt cluster autoscale");
    }
}
