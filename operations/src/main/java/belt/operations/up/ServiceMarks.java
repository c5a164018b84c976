package belt.operations.up;

import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.operations.applications.stack.AppliedService;
import belt.operations.applications.stack.ClaimRequest;
import belt.operations.applications.stack.Reconciler;
import belt.operations.up.clusterfile.ClusterFile;
import java.util.Map;
import java.util.Set;

/// The labels by which a later `up` recognises what the file set on a service, and whether the file has changed.
final class ServiceMarks {
    private ServiceMarks() {}

    /// A service of the file as the API takes it.
    static ServiceDocument marked(ClusterFile.Service service) {
        return marked(service.wanted(), service, true);
    }

    /// What becomes of a service that exists, with its new marks.
    static Reconciler.Result merged(ServiceDocument live, ClusterFile.Service service) {
        Reconciler.Result merged =
                Reconciler.shared(live, service.wanted(), service.given(), last(live, service));
        return new Reconciler.Result(
                marked(merged.spec(), service, live.labels().containsKey(ClaimRequest.MARK)),
                merged.changes(),
                merged.foreign());
    }

    private static ServiceDocument marked(
            ServiceDocument spec, ClusterFile.Service service, boolean claimsByDefault) {
        Map<String, String> labels = spec.labels();
        if (claimsByDefault) {
            labels.put(ClaimRequest.MARK, ClaimRequest.BY_DEFAULT);
        }
        labels.put(SpecHash.LABEL, SpecHash.of(service));
        labels.put(
                AppliedService.LABEL, AppliedService.of(service.given(), service.wanted()).text());
        return spec.with(ServiceField.LABELS, labels);
    }

    /// What the last `up` set. Without its label: nothing if no `up` made the service; everything that a file could have set if it
    /// was made by an `up` that wrote the hash alone.
    private static AppliedService last(ServiceDocument live, ClusterFile.Service now) {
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
