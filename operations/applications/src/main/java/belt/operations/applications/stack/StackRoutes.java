package belt.operations.applications.stack;

import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.EndpointMode;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.ServiceSpec;
import belt.model.route.PasswordFile;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.pki.ServerCertificate;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks the routes of a stack's services against each other and the other services, before anything changes.
public final class StackRoutes {
    private StackRoutes() {}

    /// @param others the cluster's services that stay and are not in the files
    /// @throws BeltException.InvalidInput if the cluster would refuse a route
    static void check(StackSpec wanted, List<ServiceSummary> others) {
        var specs = new LinkedHashMap<String, ServiceSpec>();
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
                                        owner.map(
                                                other -> place + " is already routed to " + other));
                    }
                    problem =
                            problem.or(() ->
                                    spec.routes().stream()
                                            .flatMap(route ->
                                                    findBadCertificate(wanted, route)
                                                            .or(() ->
                                                                    findBadPasswords(wanted, route))
                                                            .stream())
                                            .findFirst());
                    if (problem.isPresent()) {
                        throw wanted.cannotRun(ObjectName.service(name), problem.get());
                    }
                });
    }

    /// Of secrets that the files do not hold, only the cluster can tell.
    private static Optional<String> findBadCertificate(StackSpec wanted, Route route) {

        var pem = new StringBuilder();
        for (String name :
                route.key().isEmpty()
                        ? List.of(route.certificate())
                        : List.of(route.certificate(), route.key())) {
            FileSpec secret = wanted.findFile(FileKind.SECRET, name).orElse(null);
            if (secret == null) {
                return Optional.empty();
            }
            pem.append(new String(secret.content().toArray(), StandardCharsets.UTF_8)).append('\n');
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

    private static Optional<String> findBadPasswords(StackSpec wanted, Route route) {
        String name = route.protection().basicAuth();
        try {
            wanted.findFile(FileKind.SECRET, name)
                    .ifPresent(secret ->
                            PasswordFile.parse(
                                    new String(
                                            secret.content().toArray(), StandardCharsets.UTF_8)));
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of("secret " + name + ": " + e.getMessage());
        }
    }

    private static Optional<String> findObstacle(ServiceSpec spec, Map<String, ServiceSpec> all) {
        if (spec.job() || spec.endpointMode() == EndpointMode.DNSRR) {
            return Optional.of(
                    "a route requires a service that is not a job and uses the endpoint mode vip");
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

    /// The host names and paths that a spec takes.
    public static List<String> places(ServiceSpec spec) {
        return spec.routes().stream().map(Route::place).toList();
    }

    /// The ports that the proxy publishes for a spec's routes.
    static List<PublishedPort> ports(ServiceSpec spec) {
        return places(spec).isEmpty()
                ? List.of()
                : ProxyLabels.PORTS.stream()
                        .map(port -> new PublishedPort(port, port, "tcp", false))
                        .toList();
    }
}
