package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.ServiceSpec;
import belt.model.setting.BackupSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The scheduled job that backs a volume up. As a service it has a schedule, secrets, a log and a place on the volume's node, where beltd does
/// the work.
public record BackupJob(ServiceSummary service, BackupSettings settings) {

    public static Optional<BackupJob> find(List<ServiceSummary> services, String volume) {
        return list(services).stream().filter(job -> job.volume().equals(volume)).findFirst();
    }

    public static List<BackupJob> list(List<ServiceSummary> services) {
        return services.stream()
                .flatMap(service ->
                        service
                                .spec()
                                .backup()
                                .map(settings -> new BackupJob(service, settings))
                                .stream())
                .toList();
    }

    /// @throws BeltException.NotFound if the volume has no backup job
    public static BackupJob require(ClusterClient manager, String volume) {
        Optional<BackupJob> job = find(manager.services().list(), volume);
        if (job.isPresent()) {
            return job.get();
        }
        String name = ClaimedVolume.require(ClaimedVolume.list(manager), volume).name();
        throw new BeltException.NotFound(
                        VolumeProblem.NO_BACKUP, "volume " + name + " has no backup job")
                .withDetail(
                        "set x-belt: {backup: {repository: …, password: SECRET}} on the volume in the Compose file"
                                + " and deploy it; use belt stack deploy --backups-only to access existing snapshots without"
                                + " starting the application");
    }

    public String volume() {
        return settings.volume();
    }

    /// A job that runs once on a node, with the secrets of this one but without its settings. It is no part of the stack's release, so a
    /// deployment neither saves nor prunes it while it runs.
    ServiceSpec oneOff(String name, NodeSummary node) {
        var labels = new HashMap<>(stackLabels());
        labels.put(ServiceSpec.ONE_OFF_LABEL, service.name());
        return service.spec()
                .withName(name)
                .withLabels(labels)
                .withConstraints(List.of("node.id==" + node.id()));
    }

    /// The label that assigns an object to the job's stack.
    Map<String, String> stackLabels() {
        var labels = new HashMap<>(service.labels());
        labels.keySet().retainAll(Set.of(StackLabel.NAME));
        return labels;
    }
}
