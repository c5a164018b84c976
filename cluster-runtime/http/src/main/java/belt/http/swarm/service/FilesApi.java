package belt.http.swarm.service;

import belt.core.Bytes;
import belt.core.json.JsonObject;
import belt.http.dto.StoredFileJson;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.ClientRole;
import belt.http.swarm.node.Filters;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Lookup;
import belt.http.swarm.node.Requests;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.StoredFile;
import belt.model.state.SecretForm;
import belt.spec.ApiError;
import belt.spec.Rpc;
import belt.spec.check.FileCheck;
import belt.spec.json.EchoMarkers;
import belt.spec.json.FileSpecJson;
import belt.store.SystemState;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `/secrets` or `/configs`.
public final class FilesApi {
    private static final Set<String> FILTERS = Set.of("id", "name", "names", "label");

    /// The first API version with templates.
    private static final int TEMPLATES = 37;

    private final LeaderGate gate;
    private final FileKind kind;

    public FilesApi(LeaderGate gate, FileKind kind) {
        this.gate = gate;
        this.kind = kind;
    }

    public void addTo(Router router) {
        String path = "/" + kind + "s";
        router.on(Permission.READ, "GET", path, gate.onLeader(this::list))
                .on(Permission.DEPLOY, "POST", path + "/create", gate.onLeader(this::create))
                .on(Permission.READ, "GET", path + "/{id}", gate.onLeader(this::inspect))
                .on(Permission.DEPLOY, "POST", path + "/{id}/update", gate.onLeader(this::update))
                .on(Permission.DEPLOY, "DELETE", path + "/{id}", gate.onLeader(this::remove));
    }

    private void list(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException {
        Filters filters = Filters.parse(exchange, FILTERS);
        List<StoredFile> found =
                visible(exchange, cluster).stream().filter(each -> matches(each, filters)).toList();
        exchange.longJson(
                200,
                json ->
                        json.array(
                                found,
                                (o, each) -> StoredFileJson.write(o, each, shown(cluster, each))));
    }

    private static boolean matches(StoredFile file, Filters filters) {
        return filters.prefix("id", file.id())
                && filters.prefix("name", file.name())
                && filters.any("names", file.name()::equals)
                && filters.labels("label", file.labels());
    }

    private @Nullable Bytes shown(LocalNode.Standing.Leading cluster, StoredFile file) {
        return kind == FileKind.CONFIG ? cluster.control().fileContent(file) : null;
    }

    /// Includes the resources in the form of a secret that the client's role may read.
    private List<StoredFile> visible(Exchange exchange, LocalNode.Standing.Leading cluster) {
        ClientRole role = ClientRole.of(exchange, cluster.store());
        return cluster.store().read(SystemState::files).stream()
                .filter(file -> file.kind() == kind)
                .filter(file ->
                        SecretForm.find(file)
                                .map(form -> role.has(form.type().access().read()))
                                .orElse(true))
                .toList();
    }

    private StoredFile find(
            Exchange exchange, LocalNode.Standing.Leading cluster, List<String> parts) {
        return Lookup.file(visible(exchange, cluster), kind, parts.getFirst());
    }

    private void create(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException, InterruptedException {
        FileSpec spec = FileSpecJson.read(kind, Requests.body(exchange));
        if (!spec.template().isEmpty() && exchange.version().before(TEMPLATES)) {
            throw ApiError.badRequest(
                    kind
                            + " templating is not supported on the specified API version: "
                            + exchange.version());
        }
        FileCheck.check(spec);
        ReservedObjects.checkFile(exchange, cluster.store(), kind, spec.name(), spec.labels());

        String id = cluster.control().createFile(spec);
        exchange.json(201, json -> json.object(o -> o.text("ID", id)));
    }

    private void inspect(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster) {
        StoredFile file = find(exchange, cluster, parts);
        Bytes content = shown(cluster, file);
        exchange.json(200, json -> StoredFileJson.write(json, file, content));
    }

    /// Clients that deploy a stack send the unchanged content again.
    private void update(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException, InterruptedException {
        long version = Requests.version(exchange, kind.toString());
        JsonObject body = Requests.body(exchange);
        FileSpec wanted = FileSpecJson.read(kind, body);
        StoredFile file = find(exchange, cluster, parts);
        ReservedObjects.checkRelabeling(exchange, cluster.store(), file, wanted.labels());
        boolean same =
                wanted.name().equals(file.name())
                        && (wanted.content().length() == 0
                                || wanted.content().equals(cluster.control().fileContent(file)));
        if (!same) {
            throw Rpc.invalidArgument("only updates to Labels are allowed");
        }
        cluster.control()
                .relabelFile(
                        file.id(),
                        version,
                        EchoMarkers.afterUpdate(body, file.labels(), wanted.labels()));
        exchange.empty(200);
    }

    private void remove(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster) {
        StoredFile file = find(exchange, cluster, parts);
        SecretForm.find(file)
                .ifPresentOrElse(
                        form ->
                                ClientRole.of(exchange, cluster.store())
                                        .require(
                                                form.type().access().remove(),
                                                "removing belt's own secret " + file.name()),
                        () ->
                                ReservedObjects.checkFile(
                                        exchange,
                                        cluster.store(),
                                        kind,
                                        file.name(),
                                        file.labels()));
        if (file.id().equals(parts.getFirst())) {
            StackBackupJobs.removeBefore(exchange, cluster, file.labels());
        }
        cluster.control().removeFile(file.id());
        exchange.empty(204);
    }
}
