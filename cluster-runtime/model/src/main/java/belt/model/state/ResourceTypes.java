package belt.model.state;

import belt.model.ClusterRestore;
import belt.model.MirrorLease;
import belt.model.NodeVolumes;
import belt.model.PortUse;
import belt.model.ResourceType;
import belt.model.backup.BackupStatus;
import belt.model.backup.ForcedStop;
import belt.model.backup.PowerCoverage;
import belt.model.backup.PowerOff;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.SnapshotPage;
import belt.model.backup.VolumeHandover;
import belt.model.deploy.DeploymentPart;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.PendingSnapshot;
import belt.model.dns.DnsSettings;
import belt.model.dns.DnsStatus;
import belt.model.dns.DnsWithdrawal;
import belt.model.drain.Drain;
import belt.model.health.AlertDelivery;
import belt.model.health.AlertReceiver;
import belt.model.kernel.KernelSettings;
import belt.model.upgrade.UpgradeRequest;
import belt.model.upgrade.WorkerUpgrade;
import java.util.List;
import java.util.Optional;

/// Every kind of resource that this version knows.
public final class ResourceTypes {
    public static final List<ResourceType<?>> ALL =
            List.of(
                    AccessPolicy.KIND,
                    AcmeAccount.KIND,
                    AcmeOrder.KIND,
                    AlertDelivery.KIND,
                    AlertReceiver.KIND,
                    AutoscalerCredentials.KIND,
                    BackupStatus.KIND,
                    ClusterRestore.KIND,
                    DataSnapshot.KIND,
                    DeploymentPart.KIND,
                    DeploymentState.KIND,
                    DnsSettings.KIND,
                    DnsStatus.KIND,
                    DnsWithdrawal.KIND,
                    Drain.KIND,
                    ForcedStop.KIND,
                    FileSettings.KIND,
                    StoredSecret.KIND,
                    ValueHistory.KIND,
                    GroupDecision.KIND,
                    GroupPolicy.KIND,
                    GroupStatus.KIND,
                    HostCertificate.KIND,
                    HttpsKeyRotation.KIND,
                    ImageTags.KIND,
                    KernelSettings.KIND,
                    MigrationMarker.KIND,
                    MirrorLease.KIND,
                    MirrorPart.KIND,
                    NodeCertificate.KIND,
                    NodeVolumes.KIND,
                    OpenAdoption.KIND,
                    CompletedAdoption.KIND,
                    OperationRecord.KIND,
                    PendingSnapshot.KIND,
                    PortUse.KIND,
                    ProxySettings.KIND,
                    RepositoryRequest.KIND,
                    RootSuccession.KIND,
                    SnapshotPage.KIND,
                    PowerCoverage.KIND,
                    PowerOff.KIND,
                    UpgradeRequest.Selection.KIND,
                    VolumeHandover.KIND,
                    WorkerUpgrade.KIND,
                    StackReleases.KIND);

    private ResourceTypes() {}

    public static Optional<ResourceType<?>> find(String kind) {
        return ALL.stream().filter(type -> type.name().equals(kind)).findFirst();
    }

    /// Whether a service of this name may mount the secret content of some kind. Service names are case-insensitive.
    public static boolean isSystemService(String name) {
        return !name.isEmpty()
                && ALL.stream().anyMatch(type -> type.access().mountedBy().equalsIgnoreCase(name));
    }
}
