package belt.operations.up;

import belt.model.ServiceSpec;
import belt.operations.applications.stack.AppliedService;
import belt.operations.applications.stack.ClaimRequest;
import belt.operations.applications.stack.PartialOwnership;
import belt.operations.applications.stack.PortExposure;
import belt.operations.applications.stack.Reconciler;
import belt.operations.up.clusterfile.ClusterFile;
import java.util.Set;

/// The labels by which a later `up` recognises what the file set on a service, and whether the file has changed.
final class ServiceMarks {
    private ServiceMarks() {}

    /// A service of the file as the API takes it.
    static ServiceSpec marked(ClusterFile.Service service) {
        return withRecord(service).withLabel(ClaimRequest.MARK, ClaimRequest.BY_DEFAULT);
    }

    /// What becomes of a service that exists, with its new marks.
    static Reconciler.Result merged(ServiceSpec live, ClusterFile.Service service) {
        ServiceSpec wanted = PortExposure.of(service.wanted(), live.ports()).spec();
        return Reconciler.reconcile(
                live,
                withRecord(new ClusterFile.Service(wanted, service.given(), service.where())),
                new PartialOwnership(service.given(), last(live, service)));
    }

    private static ServiceSpec withRecord(ClusterFile.Service service) {
        return service.wanted()
                .withLabel(SpecHash.LABEL, SpecHash.of(service))
                .withLabel(
                        AppliedService.LABEL,
                        AppliedService.of(service.given(), service.wanted()).text());
    }

    /// What the last `up` set. Without its label: nothing if no `up` made the service; everything that a file could have set if it
    /// was made by an `up` that wrote the hash alone.
    private static AppliedService last(ServiceSpec live, ClusterFile.Service now) {
        String text = live.labels().getOrDefault(AppliedService.LABEL, "");
        String hash = live.labels().getOrDefault(SpecHash.LABEL, "");
        if (!text.isEmpty() || hash.isEmpty()) {
            return AppliedService.parse(text);
        }
        return hash.equals(SpecHash.of(now))
                ? AppliedService.of(now.given(), now.wanted())
                : AppliedService.of(
                        Set.of("image", "command", "replicas", "mode", "memory", "cpus"), live);
    }
}
