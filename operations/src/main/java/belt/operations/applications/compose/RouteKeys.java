package belt.operations.applications.compose;

import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.route.Acme;
import belt.model.route.BackendProtocol;
import belt.model.route.Protection;
import belt.model.route.Route;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The keys `routes` and `acme` below a service's `x-belt`.
final class RouteKeys {
    private static final Shape HOST = part -> part.read(Route::host);

    private static final Shape LONG_FORM =
            Shape.keys(
                    Map.of(
                            "host",
                            part -> part.read(Route::hostPattern),
                            "protocol",
                            part -> part.read(text -> BackendProtocol.parse(text).text()),
                            "path",
                            part -> part.read(Route::path),
                            "port",
                            part -> part.read(text -> (long) Route.port(text)),
                            "redirect",
                            HOST,
                            "basic_auth",
                            part -> part.read(Protection::secretName),
                            "allow",
                            RouteKeys::ranges,
                            "https",
                            Shape.FLAG,
                            "certificate",
                            Shape.TEXT,
                            "key",
                            Shape.TEXT));

    static final Shape ROUTES = Shape.list(RouteKeys::route);

    static final Shape ACME =
            Shape.keys(
                    Map.of(
                            "directory",
                            part -> part.read(Acme::directory),
                            "email",
                            part -> part.read(Acme::email),
                            "root",
                            Shape.TEXT));

    private RouteKeys() {}

    private static Object route(YamlNode part) {
        if (!part.isMapping()) {
            return part.read(RouteKeys::shortForm);
        }
        Object route = LONG_FORM.read(part);
        part.require(part.entries(List.of()), "host");
        for (String key : List.of("basic_auth", "allow")) {
            YamlNode value = part.entries(List.of()).get(key);
            if (value != null
                    && (value.isNull() || (value.isList() && value.elements().isEmpty()))) {
                throw value.bad(YamlProblem.BAD_VALUE, key + " is empty")
                        .withDetail("remove the key to make the route public");
            }
        }
        return route;
    }

    private static String ranges(YamlNode part) {
        return part.elements().stream()
                .flatMap(each -> each.read(Protection::ranges).stream())
                .collect(Collectors.joining(","));
    }

    /// `HOST[/PATH]`
    private static Map<String, String> shortForm(String text) {
        int slash = text.indexOf('/');
        return slash < 0
                ? Map.of("host", Route.hostPattern(text))
                : new TreeMap<>(
                        Map.of(
                                "host",
                                Route.hostPattern(text.substring(0, slash)),
                                "path",
                                Route.path(text.substring(slash))));
    }
}
