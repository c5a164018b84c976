package belt.http.swarm.cluster;

import belt.http.swarm.node.ClientRole;
import belt.model.Network;
import belt.model.ResourceAccess;
import belt.model.ServiceSpec;
import belt.model.StoredResource;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.spec.ApiError;
import belt.spec.SpecChanges;
import belt.store.Store;
import belt.store.View;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Validates the releases that a client stores. An admin may restore them later, so other roles can only store specs that the cluster has
/// already accepted: those of current services, and those that the stack's releases contain.
public final class ReleaseCheck {
    private ReleaseCheck() {}

    /// Only the leader begins a deployment. Clients may shrink the releases of removed projects.
    static void checkWrite(Store store, ClientRole role, StoredResource resource) {
        StackReleases releases = StackReleases.KIND.decode(resource);
        if (releases.running()
                || store.read(view -> view.find(StackReleases.KIND, resource.name()))
                        .filter(stored ->
                                !releases.deployment().isEmpty()
                                        && !releases.deployment().equals(stored.deployment()))
                        .isPresent()) {
            throw outdatedClient();
        }
        if (!store.read(view -> view.find(StackReleases.KIND, resource.name()))
                .orElse(StackReleases.NONE)
                .log()
                .entries()
                .containsAll(releases.log().entries())) {
            throw new ApiError(403, "only the leader records who has deployed a release");
        }
        check(store, role, resource.name(), releases);
    }

    static ApiError outdatedClient() {
        return new ApiError(
                403,
                "this cluster runs its deployments itself, and this version of belt is too old to submit one: install the version of the managers");
    }

    public static void check(Store store, ClientRole role, String stack, StackReleases releases) {
        if (releases.earlier().size() > StackReleases.MAX_RELEASES) {
            throw ApiError.badRequest(
                    "a stack keeps at most %d releases, not %d"
                            .formatted(StackReleases.MAX_RELEASES, releases.earlier().size()));
        }
        if (releases.specs().anyMatch(spec -> spec.registryAuth() != null)) {
            throw ApiError.badRequest("a release must not contain registry credentials");
        }
        if (!role.has(ResourceAccess.Level.ADMIN)) {
            store.read(view -> findUnknown(view, stack, releases))
                    .ifPresent(spec ->
                            role.require(
                                    ResourceAccess.Level.ADMIN,
                                    "storing a release that differs from the service "
                                            + spec.name()));
        }
    }

    private static Optional<ServiceSpec> findUnknown(
            View view, String stack, StackReleases releases) {
        Set<ServiceSpec> stored =
                view.resource(StackReleases.KIND, stack)
                        .map(StackReleases.KIND::decode)
                        .orElse(StackReleases.NONE)
                        .specs()
                        .collect(Collectors.toSet());
        Map<String, String> networks =
                view.networks().stream()
                        .collect(Collectors.toMap(Network::id, network -> network.spec().name()));
        return releases.specs()
                .filter(spec -> !stored.contains(spec))
                .filter(spec ->
                        view.serviceByName(spec.name())
                                .filter(service ->
                                        isSame(Release.normalize(service.spec(), networks), spec))
                                .isEmpty())
                .findFirst();
    }

    /// The autoscaler may have changed the replicas since the client read them.
    private static boolean isSame(ServiceSpec live, ServiceSpec sent) {
        return SpecChanges.between(live, sent.restoredOver(live)).isEmpty()
                && live.container().files().toList().equals(sent.container().files().toList());
    }
}
