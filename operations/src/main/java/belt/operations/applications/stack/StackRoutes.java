package belt.operations.applications.stack;

import belt.client.JsonObject;
import belt.client.NodeSummary;
import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.route.Acme;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.model.route.RouteLabels;
import belt.operations.workspace.file.Compose;
import belt.operations.workspace.file.FileProblem;
import belt.pki.ServerCertificate;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What `x-belt` says of the routes of a stack's services: as labels, and checked against the other services before anything changes.
final class StackRoutes {
    private StackRoutes() {}

    /// @throws BeltException.InvalidInput if its routes contradict each other, or name what the files do not define
    static Map<String, String> labels(ServiceForm form) {
        JsonObject extension = form.service().object("x-belt");
        var labels = new TreeMap<String, String>();
        List<JsonObject> routes = extension.objects("routes");
        for (int i = 0; i < routes.size(); i++) {
            String prefix = Route.PREFIX + (i + 1) + ".";
            routes.get(i)
                    .members()
                    .forEach((key, value) -> labels.put(prefix + key, String.valueOf(value)));
        }
        extension.textMap("acme").forEach((key, value) -> labels.put(Acme.PREFIX + key, value));
        labels.replaceAll((label, value) ->
                RouteLabels.namesSecret(label)
                        ? named(form, "secrets", value)
                        : RouteLabels.namesConfig(label) ? named(form, "configs", value) : value);
        try {
            Route.of(labels);
        } catch (IllegalArgumentException e) {
            throw wrong(form.compose(), form.key(), String.valueOf(e.getMessage()));
        }
        return labels;
    }

    private static String named(ServiceForm form, String section, String key) {
        if (!form.stack().isEmpty() && !form.compose().content().has(section, key)) {
            throw wrong(
                            form.compose(),
                            form.key(),
                            "its routes need a file that is not defined below " + section)
                    .withDetail(
                            "write the name of a secret for certificate and key, and that of a config for root");
        }
        return StackSpec.named(form.stack(), key, form.compose(), section);
    }

    /// @param others the cluster's services that stay and are not in the files
    /// @throws BeltException.InvalidInput if the cluster would refuse a route
    static void check(StackSpec wanted, List<ServiceSummary> others) {
        var specs = new LinkedHashMap<String, JsonObject>();
        others.stream()
                .filter(each -> !ProxyLabels.isProxy(each.labels()))
                .forEach(each -> specs.put(each.name(), each.spec()));
        var taken = new HashMap<String, String>();
        specs.forEach((name, spec) -> places(spec).forEach(place -> taken.put(place, name)));
        specs.putAll(wanted.services());
        wanted.services()
                .forEach((name, spec) -> {
                    Optional<String> problem =
                            places(spec).isEmpty() ? Optional.empty() : findObstacle(spec, specs);
                    for (String place : places(spec)) {
                        Optional<String> owner = Optional.ofNullable(taken.put(place, name));
                        problem =
                                problem.or(() ->
                                        owner.map(other ->
                                                place + " leads to " + other + " already"));
                    }
                    problem =
                            problem.or(() ->
                                    Route.find(spec.textMap("Labels")).stream()
                                            .flatMap(route ->
                                                    findBadCertificate(wanted, route).stream())
                                            .findFirst());
                    if (problem.isPresent()) {
                        throw wrong(
                                wanted.compose(),
                                name.substring(wanted.name().length() + 1),
                                problem.get());
                    }
                });
    }

