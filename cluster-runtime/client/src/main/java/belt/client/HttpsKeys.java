package belt.client;

import belt.model.TaskState;
import belt.model.TypedResource;
import belt.model.route.ProxyLabels;
import belt.model.state.AcmeOrder;
import belt.model.state.HostCertificate;
import belt.model.state.HttpsKeyRotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Has the leader replace the ACME account and the keys of issued certificates. Each old certificate is served until it is replaced.
public record HttpsKeys(ClusterClient manager) {
    /// All entries are sentences for the operator.
    ///
    /// @param pending empty once the rotation is complete
    /// @param failures orders that have failed; the leader retries them
    /// @param warnings what the leader cannot do
    public record Status(List<String> pending, List<String> failures, List<String> warnings) {}

    /// Has no effect if the latest rotation has this id.
    public void rotate(String id) {
        manager.resources()
                .change(
                        HttpsKeyRotation.KIND,
                        HttpsKeyRotation.NAME,
                        stored ->
                                stored.filter(each -> each.id().equals(id))
                                        .or(() -> Optional.of(HttpsKeyRotation.requested(id))));
    }

    public Status status() {
        HttpsKeyRotation rotation =
                manager.resources().find(HttpsKeyRotation.KIND, HttpsKeyRotation.NAME).orElse(null);
        if (rotation == null || !rotation.started()) {
            return new Status(
                    rotation == null
                            ? List.of()
                            : List.of("the ACME account still has its old key"),
                    List.of(),
                    List.of());
        }
        var hosts = new TreeSet<String>();
        var warnings = new ArrayList<>(rotation.warnings());
        for (TypedResource<HostCertificate> each : manager.resources().list(HostCertificate.KIND)) {
            if (rotation.retired().contains(each.secretId())) {
                hosts.add(each.value().host());
            } else if (each.value().source() instanceof HostCertificate.Supplied) {
                warnings.add(
                        each.value().host()
                                + " uses your own certificate: deploy a new one to replace its key");
            }
        }
        List<String> pending =
                hosts.isEmpty() && isServed(rotation.retired())
                        ? List.of("a proxy still serves an old certificate")
                        : hosts.stream().map(host -> host + " still has its old key").toList();
        List<String> failures =
                manager.resources().list(AcmeOrder.KIND).stream()
                        .map(TypedResource::value)
                        .filter(order -> hosts.contains(order.host()) && !order.problem().isEmpty())
                        .map(order -> order.host() + ": " + order.problem())
                        .toList();
        return new Status(pending, failures, warnings);
    }

    private boolean isServed(List<String> secretIds) {
        return manager.services().find(ProxyLabels.SERVICE).stream()
                .flatMap(proxy ->
                        manager.tasks().list(Map.of("service", List.of(proxy.id()))).stream())
                .filter(task -> task.running() && task.desired() == TaskState.RUNNING)
                .flatMap(task -> task.spec().container().secrets().stream())
                .anyMatch(secret -> secretIds.contains(secret.id()));
    }
}
