package belt.http.swarm.cluster;

import belt.core.Bytes;
import belt.core.codec.MalformedException;
import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.ClientRole;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.Meta;
import belt.model.ResourceAccess;
import belt.model.ResourceChange;
import belt.model.ResourceType;
import belt.model.StoredResource;
import belt.model.backup.RepositoryRequest;
import belt.model.dns.DnsSettings;
import belt.model.health.AlertReceiver;
import belt.model.kernel.KernelSettings;
import belt.model.state.OpenAdoption;
import belt.model.state.OperationRecord;
import belt.model.state.ResourceTypes;
import belt.model.state.SecretForm;
import belt.model.state.StackReleases;
import belt.spec.ApiError;
import belt.spec.json.JsonWriter;
import belt.store.Store;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/// `/belt/v1/resources`: belt's own state, with compare-and-set writes. Status 404 always means that the leader does not know the kind.
public final class ResourcesApi {
    private static final String PATH = "/belt/v1/resources/{kind}";
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,199}");
    private static final int MAX_RESOURCE_BYTES = 1_000_000;
    private static final int MAX_KIND_BYTES = 16 << 20;

    /// The approximate memory that a resource takes in addition to its content.
    private static final int OVERHEAD_BYTES = 500;

    private final LeaderGate gate;

    public ResourcesApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", PATH, gate.onLeader(ResourcesApi::list))
                .on(Permission.DEPLOY, "PUT", PATH + "/{name}", gate.onLeader(ResourcesApi::put))
                .on(
                        Permission.DEPLOY,
                        "DELETE",
                        PATH + "/{name}",
                        gate.onLeader(ResourcesApi::remove));
    }

    private static ResourceType<?> requireType(List<String> parts) {
        return ResourceTypes.find(parts.getFirst())
                .orElseThrow(() -> ApiError.notFound("unknown resource kind " + parts.getFirst()));
    }

    private static void list(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException {
        ResourceType<?> type = requireType(parts);
        ClientRole.of(exchange, leading.store())
                .require(type.access().read(), "reading " + type.name() + " resources");
        String prefix = exchange.query().text("prefix");
        List<StoredResource> found =
                leading.store()
                        .read(view ->
                                view.resources(type).stream()
                                        .filter(each -> each.name().startsWith(prefix))
                                        .toList());
        exchange.longJson(
                200, json -> json.array(found, (out, each) -> out.object(o -> members(o, each))));
    }

    private static void members(JsonWriter out, StoredResource resource) {
        out.text("Name", resource.name());
        out.number("Version", resource.meta().version());
        out.time("CreatedAt", resource.meta().createdAt());
        out.time("UpdatedAt", resource.meta().updatedAt());
        out.text("Payload", Base64.getEncoder().encodeToString(resource.payload().toArray()));
        out.textIfAny("SecretID", resource.secretId());
    }

    private static void put(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        ResourceType<?> type = requireType(parts);
        if (type.equals(OpenAdoption.KIND)) {
            throw ReleaseCheck.outdatedClient();
        }
        ClientRole.of(exchange, leading.store())
                .require(type.access().write(), "writing " + type.name() + " resources");
        long version = Requests.version(exchange, "resource");
        JsonObject body = Requests.body(exchange);
        var resource =
                new StoredResource(type.name(), parts.getLast(), Meta.NEW, bytes(body, "Payload"));
        validate(type, resource);
        if (type.equals(StackReleases.KIND)) {
            ReleaseCheck.checkWrite(
                    leading.store(), ClientRole.of(exchange, leading.store()), resource);
        }
        if (type.equals(RepositoryRequest.KIND)
                && RepositoryRequest.KIND.decode(resource).readsNodePath()) {
            ClientRole.of(exchange, leading.store())
                    .require(
                            ResourceAccess.Level.ADMIN, "reading the snapshot of a path on a node");
        }
        Bytes secret = bytes(body, "Secret");
        boolean hasSecret =
                !type.access().mountedBy().isEmpty()
                        || type.equals(AlertReceiver.KIND)
                        || type.equals(DnsSettings.KIND);
        if (hasSecret != (secret.length() > 0)) {
            throw ApiError.badRequest(
                    type.name()
                            + " resources "
                            + (hasSecret ? "need" : "cannot have")
                            + " secret content");
        }
        checkSize(
                leading.store(),
                type,
                resource.name(),
                resource.payload().length() + secret.length());
        leading.control()
                .changeResource(
                        new ResourceChange(
                                type,
                                resource.name(),
                                version,
                                resource.payload(),
                                hasSecret ? secret : null));
        exchange.empty(204);
    }

    private static void remove(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        ResourceType<?> type = requireType(parts);
        ClientRole.of(exchange, leading.store())
                .require(type.access().remove(), "removing " + type.name() + " resources");
        long version = Requests.version(exchange, "resource");
        if (version == 0) {
            throw ApiError.badRequest(
                    "invalid resource version 0: a stored resource has a positive version");
        }
        leading.control().changeResource(ResourceChange.remove(type, parts.getLast(), version));
        exchange.empty(204);
    }

    private static void validate(ResourceType<?> type, StoredResource resource) {
        try {
            type.decode(resource);
        } catch (MalformedException e) {
            throw ApiError.badRequest("invalid " + type.name() + " payload: " + e.getMessage());
        }
        if (type.equals(KernelSettings.KIND)) {
            KernelSettings.KIND
                    .decode(resource)
                    .policy()
                    .findFault()
                    .ifPresent(fault -> {
                        throw ApiError.badRequest("invalid kernel settings: " + fault);
                    });
        }
        if (!NAME.matcher(resource.name()).matches() || !fitsKind(type, resource)) {
            throw ApiError.badRequest("invalid " + type.name() + " name '" + resource.name() + "'");
        }
    }

    /// Clients sort operations by their numbers, and a secret must be recognized as belt's own.
    private static boolean fitsKind(ResourceType<?> type, StoredResource resource) {
        return type.equals(OperationRecord.KIND)
                ? resource.name().matches("[1-9][0-9]{0,8}")
                : SecretForm.find(type).stream()
                        .allMatch(form -> SecretForm.find(form.toSecret(resource)).isPresent());
    }

    private static void checkSize(Store store, ResourceType<?> type, String name, int bytes) {
        long others =
                store.read(view ->
                        view.resources(type).stream()
                                .filter(each -> !each.name().equals(name))
                                .mapToLong(each ->
                                        OVERHEAD_BYTES
                                                + each.payload().length()
                                                + each.sealed().length())
                                .sum());
        if (bytes > MAX_RESOURCE_BYTES || others + bytes > MAX_KIND_BYTES) {
            throw ApiError.badRequest(
                    "%s %s has %d bytes: the limit is %d per resource, and %d per kind, of which %d are used"
                            .formatted(
                                    type.name(),
                                    name,
                                    bytes,
                                    MAX_RESOURCE_BYTES,
                                    MAX_KIND_BYTES,
                                    others));
        }
    }

    private static Bytes bytes(JsonObject body, String member) {
        try {
            return Bytes.of(Base64.getDecoder().decode(body.text(member)));
        } catch (IllegalArgumentException _) {
            throw ApiError.badRequest(member + " is not valid Base64");
        }
    }
}
