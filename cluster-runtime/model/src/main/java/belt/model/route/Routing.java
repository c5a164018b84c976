package belt.model.route;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A service's routes and the CA of their certificates.
///
/// @param namesCa whether the service chose the CA, instead of using the default
public record Routing(List<Route> routes, Acme acme, boolean namesCa) {
    public Routing {
        routes = List.copyOf(routes);
    }

    /// Empty if the labels define no route.
    ///
    /// @throws IllegalArgumentException naming the first invalid label
    public static Optional<Routing> of(Map<String, String> labels) {
        List<Route> routes = Route.of(labels);
        return routes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Routing(routes, Acme.of(labels), labels.containsKey(Acme.DIRECTORY)));
    }
}
