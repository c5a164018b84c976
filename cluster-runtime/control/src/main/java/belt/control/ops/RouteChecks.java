package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.Cluster;
import belt.model.EndpointSpec;
import belt.model.FileKind;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeState;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.SecretReferences;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.dns.DnsSettings;
import belt.model.route.PasswordFile;
import belt.model.route.Protection;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.model.route.Routing;
import belt.pki.Pem;
import belt.pki.ServerCertificate;
import belt.pki.storage.DataKey;
import belt.store.NetworkUse;
import belt.store.View;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// What a service's routes need in the cluster. The leader serves whatever is stored, so a fault has to be refused before.
public final class RouteChecks {
    private RouteChecks() {}

    /// @throws BeltException.InvalidInput if a route is wrong, or the proxy could not serve it
    /// @throws BeltException.Conflict if another service has the same host name and path
    static void check(View view, ServiceId id, ServiceSpec spec) {
        if (!spec.hasRoutes()) {
            return;
        }

        try {
            spec.checkRoutes();

        } catch (IllegalArgumentException e) {
            throw wrong(spec, String.valueOf(e.getMessage()));
        }

        Routing routing = spec.routing().orElseThrow();
        List<Route> routes = routing.routes();
        requireDns(view, id, spec);
        routes.stream()
                .filter(Route::isProtected)
                .forEach(route -> requireProtection(view, spec, route.protection()));
        requireRoomForProxy(spec, spec);
        for (Service other : view.services()) {
            if (!other.id().equals(id)) {
                requireRoomForProxy(spec, other.spec());
                requireFree(spec, routes, other.spec());
            }
        }
        routes.stream()
                .filter(route -> !route.certificate().isEmpty())
                .forEach(route -> requireCertificate(view, spec, route));
        if (!routing.acme().root().isEmpty()) {
            requireRoot(view, spec, routing.acme().root());
        }
    }

    /// Only new routes are checked, so that a service can still be scaled after the DNS settings were removed.
    private static void requireDns(View view, ServiceId id, ServiceSpec spec) {
        List<Route> stored =
                view.service(id).map(service -> service.spec().routes()).orElse(List.of());
        for (Route route : spec.routes()) {
            if (route.needsDnsChallenge() && !stored.contains(route)) {
                Optional<String> obstacle =
                        DnsSettings.findObstacle(
                                view.find(DnsSettings.KIND, DnsSettings.NAME), route);
                if (obstacle.isPresent()) {
                    throw wrong(spec, obstacle.get());
                }
            }
        }
    }

    private static void requireRoomForProxy(ServiceSpec routed, ServiceSpec other) {
        if (other.name().equalsIgnoreCase(ProxyLabels.SERVICE)) {
            if (ProxyLabels.isProxy(other.labels())) {
                return;
            }
            throw wrong(
                    routed,
                    "the proxy's service name is already used by the service " + other.name());
        }
        EndpointSpec endpoint = other.endpoint();
        for (PortConfig port : endpoint == null ? List.<PortConfig>of() : endpoint.ports()) {
            if (port.protocol() == Protocol.TCP && ProxyLabels.PORTS.contains(port.published())) {
                throw new BeltException.InvalidInput(
                        ControlProblem.PORT_TAKEN,
                        "service "
                                + routed.name()
                                + ": routes need port "
                                + port.published()
                                + ", which "
                                + other.name()
                                + " publishes");
            }
        }
    }

    private static void requireFree(ServiceSpec spec, List<Route> routes, ServiceSpec other) {
        for (Route taken : other.routes()) {
            if (routes.stream().anyMatch(route -> route.place().equals(taken.place()))) {
                throw new BeltException.Conflict(
                        ControlProblem.ROUTE_TAKEN,
                        "service "
                                + spec.name()
                                + ": "
                                + taken.place()
                                + " is already routed to "
                                + other.name());
            }
        }
    }

    private static void requireCertificate(View view, ServiceSpec spec, Route route) {
        ServerCertificate certificate;
        try {
            certificate = ownCertificate(view, route);
        } catch (BeltException.InvalidInput e) {
            throw wrong(
                    spec,
                    "the secret "
                            + route.certificate()
                            + " is not a valid certificate for "
                            + route.host()
                            + ": "
                            + e.getMessage());
        }
        if (!certificate.covers(route.host())) {
            throw wrong(
                    spec,
                    "the certificate in "
                            + route.certificate()
                            + " is for "
                            + certificate.names()
                            + ", not for "
                            + route.host());
        }
    }

