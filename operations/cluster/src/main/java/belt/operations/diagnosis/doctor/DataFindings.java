package belt.operations.diagnosis.doctor;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.ServiceVolumes;
import belt.operations.applications.bind.BindVolume;
import belt.operations.applications.stack.claim.SharedVolumes;
import belt.operations.data.volume.StoredData;
import java.util.ArrayList;
import java.util.List;

/// What puts the data of a cluster at risk.
///
/// @param withoutBackup listed, but no reason to call the cluster ill
public record DataFindings(
        List<Finding> findings, List<StoredData> withoutBackup, List<Notice> notices) {
    public static final DataFindings NONE = new DataFindings(List.of(), List.of(), List.of());

    public static DataFindings read(ClusterClient manager) {
        List<ServiceSummary> services = manager.services().list();
        List<StoredData> data = StoredData.list(manager);
        var findings = new ArrayList<Finding>();
        SharedVolumes.findSplit(manager, services)
                .forEach((volume, nodes) ->
                        findings.add(
                                new Finding(
                                        Cause.SPLIT_VOLUME,
                                        nodes,
                                        List.of(
                                                "volume %s has separate copies on %s; choose one, or set x-belt: {claim: false} on a cache, then deploy again"
                                                        .formatted(
                                                                volume, String.join(", ", nodes))),
                                        "belt volume move --no-copy " + volume + " NODE")));
        for (StoredData each : data) {
            if (BindVolume.find(each.name()).filter(BindVolume::isTemporary).isPresent()
                    && services.stream()
                            .anyMatch(user -> new ServiceVolumes(user.spec()).lists(each.name()))) {
                findings.add(
                        Finding.of(Cause.TEMPORARY_DATA, List.of(each.node()), each.describe()));
            }
        }
        findings.addAll(SecretFindings.read(manager, services));
        return new DataFindings(
                findings,
                data.stream().filter(StoredData::lacksBackup).toList(),
                Notice.of(data, services.stream().map(ServiceSummary::spec).toList()));
    }

    /// What concerns these nodes.
    public DataFindings on(List<String> nodes) {
        return new DataFindings(
                findings.stream()
                        .filter(each -> each.nodes().stream().anyMatch(nodes::contains))
                        .toList(),
                withoutBackup.stream().filter(each -> nodes.contains(each.node())).toList(),
                notices.stream().filter(each -> nodes.contains(each.node())).toList());
    }

    public Diagnosis addTo(Diagnosis diagnosis) {
        var all = new ArrayList<>(diagnosis.findings());
        all.addAll(findings);
        return new Diagnosis(
                diagnosis.nodes(),
                diagnosis.paths(),
                all,
                diagnosis.unknown(),
                diagnosis.deadPorts(),
                diagnosis.complete());
    }
}
