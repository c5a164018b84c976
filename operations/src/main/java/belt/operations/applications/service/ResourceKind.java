package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.JsonObject;
import belt.client.NetworkSummary;
import belt.client.ServiceField;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.NaturalOrder;
import belt.core.Nearest;
import belt.model.ServiceSpec;
import belt.operations.workspace.state.StateProblem;
import belt.spec.json.SpecCodec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What services refer to by name, and how the API finds and removes it.
public enum ResourceKind {
    SECRET("Secrets", "SecretName", "SecretID"),
    CONFIG("Configs", "ConfigName", "ConfigID"),
    NETWORK("Networks", "Target", "Target");

    private final String list;
    private final String nameMember;
    private final String idMember;

    ResourceKind(String list, String nameMember, String idMember) {
        this.list = list;
        this.nameMember = nameMember;
        this.idMember = idMember;
    }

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
    public List<Resource> list(ClusterClient client) {
        return file().map(kind ->
                        client.files().list(kind).stream()
                                .map(each ->
                                        new Resource(
                                                each.id(),
                                                each.name(),
                                                each.labels(),
                                                each.document())))
                .orElseGet(() ->
                        client.networks().list().stream()
                                .filter(NetworkSummary::swarm)
                                .map(each ->
                                        new Resource(
                                                each.id(),
                                                each.name(),
                                                each.labels(),
                                                each.document())))
                .toList();
    }

    /// @param word a name, else the beginning of exactly one id
    /// @throws BeltException.NotFound naming the nearest names
    public Resource require(List<Resource> all, String word) {
        List<Resource> byId = all.stream().filter(each -> each.id().startsWith(word)).toList();
        return all.stream()
                .filter(each -> each.name().equals(word))
                .findFirst()
                .or(() ->
                        byId.size() == 1 && !word.isEmpty()
                                ? Optional.of(byId.getFirst())
                                : Optional.empty())
                .orElseThrow(() -> unknown(all, word));
    }

    private BeltException unknown(List<Resource> all, String word) {
        var problem =
                new BeltException.NotFound(
                        StateProblem.NO_MATCH, "there is no " + word() + " '" + word + "'");
        String hint = Nearest.hint(word, all.stream().map(Resource::name).toList());
        return (hint.isEmpty() ? problem : problem.withDetail(hint))
                .withRemedy("belt " + word() + " ls");
    }

    public void remove(ClusterClient changes, Resource resource) {
        file().ifPresentOrElse(
                        kind -> changes.files().remove(kind, resource.id()),
                        () -> changes.networks().remove(resource.id()));
    }

    /// Where a service's spec lists those that it uses.
    public String[] path() {
        return this == NETWORK ? ServiceField.task(list) : ServiceField.container(list);
    }

    /// The names of the services that use it.
    public List<String> users(Resource resource, List<ServiceSummary> services) {
        return services.stream()
                .filter(service -> uses(service, resource))
                .map(ServiceSummary::name)
                .sorted(NaturalOrder.INSTANCE)
                .toList();
    }

    private boolean uses(ServiceSummary service, Resource resource) {
        if (resource.document().flag("Ingress")) { // no spec names it
            return service.document().objects("Endpoint", "VirtualIPs").stream()
                    .anyMatch(each -> each.text("NetworkID").equals(resource.id()));
        }
        return service.spec().objects(path()).stream().anyMatch(each -> refersTo(each, resource));
    }

    /// @param reference an element of the list at {@link #path}
    public boolean refersTo(JsonObject reference, Resource resource) {
        return reference.text(idMember).equals(resource.id())
                || reference.text(nameMember).equals(resource.name());
    }

    /// A copy of a service's spec in which each secret and config has its id, if the cluster has it: the API requires both
    /// name and id.
    public static JsonObject withFileIds(ClusterClient client, JsonObject spec) {
        JsonObject whole = JsonObject.of(spec.members());
        for (ResourceKind kind : List.of(SECRET, CONFIG)) {
            List<JsonObject> references = whole.objects(kind.path());
            if (!references.isEmpty()) {
                Map<String, String> ids =
                        kind.list(client).stream()
                                .collect(Collectors.toMap(Resource::name, Resource::id));
                references.forEach(each ->
                        each.put(ids.getOrDefault(each.text(kind.nameMember), ""), kind.idMember));
                whole.put(references, kind.path());
            }
        }
        return whole;
    }

    /// The same for names that were typed.
    ///
    /// @throws BeltException.NotFound naming the nearest names, if the cluster lacks one
    public static JsonObject requireFileIds(ClusterClient client, JsonObject spec) {
        JsonObject whole = withFileIds(client, spec);
        for (ResourceKind kind : List.of(SECRET, CONFIG)) {
            for (JsonObject reference : whole.objects(kind.path())) {
                if (reference.text(kind.idMember).isEmpty()) {
                    throw kind.unknown(kind.list(client), reference.text(kind.nameMember));
                }
            }
        }
        return whole;
    }

    public static ServiceSpec withFileIds(ClusterClient client, ServiceSpec spec) {
        return SpecCodec.SERVICE.decode(
                withFileIds(client, JsonObject.of(SpecCodec.SERVICE.encode(spec))).members());
    }
}
