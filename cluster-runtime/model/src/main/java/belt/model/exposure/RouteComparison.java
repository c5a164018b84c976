package belt.model.exposure;

import belt.model.ServiceSpec;
import belt.model.VersionedNames;
import belt.model.route.Protection;
import belt.model.route.Route;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the addresses whose `basic_auth` or `allow` protection a change of routes weakens.
///
/// It selects the route for an address as the proxy does; see `RouteTable` and `ProtectedPaths` in the control module.
public final class RouteComparison {
    private static final String FRONT_CONTROLLER = "/index.php";
    private static final String FORMAT_SUFFIX = ".json";

    /// The greatest of the routes that match a request serves it.
    public static final Comparator<Route> PRECEDENCE =
            Comparator.comparing((Route route) -> !route.isWildcard())
                    .thenComparing(Route::path, String.CASE_INSENSITIVE_ORDER)
                    .thenComparing(Route::path);

    /// Orders services so that a protected route outlasts the routes that would receive its requests.
    public static final Comparator<ServiceSpec> REMOVAL_ORDER =
            Comparator.comparing(
                    service ->
                            hasProtectedRoute(service)
                                    ? service.routes().stream().min(PRECEDENCE)
                                    : Optional.<Route>empty(),
                    (one, other) ->
                            one.isPresent() && other.isPresent()
                                    ? PRECEDENCE.compare(one.get(), other.get())
                                    : Boolean.compare(one.isPresent(), other.isPresent()));

    private record Place(String host, String path) {
        String address() {
            return host + path;
        }
    }

    private RouteComparison() {}

    public static boolean hasProtectedRoute(ServiceSpec service) {
        return service.routes().stream().anyMatch(Route::isProtected);
    }

    /// The hosts and paths that may be served to more clients once `restored` replaces `current`.
    ///
    /// @param cluster all services; those that do not change can share a host with those that do
    static List<String> opened(
            List<ServiceSpec> current, List<ServiceSpec> restored, Stream<ServiceSpec> cluster) {
        List<String> names = current.stream().map(ServiceSpec::name).toList();
        List<Route> others = routes(cluster.filter(spec -> !names.contains(spec.name())));
        var opened =
                new TreeSet<>(
                        weakened(routes(current.stream()), routes(restored.stream()), others));
        List<String> kept = restored.stream().map(ServiceSpec::name).toList();
        for (ServiceSpec service : restored) {
            // A service that is recreated may be the former name of one that is removed.
            Predicate<String> isSame =
                    names.contains(service.name())
                            ? service.name()::equals
                            : name -> !kept.contains(name);
            Stream<ServiceSpec> same = current.stream().filter(each -> isSame.test(each.name()));
            opened.addAll(bypasses(routes(same), routes(Stream.of(service))));
        }
        return List.copyOf(opened);
    }

    /// The addresses that a less protected route newly serves in one of the states between the first and the last.
    ///
    /// @param missing routes whose protection is intended although the last state lacks them
    public static List<String> openedDuring(
            Collection<List<Route>> states,
            List<Route> first,
            List<Route> last,
            List<Route> missing) {
        List<Route> intended = withProtected(last, missing);
        return addresses(states.stream().flatMap(state -> openedIn(state, first, intended)));
    }

    /// The routes that share a host with a different one. No other can lose its requests, or receive another's.
    public static Set<Route> contested(List<Route> routes) {
        Set<Route> all = Set.copyOf(routes);
        return all.stream()
                .filter(route ->
                        all.stream()
                                .anyMatch(other -> shareHost(route, other) && !other.equals(route)))
                .collect(Collectors.toSet());
    }

    /// Adds the protected ones of the other routes, unless their host and path are taken.
    private static List<Route> withProtected(List<Route> routes, List<Route> others) {
        List<String> taken = routes.stream().map(Route::place).toList();
        return concat(
                routes,
                others.stream()
                        .filter(route -> route.isProtected() && !taken.contains(route.place()))
                        .toList());
    }

    private static Stream<Place> openedIn(
            List<Route> state, List<Route> first, List<Route> intended) {
        Predicate<Place> weakerThanFirst = changes(first, state, RouteComparison::admitsOthers);
        Predicate<Place> weakerThanIntended =
                changes(intended, state, RouteComparison::admitsOthers);
        return Stream.concat(
                        affectedPlaces(first, state, List.of()),
                        affectedPlaces(intended, state, List.of()))
                .filter(weakerThanFirst.or(weakerThanIntended))
                .filter(weakerThanFirst.or(place -> findServing(first, place).isEmpty()))
                .filter(weakerThanIntended.or(place -> findServing(intended, place).isEmpty()));
    }

    /// Whether the routes of `service` would serve a protected address of `guard` to other clients if `guard` did not exist.
    public static boolean needsGuard(ServiceSpec service, ServiceSpec guard) {
        if (guard.routes().stream().noneMatch(Route::isProtected)) {
            return false;
        }
        List<Route> both = concat(service.routes(), guard.routes());
        return affectedPlaces(guard.routes(), List.of(), service.routes())
                .anyMatch(changes(both, service.routes(), RouteComparison::admitsOthers));
    }

    /// The restored routes of one service that give a new and less protected way to it.
    public static List<String> bypasses(List<Route> current, List<Route> restored) {
        List<Route> guarded = current.stream().filter(Route::isProtected).toList();
        return restored.stream()
                .filter(route ->
                        guardsOf(route, guarded, restored)
                                .anyMatch(guard -> leadsPast(guard, current, route, restored)))
                .filter(route -> isNewWay(route, current, guarded))
                .map(route -> route.host() + route.path())
                .toList();
    }

