package belt.model.route;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A service's routes and the CA of their certificates.
///
/// @param namesCa whether the service chose the CA, instead of using the default
/// @param needsProxyOptions whether it uses wildcards or `protocol`; an older leader would stop serving all of its routes
public record Routing(List<Route> routes, Acme acme, boolean namesCa, boolean needsProxyOptions) {
    public Routing {
        routes = List.copyOf(routes);
    }

    /// Empty if the labels define no route.
    ///
    /// @throws IllegalArgumentException naming the first invalid label
    public static Optional<Routing> of(Map<String, String> labels) {
        List<Route> routes = Route.of(labels);
        boolean options =
                routes.stream().anyMatch(Route::isWildcard)
                        || labels.keySet().stream()
                                .anyMatch(label ->
                                        label.startsWith(Route.PREFIX)
                                                && label.endsWith(".protocol"));
        return routes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Routing(
                                routes,
                                Acme.of(labels),
                                labels.containsKey(Acme.DIRECTORY),
                                options));
    }
}
