package belt.http.swarm.service;

import belt.http.server.Exchange;
import belt.http.swarm.node.ClientRole;
import belt.model.ClusterRestore;
import belt.model.HostAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ServiceSpec;
import belt.spec.ApiError;
import belt.spec.check.ServiceCheck;
import belt.store.Store;
import belt.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks a requested change of a service as far as that needs no more than the client's role and the service itself.
record ServiceAdmission(Exchange exchange, Store store) {
    /// @param before null for a new service
    void checkSpec(ServiceSpec spec, @Nullable ServiceSpec before) {
        ServiceCheck.check(spec);
        checkRole(spec);
        NodePorts.check(spec, before);
        if (before != null) {
            refuseBackupInTrial(before, spec);
        }
    }

    /// Applies to every change of a service with host access, since a new image or command inherits its access.
    void checkRole(ServiceSpec spec) {
        ReservedObjects.checkService(exchange, store, spec);
        List<String> access = HostAccess.restricted(spec.container());
        if (!access.isEmpty()) {
            ClientRole.of(exchange, store)
                    .require(
                            Level.ADMIN,
                            "service %s has host access (%s): this request"
                                    .formatted(spec.name(), String.join(", ", access)));
        }
    }

    /// A backup would write to the original cluster's repository, and prune it.
    private void refuseBackupInTrial(ServiceSpec before, ServiceSpec spec) {
        boolean startsRun =
                spec.schedule().isEmpty()
                        || spec.task().forceUpdate() > before.task().forceUpdate();
        if (startsRun
                && spec.settings().backupVolume().isPresent()
                && store.read(View::restore).filter(ClusterRestore::trial).isPresent()) {
            throw new ApiError(
                    409,
                    "backups are suspended because this cluster is a trial restore; belt cluster resume ends the trial");
        }
    }
}