    /// The protected routes to the same port, and those whose port has no route anymore: the application may have changed its port.
    private static Stream<Route> guardsOf(Route route, List<Route> guarded, List<Route> restored) {
        return guarded.stream()
                .filter(guard ->
                        guard.port() == route.port()
                                || restored.stream()
                                        .noneMatch(each -> each.port() == guard.port()));
    }

    /// Whether `way` serves, on its own host, a path that `guard` protects, and admits other clients to it.
    ///
    /// @param withGuard the routes among which the proxy chooses `guard`; `withWay` is the same for `way`
    static boolean leadsPast(Route guard, List<Route> withGuard, Route way, List<Route> withWay) {
        return admitsOthers(guard, way)
                && overlaps(guard, way)
                        .map(Place::path)
                        .anyMatch(path ->
                                serves(guard, path, withGuard) && serves(way, path, withWay));
    }

    private static boolean serves(Route route, String path, List<Route> routes) {
        return findServing(routes, new Place(route.host(), path)).equals(Optional.of(route));
    }

    /// The addresses whose password file is replaced.
    ///
    /// @param counts receives the names of the new and the current secret
    static List<String> withOtherPasswords(
            List<ServiceSpec> before, List<ServiceSpec> after, BiPredicate<String, String> counts) {
        List<Route> current = routes(before.stream());
        List<Route> next = routes(after.stream());
        BiPredicate<Route, Route> replaced =
                (was, becomes) -> {
                    String old = was.protection().basicAuth();
                    String file = becomes.protection().basicAuth();
                    return !old.isEmpty()
                            && !file.isEmpty()
                            && !file.equals(old)
                            && counts.test(file, old);
                };
        return addresses(
                affectedPlaces(current, next, List.of()).filter(changes(current, next, replaced)));
    }

    /// Whether the route has a new address, or switches to a port that a protected route uses.
    private static boolean isNewWay(Route route, List<Route> current, List<Route> guarded) {
        boolean toGuardedPort = guarded.stream().anyMatch(each -> each.port() == route.port());
        return findServing(current, new Place(route.host(), route.path()))
                .map(was -> toGuardedPort && was.port() != route.port())
                .orElse(true);
    }

    /// The addresses that a protected route serves now, and a less protected one afterward.
    ///
    /// @param unchanged the routes that exist both before and after the change
    public static List<String> weakened(
            List<Route> current, List<Route> restored, List<Route> unchanged) {
        List<Route> before = concat(current, unchanged);
        List<Route> after = concat(restored, unchanged);
        return addresses(
                affectedPlaces(current, restored, unchanged)
                        .filter(changes(before, after, RouteComparison::admitsMore)));
    }

    /// The addresses that could pass from a protected route to another one.
    private static Stream<Place> affectedPlaces(
            List<Route> current, List<Route> restored, List<Route> unchanged) {
        List<Route> before = concat(current, unchanged);
        List<Route> after = concat(restored, unchanged);
        var common = new HashSet<>(current);
        common.retainAll(new HashSet<>(restored));
        List<Route> changed =
                concat(current, restored).stream().filter(each -> !common.contains(each)).toList();
        var places = new HashSet<Place>();
        for (Route guarded : before) {
            if (guarded.isProtected()
                    && changed.stream().anyMatch(each -> shareHost(each, guarded))) {
                after.stream()
                        .filter(route -> shareHost(route, guarded))
                        .flatMap(route -> overlaps(guarded, route))
                        .forEach(places::add);
            }
        }
        return places.stream();
    }

    /// Omits the spelling with a format suffix if the plain address is listed.
    private static List<String> addresses(Stream<Place> places) {
        var all = new TreeSet<>(places.map(Place::address).toList());
        all.stream().map(address -> address + FORMAT_SUFFIX).toList().forEach(all::remove);
        return List.copyOf(all);
    }

    /// The addresses at which a route could take requests from a protected route with a common host.
    private static Stream<Place> overlaps(Route guarded, Route route) {
        String host = guarded.isWildcard() ? route.host() : guarded.host();
        String prefix = route.path().startsWith(FRONT_CONTROLLER) ? FRONT_CONTROLLER : "";
        String suffixed = guarded.path().equals("/") ? "/" : guarded.path() + FORMAT_SUFFIX;
        return Stream.of(route.path(), guarded.path(), prefix + guarded.path(), suffixed)
                .map(path -> new Place(host, path));
    }

    public static List<Route> routes(Stream<ServiceSpec> services) {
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

    /// Selects the addresses that are served before and after, by two routes that pass the test.
    private static Predicate<Place> changes(
            List<Route> before, List<Route> after, BiPredicate<Route, Route> test) {
        return place ->
                findServing(before, place)
                        .flatMap(was ->
                                findServing(after, place)
                                        .filter(becomes -> test.test(was, becomes)))
                        .isPresent();
    }

    /// Unlike {@link #admitsMore}, this assumes that another password file has other users, unless it is a version of the same one.
    private static boolean admitsOthers(Route before, Route after) {
        String passwords = VersionedNames.withoutVersion(before.protection().basicAuth());
        return admitsMore(before, after)
                || (!passwords.isEmpty()
                        && !passwords.equals(
                                VersionedNames.withoutVersion(after.protection().basicAuth())));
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