    private static void requireProtection(View view, ServiceSpec spec, Protection protection) {
        // An outdated node may relay visitors from its own address, which a private range admits.
        for (Node node : view.nodes()) {
            if (!protection.allow().isEmpty()
                    && node.status().state() == NodeState.READY
                    && node.description().outdated()) {
                throw wrong(
                                spec,
                                "allow needs a newer beltd on node "
                                        + node.description().hostname())
                        .withRemedy("belt repair " + node.description().hostname());
            }
        }
        if (!protection.basicAuth().isEmpty()) {
            try {
                PasswordFile.parse(text(view, FileKind.SECRET, protection.basicAuth()));
            } catch (BeltException.InvalidInput | IllegalArgumentException e) {
                throw wrong(
                        spec,
                        "cannot use the secret "
                                + protection.basicAuth()
                                + " for basic_auth: "
                                + e.getMessage());
            }
        }
    }

    private static void requireRoot(View view, ServiceSpec spec, String config) {
        try {
            Pem.certificates(text(view, FileKind.CONFIG, config));
        } catch (BeltException.InvalidInput e) {
            throw wrong(
                    spec,
                    "the config " + config + " is not a CA root certificate: " + e.getMessage());
        }
    }

    /// The certificate in the secrets that a route names.
    ///
    /// @throws BeltException.InvalidInput if they are missing or unusable
    public static ServerCertificate ownCertificate(View view, Route route) {
        String key = route.key().isEmpty() ? "" : text(view, FileKind.SECRET, route.key());
        return ServerCertificate.parse(
                Secret.of(text(view, FileKind.SECRET, route.certificate()) + "\n" + key));
    }

    /// The content of a secret or config.
    ///
    /// @throws BeltException.InvalidInput if there is none of that name
    public static String text(View view, FileKind kind, String name) {
        StoredFile file =
                view.fileByName(kind, name)
                        .orElseThrow(() ->
                                new BeltException.InvalidInput(
                                        ControlProblem.FILE_MISSING,
                                        "there is no " + kind + " " + name));
        if (file.labels().containsKey(SecretReferences.LABEL)) {
            throw new BeltException.InvalidInput(
                    ControlProblem.INVALID_SPEC,
                    "routes cannot use stored secrets; create it with belt "
                            + kind
                            + " create, and declare it as external");
        }
        Cluster cluster = Optional.ofNullable(view.cluster()).orElseThrow(SwarmTexts::noCluster);
        return new String(
                DataKey.of(cluster.dataKey()).open(file.sealed(), file.id()).toArray(),
                StandardCharsets.UTF_8);
    }

    /// The names of the services whose routes need a secret or config.
    static List<String> usersOf(View view, StoredFile file) {

        return view.services().stream()
                .map(Service::spec)
                .filter(spec ->
                        spec.settings()
                                .routeFiles(file.kind())
                                .anyMatch(file.name()::equalsIgnoreCase))
                .map(ServiceSpec::name)
                .sorted()
                .toList();
    }

    /// Whether the proxy is the last service on a network, which it is then about to leave.
    static boolean isLeftByProxy(View view, Network network, NetworkUse use) {
        Optional<Service> user =
                switch (use) {
                    case NetworkUse.ByService(var service) -> Optional.of(service);
                    case NetworkUse.ByTask(var task) -> view.service(task.serviceId());
                    case NetworkUse.ByContainer _ -> Optional.empty();
                };
        return user.filter(service -> ProxyLabels.isProxy(service.spec().labels())).isPresent()
                && !network.spec().ingress()
                && view.services().stream()
                        .map(Service::spec)
                        .noneMatch(spec ->
                                spec.hasRoutes()
                                        && NetworkReferences.ids(spec).contains(network.id()));
    }

    private static BeltException wrong(ServiceSpec spec, String why) {
        return new BeltException.InvalidInput(
                ControlProblem.BAD_ROUTE, "service " + spec.name() + ": " + why);
    }
}
