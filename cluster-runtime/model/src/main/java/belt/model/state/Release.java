package belt.model.state;

import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.model.backup.BackupJobMigration;
import belt.model.setting.RunState;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A state of a stack to which it can be rolled back. Specs refer to networks by name, and contain neither registry credentials nor the
/// content of secrets.
///
/// @param services the services that a rollback restores
/// @param jobs the services that run once when they are deployed; a rollback leaves them alone
/// @param networks the stack's own networks that the services use
/// @param replacedBy the id of the latest deployment that started from this release
/// @param failed the Compose services whose containers had exited with an error when the release was saved
/// @param stopped the services that were stopped, and that the next deployment did not start
/// @param number see {@link ReleaseLog}; 0 until {@link StackReleases#numbered} gives it one
public record Release(
        List<ServiceSpec> services,
        List<ServiceSpec> jobs,
        List<NetworkSpec> networks,
        List<Prerequisite> prerequisites,
        String replacedBy,
        List<String> failed,
        List<String> stopped,
        long number) {
    /// A service that another one waits for.
    ///
    /// @param healthy whether it has to be healthy, rather than only started
    /// @param required false if its failure does not stop a rollback
    public record Prerequisite(
            String dependent, String service, boolean healthy, boolean required) {}

    public Release {
        services = services.stream().map(BackupJobMigration::apply).toList();
        jobs = jobs.stream().map(BackupJobMigration::apply).toList();
        networks = List.copyOf(networks);
        prerequisites = List.copyOf(prerequisites);
        failed = List.copyOf(failed);
        stopped = List.copyOf(stopped);
    }

    public static Release of(List<ServiceSpec> services) {
        return new Release(services, List.of(), List.of(), List.of(), "", List.of(), List.of(), 0);
    }

    /// A service's spec in the form that a release stores.
    ///
    /// @param networks names by id
    public static ServiceSpec normalize(ServiceSpec spec, Map<String, String> networks) {
        return spec.withRegistryAuth(null)
                .withRunState(RunState.INITIAL)
                .withNetworkNames(networks)
                .changeTask(task -> task.withForceUpdate(0));
    }

    public Stream<ServiceSpec> specs() {
        return Stream.concat(services.stream(), jobs.stream());
    }

    public Release withReplacedBy(String deployment) {
        return new Release(
                services, jobs, networks, prerequisites, deployment, failed, stopped, number);
    }

    public Release withServices(List<ServiceSpec> others, List<String> stoppedOnes) {
        return new Release(
                others, jobs, networks, prerequisites, replacedBy, failed, stoppedOnes, number);
    }

    public Release withNumber(long other) {
        return new Release(
                services, jobs, networks, prerequisites, replacedBy, failed, stopped, other);
    }
}
