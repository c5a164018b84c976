package belt.operations.membership.upgrade;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.model.FileKind;
import belt.model.ServiceSpec;
import belt.model.state.SecretForm;
import java.util.List;
import java.util.stream.Collectors;

/// A user's service that mounts one of belt's own secrets. Older managers allow that, but an upgraded leader withholds the content, so the
/// service would fail whenever it next starts a task.
public record ReservedMount(String service, String secret) {
    static List<ReservedMount> find(ClusterClient client) {
        List<ServiceSpec> services =
                client.services().list().stream()
                        .map(ServiceSummary::spec)
                        .filter(spec -> !spec.container().secrets().isEmpty())
                        .toList();
        // The oldest managers have no route for secrets.
        return services.isEmpty()
                ? List.of()
                : find(services, client.files().list(SharedFile.Kind.SECRET));
    }

    static List<ReservedMount> find(List<ServiceSpec> services, List<SharedFile> secrets) {
        return services.stream()
                .flatMap(service ->
                        secrets.stream()
                                .filter(secret ->
                                        mounts(service, secret)
                                                && SecretForm.find(
                                                                FileKind.SECRET,
                                                                secret.name(),
                                                                secret.labels())
                                                        .filter(form ->
                                                                !form.type()
                                                                        .access()
                                                                        .mountedBy()
                                                                        .equals(service.name()))
                                                        .isPresent())
                                .map(secret -> new ReservedMount(service.name(), secret.name())))
                .toList();
    }

    private static boolean mounts(ServiceSpec service, SharedFile secret) {
        return service.container().secrets().stream()
                .anyMatch(each -> each.id().equals(secret.id()));
    }

    /// @throws BeltException.Refused unless the list is empty
    public static void requireNone(List<ReservedMount> mounts) {
        if (!mounts.isEmpty()) {
            throw new BeltException.Refused(
                            UpgradeProblem.RESERVED_SECRET,
                            mounts.stream()
                                    .map(ReservedMount::text)
                                    .collect(Collectors.joining("; ")))
                    .withRemedy(mounts.getFirst().remedy());
        }
    }

    public String text() {
        return "service %s mounts belt's own secret %s and could not start tasks after the upgrade"
                .formatted(service, secret);
    }

    public String remedy() {
        return "belt service update --secret-rm %s --secret-add source=SECRET,target=PATH %s"
                .formatted(secret, service);
    }
}
