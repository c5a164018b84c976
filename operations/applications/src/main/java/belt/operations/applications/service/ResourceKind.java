package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.ServiceResource;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.NaturalOrder;
import belt.core.Nearest;
import belt.model.FileReference;
import belt.model.ServiceSpec;
import belt.operations.workspace.state.StateProblem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What services refer to by name, and how the API finds and removes it.
public enum ResourceKind {
    SECRET,
    CONFIG,
    NETWORK;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Empty for networks.
    public Optional<SharedFile.Kind> file() {
        return switch (this) {
            case SECRET -> Optional.of(SharedFile.Kind.SECRET);
            case CONFIG -> Optional.of(SharedFile.Kind.CONFIG);
            case NETWORK -> Optional.empty();
        };
    }

    /// All that the cluster has; networks of single nodes are left out.
    public List<ServiceResource> list(ClusterClient client) {
        return file().map(kind -> List.<ServiceResource>copyOf(client.files().list(kind)))
                .orElseGet(() ->
                        List.copyOf(
                                client.networks().list().stream()
                                        .filter(NetworkSummary::swarm)
                                        .toList()));
    }

    /// @param word a name, else the beginning of exactly one id
    /// @throws BeltException.NotFound naming the nearest names
    public ServiceResource require(List<ServiceResource> all, String word) {
        List<ServiceResource> byId =
                all.stream().filter(each -> each.id().startsWith(word)).toList();
        return all.stream()
                .filter(each -> each.name().equals(word))
                .findFirst()
                .or(() ->
                        byId.size() == 1 && !word.isEmpty()
                                ? Optional.of(byId.getFirst())
                                : Optional.empty())
                .orElseThrow(() -> unknown(all, word));
    }

    private BeltException unknown(List<ServiceResource> all, String word) {
        var problem =
                new BeltException.NotFound(
                        StateProblem.NO_MATCH, "there is no " + word() + " '" + word + "'");
        String hint = Nearest.hint(word, all.stream().map(ServiceResource::name).toList());
        return (hint.isEmpty() ? problem : problem.withDetail(hint))
                .withRemedy("belt " + word() + " ls");
    }

    public void remove(ClusterClient changes, ServiceResource resource) {
        file().ifPresentOrElse(
                        kind -> changes.files().remove(kind, resource.id()),
                        () -> changes.networks().remove(resource.id()));
    }

    /// The names of the services that use it.
    public List<String> users(ServiceResource resource, List<ServiceSummary> services) {
        return services.stream()
                .filter(service -> uses(service, resource))
                .map(ServiceSummary::name)
                .sorted(NaturalOrder.INSTANCE)
                .toList();
    }

    private boolean uses(ServiceSummary service, ServiceResource resource) {
        ServiceSpec spec = service.spec();
        if (this != NETWORK) {
            return references(spec).stream()
                    .anyMatch(each ->
                            each.id().equals(resource.id()) || each.name().equals(resource.name()));
        }
        // no spec names the ingress network
        return service.virtualAddresses().stream()
                        .anyMatch(each -> each.network().equals(resource.id()))
                || spec.task().networks().stream()
                        .anyMatch(each ->
                                each.target().equals(resource.id())
                                        || each.target().equals(resource.name()));
    }

    private List<FileReference> references(ServiceSpec spec) {
        return this == SECRET ? spec.container().secrets() : spec.container().configs();
    }

    /// Fills in the ids of a spec's secrets and configs: the API requires both name and id. The id stays empty if the
    /// cluster has no such file.
    public static ServiceSpec withFileIds(ClusterClient client, ServiceSpec spec) {
        return spec.changeContainer(container ->
                container
                        .secrets(SECRET.withIds(client, spec))
                        .configs(CONFIG.withIds(client, spec)));
    }

    private List<FileReference> withIds(ClusterClient client, ServiceSpec spec) {
        if (references(spec).isEmpty()) {
            return List.of();
        }
        Map<String, String> ids =
                list(client).stream()
                        .collect(Collectors.toMap(ServiceResource::name, ServiceResource::id));
        return references(spec).stream()
                .map(each -> each.withId(ids.getOrDefault(each.name(), "")))
                .toList();
    }

    /// Like {@link #withFileIds}, for names that the user typed.
    ///
    /// @throws BeltException.NotFound with the nearest names, if the cluster lacks one
    public static ServiceSpec requireFileIds(ClusterClient client, ServiceSpec spec) {
        ServiceSpec whole = withFileIds(client, spec);
        for (ResourceKind kind : List.of(SECRET, CONFIG)) {
            for (FileReference reference : kind.references(whole)) {
                if (reference.id().isEmpty()) {
                    throw kind.unknown(kind.list(client), reference.name());
                }
            }
        }
        return whole;
    }
}
