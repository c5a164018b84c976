package belt.operations.applications.stack;

import belt.model.ServiceSpec;
import belt.model.route.Protection;
import belt.model.route.Route;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the addresses whose `basic_auth` or `allow` protection a change of routes weakens.
///
/// It selects the route for an address as the proxy does; see `RouteTable` and `ProtectedPaths` in the control module.
final class RouteExposure {
    private static final String FRONT_CONTROLLER = "/index.php";
    private static final Comparator<Route> PRECEDENCE =
            Comparator.comparing((Route route) -> !route.isWildcard())
                    .thenComparing(Route::path, String.CASE_INSENSITIVE_ORDER)
                    .thenComparing(Route::path);

    private record Place(String host, String path) {}

    private RouteExposure() {}

    /// The hosts and paths that may be served to more clients once `restored` replaces `current`.
    ///
    /// @param cluster all services; those that do not change can share a host with those that do
    static List<String> opened(
            List<ServiceSpec> current, List<ServiceSpec> restored, Stream<ServiceSpec> cluster) {
        List<Route> before = routes(current.stream());
        List<Route> after = routes(restored.stream());
        List<String> names = current.stream().map(ServiceSpec::name).toList();
        List<Route> others = routes(cluster.filter(spec -> !names.contains(spec.name())));
        var opened = new TreeSet<>(weakened(before, after, others));
        // A protected service can also reappear under an address that another service now serves
        // publicly.
        opened.addAll(weakened(before, after, List.of()));
        for (ServiceSpec service : restored) {
            Stream<ServiceSpec> same =
                    current.stream().filter(each -> each.name().equals(service.name()));
            opened.addAll(weakened(routes(same), routes(Stream.of(service)), List.of()));
        }
        return List.copyOf(opened);
    }

    /// @param unchanged the routes that exist both before and after the change
    static List<String> weakened(List<Route> current, List<Route> restored, List<Route> unchanged) {
        List<Route> changed = concat(current, restored);
        List<Route> neighbors =
                unchanged.stream()
                        .filter(other -> changed.stream().anyMatch(each -> shareHost(each, other)))
                        .toList();
        List<Route> before = concat(current, neighbors);
        List<Route> after = concat(restored, neighbors);
        List<Route> guarded = before.stream().filter(Route::isProtected).toList();
        if (guarded.isEmpty()) {
            return List.of();
        }
        var places = new HashSet<Place>();
        before.forEach(route -> places.add(new Place(route.host(), route.path())));
        for (Route route : after) {
            places.add(new Place(route.host(), route.path()));
            // An exact host takes the protected paths of a wildcard, and a route to the front
            // controller takes those below it.
            String prefix = route.path().startsWith(FRONT_CONTROLLER) ? FRONT_CONTROLLER : "";
            guarded.stream()
                    .filter(each -> each.matchesHost(route.host()))
                    .forEach(each -> places.add(new Place(route.host(), prefix + each.path())));
        }
        // An address that is not served yet may lead to the application behind a protected one.
        boolean hasProtected = current.stream().anyMatch(Route::isProtected);
        return places.stream()
                .filter(place ->
                        findServing(after, place)
                                .filter(becomes ->
                                        findServing(before, place)
                                                .map(was -> admitsMore(was, becomes))
                                                .orElse(hasProtected && !becomes.isProtected()))
                                .isPresent())
                .map(place -> place.host() + place.path())
                .sorted()
                .toList();
    }

    private static List<Route> routes(Stream<ServiceSpec> services) {
        return services.flatMap(spec -> spec.settings().routing().find().stream())
                .flatMap(routing -> routing.routes().stream())
                .toList();
    }

    private static List<Route> concat(List<Route> first, List<Route> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static boolean shareHost(Route one, Route other) {
        return one.matchesHost(other.host()) || other.matchesHost(one.host());
    }

    /// The route that forwards requests for this host and path to a service.
    private static Optional<Route> findServing(List<Route> routes, Place place) {
        return routes.stream()
                .filter(route -> matchesPath(route, place.path()))
                .filter(route -> route.matchesHost(place.host()))
                .max(PRECEDENCE)
                .filter(route -> route.redirect().isEmpty());
    }

    /// A protected route also matches other letter cases, format suffixes such as `.json`, and PHP's front controller.
    private static boolean matchesPath(Route route, String path) {
        if (route.path().equals("/") || (path + "/").startsWith(route.path() + "/")) {
            return true;
        }
        String requested = path.toLowerCase(Locale.ROOT) + "/";
        String own = route.path().toLowerCase(Locale.ROOT);
        return route.isProtected()
                && Stream.of(own, FRONT_CONTROLLER + own)
                        .anyMatch(each ->
                                requested.startsWith(each + "/")
                                        || requested.startsWith(each + "."));
    }

    private static boolean admitsMore(Route before, Route after) {
        Protection was = before.protection();
        Protection becomes = after.protection();
        return (!was.basicAuth().isEmpty() && becomes.basicAuth().isEmpty())
                || (!was.allow().isEmpty()
                        && (becomes.allow().isEmpty()
                                || !was.allow().containsAll(becomes.allow())));
    }
}
