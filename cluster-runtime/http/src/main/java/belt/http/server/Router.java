package belt.http.server;

import belt.model.MinimumVersion;
import belt.spec.ApiError;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the handler for a method and path. A segment in braces matches one segment, decoded; `{name...}` matches
/// several. If the first segment is one of beltd's but no route matches, the response is Docker's 404; all other paths
/// go to the fallback, which checks the client's rights itself.
public final class Router implements ApiHandler {
    /// Handles a request whose path has variable parts.
    @FunctionalInterface
    public interface RouteHandler {
        /// @param parts the variable segments, in order, decoded
        void answer(Exchange exchange, List<String> parts) throws IOException, InterruptedException;
    }

    /// A route, as the table of them shows it.
    ///
    /// @param pattern such as `/services/{id}/update`
    /// @param needed what a client must be allowed to do
    public record Shown(String method, String pattern, Permission needed) {}

    private record Route(Shown shown, List<String> pattern, RouteHandler handler) {}

    private final List<Route> routes = new ArrayList<>();
    private final Set<String> ours;
    private final ClientRights rights;
    private final ApiHandler fallback;

    /// @param ours first segments of which every path is handled here
    /// @param rights checked before a route's handler is called
    /// @param fallback handles all other requests
    public Router(Set<String> ours, ClientRights rights, ApiHandler fallback) {
        this.ours = Set.copyOf(ours);
        this.rights = rights;
        this.fallback = fallback;
    }

    /// Adds a route for administrators, such as `POST`, `/nodes/{id}/update`.
    public Router on(String method, String pattern, RouteHandler handler) {
        return on(Permission.ADMIN, method, pattern, handler);
    }

    /// Adds a route, such as `POST`, `/services/{id}/update`.
    ///
    /// @param needed what a client must be allowed to do
    public Router on(Permission needed, String method, String pattern, RouteHandler handler) {
        routes.add(new Route(new Shown(method, pattern, needed), segments(pattern), handler));
        return this;
    }

    /// Every route, in the order in which they are tried.
    public List<Shown> routes() {
        return routes.stream().map(Route::shown).toList();
    }

    @Override
    public void answer(Exchange exchange) throws IOException, InterruptedException {
        requireSupportedClient(exchange);
        List<String> path = segments(exchange.path());
        for (Route route : routes) {
            if (route.shown().method().equals(exchange.method())) {
                List<String> parts = match(route.pattern(), path);
                if (parts != null) {
                    rights.require(exchange, route.shown().needed());
                    route.handler().answer(exchange, parts);
                    return;
                }
            }
        }
        if (!path.isEmpty() && ours.contains(path.getFirst())) {
            throw ApiError.notFound("page not found");
        }
        fallback.answer(exchange);
    }

    /// belt's oldest clients send no version. They would drop or misread the settings that they do not know.
    private static void requireSupportedClient(Exchange exchange) {
        String agent = Objects.toString(exchange.header("User-Agent"), "");
        if (agent.equals("belt")
                || (agent.startsWith("belt/")
                        && MinimumVersion.isAbove(agent.substring("belt/".length())))) {
            throw ApiError.badRequest(
                    "this version of belt is too old for the cluster: install belt "
                            + MinimumVersion.TEXT
                            + " or later");
        }
    }

    private static List<String> segments(String path) {
        List<String> segments = new ArrayList<>();
        for (String segment : path.split("/")) {
            if (!segment.isEmpty()) {
                segments.add(segment);
            }
        }
        return segments;
    }

    private static @Nullable List<String> match(List<String> pattern, List<String> path) {
        List<String> parts = new ArrayList<>();
        int at = 0;
        for (int i = 0; i < pattern.size(); i++) {
            String want = pattern.get(i);
            int width = want.endsWith("...}") ? path.size() - at - (pattern.size() - i - 1) : 1;
            if (width < 1 || at + width > path.size()) {
                return null;
            }
            String have = String.join("/", path.subList(at, at + width));
            if (want.startsWith("{")) {
                parts.add(decode(have));
            } else if (!want.equals(have)) {
                return null;
            }
            at += width;
        }
        return at == path.size() ? parts : null;
    }

    private static String decode(String segment) {
        try {
            return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return segment;
        }
    }
}
