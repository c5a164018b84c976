package belt.model.route;

/// The addresses at or below a host name and a path, written like a route: `shop.example.com/api`.
///
/// @param host and `path` as in {@link Route}
public record RoutePrefix(String host, String path) {
    /// @throws IllegalArgumentException as {@link Route#host(String)}
    public RoutePrefix {
        host = Route.hostPattern(host);
        path = Route.path(path);
    }

    public static RoutePrefix of(Route route) {
        return new RoutePrefix(route.host(), route.path());
    }

    /// Also accepts a URL.
    ///
    /// @throws IllegalArgumentException as {@link Route#host(String)}
    public static RoutePrefix parse(String text) {
        String[] parts = text.replaceFirst("^https?://", "").split("/", 2);
        return new RoutePrefix(parts[0], parts.length == 1 ? "/" : "/" + parts[1]);
    }

    public boolean contains(RoutePrefix other) {
        return containsHost(other) && containsPath(other);
    }

    public boolean overlaps(RoutePrefix other) {
        return (containsHost(other) || other.containsHost(this))
                && (containsPath(other) || other.containsPath(this));
    }

    private boolean containsHost(RoutePrefix other) {
        return host.equals(other.host) || host.equals(other.host.replaceFirst("^[^.]+", "*"));
    }

    private boolean containsPath(RoutePrefix other) {
        return path.equals("/") || (other.path + "/").startsWith(path + "/");
    }

    @Override
    public String toString() {
        return host + path;
    }
}
