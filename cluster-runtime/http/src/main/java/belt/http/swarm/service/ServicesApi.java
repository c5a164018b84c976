package belt.http.swarm.service;

import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.http.dto.OlderClient;
import belt.http.dto.ServiceJson;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.Filters;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Lookup;
import belt.http.swarm.node.Requests;
import belt.model.ContainerFeatures;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.image.LoginMatch;
import belt.model.preview.Finding;
import belt.model.preview.Proposal.Step;
import belt.model.preview.Proposal.Write;
import belt.model.scale.Autoscale;
import belt.spec.ApiError;
import belt.spec.ServiceDefaults;
import belt.spec.json.JsonWriter;
import belt.spec.json.ServiceSpecJson;
import belt.store.View;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `/services`.
public final class ServicesApi {
    private static final Set<String> FILTERS = Set.of("id", "name", "label", "mode", "runtime");
    private static final Set<String> MODES =
            Set.of("replicated", "global", "replicated-job", "global-job");

    private final LeaderGate gate;
    private final RandomName names;

    public ServicesApi(LeaderGate gate, RandomName names) {
        this.gate = gate;
        this.names = names;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/services", gate.onLeader(this::list))
                .on(Permission.DEPLOY, "POST", "/services/create", gate.onLeader(this::create))
                .on(Permission.READ, "GET", "/services/{id}", gate.onLeader(this::inspect))
                .on(Permission.DEPLOY, "POST", "/services/{id}/update", gate.onLeader(this::update))
                .on(Permission.DEPLOY, "DELETE", "/services/{id}", gate.onLeader(this::remove))
                .on(
                        Permission.DEPLOY,
                        "GET",
                        "/belt/v1/services/{id}/login",
                        gate.onLeader(this::compareLogin))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        "/belt/v1/services/{id}/login",
                        gate.onLeader(this::storeLogin))
                .on(
                        Permission.READ,
                        "GET",
                        "/belt/v1/reserved-ports",
                        gate.onLeader((exchange, _, _) -> NodePorts.list(exchange)))
                .on(
                        Permission.READ,
                        "GET",
                        "/belt/v1/container-features",
                        gate.onLeader((exchange, _, _) -> features(exchange)));
    }

    /// Unknown members of a request are ignored, as in Docker, so a newer client asks before it sends one.
    private static void features(Exchange exchange) {
        exchange.json(
                200,
                json ->
                        json.object(o ->
                                o.array(
                                        "Features",
                                        ContainerFeatures.CURRENT.supported(),
                                        JsonWriter::value)));
    }

    private record Row(Service service, ServiceJson.@Nullable Counts counts) {}

    private void list(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException {
        Filters filters = Filters.parse(exchange, FILTERS);
        for (String mode : filters.all("mode")) {
            if (!MODES.contains(mode)) {
                throw ApiError.badRequest("invalid mode filter: '" + mode + "'");
            }
        }
        boolean counted = exchange.query().strictFlag("status") && !exchange.version().before(41);
        boolean hidesBackups = StackBackupJobs.areHiddenFrom(exchange, filters);
        List<Row> rows =
                cluster.store()
                        .read(view ->
                                view.services().stream()
                                        .filter(each -> matches(each, filters))
                                        .filter(each ->
                                                !hidesBackups
                                                        || !StackBackupJobs.isProtected(view, each))
                                        .map(each -> row(view, each, counted))
                                        .toList());
        exchange.longJson(
                200,
                json ->
                        json.array(
                                rows,
                                (o, row) -> ServiceJson.write(o, row.service(), row.counts())));
    }

    private static Row row(View view, Service service, boolean counted) {
        return new Row(service, counted ? TaskCounts.of(view, service) : null);
    }

    private static boolean matches(Service service, Filters filters) {
        ServiceSpec spec = service.spec();
        return filters.prefix("id", service.id().value())
                && filters.prefix("name", spec.name())
                && filters.labels("label", spec.labels())
                && filters.any("mode", mode -> mode.equals(spec.mode().word()))
                && filters.any("runtime", word -> TasksApi.isRuntime(word, spec.task()));
    }

    private void create(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException, InterruptedException {
        ServiceSpec sent = read(exchange, Requests.body(exchange));
        ServiceSpec spec = sent.name().isEmpty() ? sent.withName(names.next()) : sent;
        new ServiceAdmission(exchange, cluster.store()).checkSpec(spec, null);
        var _ =
                Consent.require(
                        exchange, cluster.control(), new Step.PutService(spec, Write.CREATE));
        ServiceId id =
                cluster.control().createService(spec.withRegistryAuth(registryAuth(exchange)));
        exchange.json(
                201,
                json ->
                        json.object(o -> {
                            o.text("ID", id.value());
                            o.nothing("Warnings");
                        }));
    }

    private static ServiceSpec read(Exchange exchange, JsonObject body) {
        return OlderClient.drop(ServiceSpecJson.read(body), exchange.version());
    }

    private void inspect(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster) {
        boolean defaults = exchange.query().strictFlag("insertDefaults");
        Service service = cluster.store().read(view -> Lookup.service(view, parts.getFirst()));
        exchange.json(
                200,
                json -> ServiceJson.write(json, defaults ? withDefaults(service) : service, null));
    }

    private static Service withDefaults(Service service) {
        return service.withSameSpec(ServiceDefaults.insert(service.spec()));
    }

    private void update(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException, InterruptedException {
        long version = Requests.version(exchange, "service");
        boolean back = wantsRollback(exchange.query().text("rollback"));
        JsonObject body = Requests.body(exchange);
        ServiceSpec sent = read(exchange, body);
        var warnings = new ArrayList<String>();
        Service service = cluster.store().read(view -> Lookup.service(view, parts.getFirst()));
        var admission = new ServiceAdmission(exchange, cluster.store());
        admission.checkRole(service.spec());
        if (back) {
            ServiceSpec previous = service.previousSpec();
            if (previous != null) {
                admission.checkRole(previous);
                warnings.addAll(
                        Consent.require(
                                exchange,
                                cluster.control(),
                                new Step.PutService(
                                        previous.restoredOver(service.spec()), Write.ROLLBACK)));
            }
            cluster.control().rollbackService(service.id(), version);
        } else {
            // Docker gives a spec without a name a random one, then rejects it as a rename
            ServiceSpec named = sent.name().isEmpty() ? sent.withName(service.spec().name()) : sent;
            var preserved = PreservedSettings.of(exchange, body, service.spec(), named);
            ServiceSpec spec = preserved.spec();
            warnings.addAll(preserved.warnings());
            admission.checkSpec(spec, service.spec());
            warnings.addAll(
                    Consent.require(
                            exchange, cluster.control(), new Step.PutService(spec, Write.UPDATE)));

            Secret sentAuth = registryAuth(exchange);
            Secret auth = sentAuth == null ? keptAuth(exchange, service) : sentAuth;
            cluster.control().updateService(service.id(), version, spec.withRegistryAuth(auth));
            long replicas = spec.bounded().replicas();
            if (replicas != spec.replicas()) {
                warnings.add(
                        "the service gets %d replicas instead of %d: see its labels %smin and max"
                                .formatted(replicas, spec.replicas(), Autoscale.PREFIX));
            }
        }
        exchange.json(
                200,
                json ->
                        json.object(o -> {
                            if (warnings.isEmpty()) {
                                o.nothing("Warnings");
                            } else {
                                o.textsIfAny("Warnings", warnings);
                            }
                        }));
    }

    private void compareLogin(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster) {
        Service service = cluster.store().read(view -> Lookup.service(view, parts.getFirst()));
        LoginMatch match =
                LoginMatch.of(
                        service.spec().registryAuth(),
                        Objects.toString(exchange.header("X-Registry-Auth"), ""));
        exchange.json(200, json -> json.object(o -> o.text("Match", match.name())));
    }

    private void storeLogin(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster) {
        long version = Requests.version(exchange, "service");
        Service service = cluster.store().read(view -> Lookup.service(view, parts.getFirst()));
        new ServiceAdmission(exchange, cluster.store()).checkRole(service.spec());
        Secret login = registryAuth(exchange);
        if (login == null) {
            throw ApiError.badRequest("the X-Registry-Auth header is missing");
        }
        cluster.control().storeServiceLogin(service.id(), version, login);
        exchange.empty(204);
    }

    /// The credentials from the client's `--with-registry-auth`; the nodes pull with them.
    private static @Nullable Secret registryAuth(Exchange exchange) {
        String sent = exchange.header("X-Registry-Auth");
        return sent == null || sent.isEmpty() ? null : Secret.of(sent);
    }

    /// The current credentials of a service that is updated without new ones.
    private static @Nullable Secret keptAuth(Exchange exchange, Service service) {
        String from = exchange.query().text("registryAuthFrom");
        return switch (from) {
            case "", "spec" -> service.spec().registryAuth();
            case "previous-spec" -> {
                ServiceSpec previous = service.previousSpec();
                if (previous == null) {
                    throw new ApiError(500, "service does not have a previous spec");
                }
                yield previous.registryAuth();
            }
            default -> throw new ApiError(500, "unsupported registryAuthFrom value");
        };
    }

    private static boolean wantsRollback(String option) {
        return switch (option) {
            case "", "none" -> false;
            case "previous" -> true;
            default -> throw new ApiError(500, "unrecognized rollback option " + option);
        };
    }

    private void remove(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws InterruptedException {
        Service service = cluster.store().read(view -> Lookup.service(view, parts.getFirst()));
        ReservedObjects.checkService(exchange, cluster.store(), service.spec());
        // Docker's clients remove a stack's services in any order, and their response has no place
        // for a warning.
        if (exchange.header(Finding.HEADER) != null) {
            var _ =
                    Consent.require(
                            exchange,
                            cluster.control(),
                            new Step.RemoveService(service.spec().name()));
        }
        cluster.control().removeService(service.id());
        exchange.empty(200);
    }
}