    /// Of secrets that the files do not hold, only the cluster can tell.
    private static Optional<String> findBadCertificate(StackSpec wanted, Route route) {
        Map<String, JsonObject> secrets =
                wanted.files().getOrDefault(SharedFile.Kind.SECRET, Map.of());
        var pem = new StringBuilder();
        for (String name :
                route.key().isEmpty()
                        ? List.of(route.certificate())
                        : List.of(route.certificate(), route.key())) {
            JsonObject secret = secrets.get(name);
            if (secret == null || !secret.has("Data")) {
                return Optional.empty();
            }
            pem.append(
                            new String(
                                    Base64.getDecoder().decode(secret.text("Data")),
                                    StandardCharsets.UTF_8))
                    .append('\n');
        }
        try {
            ServerCertificate certificate = ServerCertificate.parse(Secret.of(pem.toString()));
            return certificate.covers(route.host())
                    ? Optional.empty()
                    : Optional.of(
                            "the certificate in secret "
                                    + route.certificate()
                                    + " is not for "
                                    + route.host()
                                    + " but for "
                                    + certificate.names());
        } catch (BeltException.InvalidInput e) {
            return Optional.of("secret " + route.certificate() + ": " + e.getMessage());
        }
    }

    private static Optional<String> findObstacle(JsonObject spec, Map<String, JsonObject> all) {
        if (spec.has("Mode", "ReplicatedJob")
                || spec.has("Mode", "GlobalJob")
                || spec.text("EndpointSpec", "Mode").equals("dnsrr")) {
            return Optional.of(
                    "a route needs a service that is no job and has the endpoint mode vip");
        }
        return all.entrySet().stream()
                .flatMap(other ->
                        PublishedPort.in(other.getValue()).stream()
                                .filter(port ->
                                        port.protocol().equals("tcp")
                                                && ProxyLabels.PORTS.contains(port.published()))
                                .map(port ->
                                        "routes need port "
                                                + port.published()
                                                + ", which "
                                                + other.getKey()
                                                + " publishes"))
                .findFirst();
    }

    /// An older manager would store routes and never serve them.
    ///
    /// @throws BeltException.InvalidInput if there is one
    static void requireManagers(List<NodeSummary> nodes) {
        for (NodeSummary node : nodes) {
            if (node.manager() && !node.knowsRoutes()) {
                throw new BeltException.InvalidInput(
                                StackProblem.NO_ROUTES,
                                "manager "
                                        + node.hostname()
                                        + " cannot serve routes: its beltd is too old")
                        .withRemedy("belt upgrade");
            }
        }
    }

    /// The host names and paths that a spec takes.
    static List<String> places(JsonObject spec) {
        return Route.find(spec.textMap("Labels")).stream().map(Route::place).toList();
    }

    /// The ports that the proxy publishes for a spec's routes.
    static List<PublishedPort> ports(JsonObject spec) {
        return places(spec).isEmpty()
                ? List.of()
                : ProxyLabels.PORTS.stream()
                        .map(port -> new PublishedPort(port, port, "tcp", false))
                        .toList();
    }

    /// The names of the secrets or configs that a spec's routes need.
    static Stream<String> files(JsonObject spec, SharedFile.Kind kind) {
        return spec.textMap("Labels").entrySet().stream()
                .filter(label -> names(label.getKey(), kind))
                .map(Map.Entry::getValue);
    }

    /// The spec with another version of a secret or config in its routes.
    static JsonObject renamed(JsonObject spec, SharedFile.Kind kind, String name, String version) {
        if (files(spec, kind).noneMatch(name::equals)) {
            return spec;
        }
        Map<String, String> labels = spec.textMap("Labels");
        labels.replaceAll(
                (label, value) -> names(label, kind) && value.equals(name) ? version : value);
        return JsonObject.of(spec.members()).put(labels, "Labels");
    }

    private static boolean names(String label, SharedFile.Kind kind) {
        return kind == SharedFile.Kind.SECRET
                ? RouteLabels.namesSecret(label)
                : RouteLabels.namesConfig(label);
    }

    private static BeltException wrong(Compose compose, String key, String why) {
        String place = compose.content().has("services", key) ? compose.place(key) + ": " : "";
        return new BeltException.InvalidInput(
                FileProblem.CANNOT_RUN, place + "service " + key + ": " + why);
    }
}
