package belt.model.route;

import belt.core.NaturalOrder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Requests for a host name and a path, and what becomes of them. A service has its routes as labels: `belt.route.NAME.host`, and so on
/// for each component. No instance has a character that means something in a proxy's configuration.
///
/// @param host in lower case; a leading `*.` matches any one label
/// @param path `/`, or whole segments without a slash at the end
/// @param port of the service's tasks, which speak plain HTTP there
/// @param redirect the host name to which clients are sent instead; empty for none
/// @param https whether requests are served with TLS only
/// @param certificate the secret with the operator's own certificate; empty if a CA is to issue one
/// @param key the secret with that certificate's key; empty if it is in the same one
public record Route(
        String host,
        String path,
        int port,
        String redirect,
        boolean https,
        String certificate,
        String key,
        BackendProtocol protocol,
        Protection protection) {
    public static final String PREFIX = "belt.route.";
    public static final int DEFAULT_PORT = 80;

    /// Of one service.
    public static final int MAX_ROUTES = 100;

    private static final int MAX_HOST = 253;
    private static final int MAX_PATH = 200;
    private static final int MAX_PORT = 65_535;
    private static final Pattern HOST_PART = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._~-]+)*/?");
    private static final Pattern LABEL =
            Pattern.compile(
                    Pattern.quote(PREFIX)
                            + "([A-Za-z0-9_-]+)\\.(host|path|port|redirect|https|certificate|key|protocol|basic_auth|allow)");

    /// @throws IllegalArgumentException if a component is wrong, or they contradict each other
    public Route {
        host = hostPattern(host);
        path = path(path);
        redirect = redirect.isEmpty() ? "" : host(redirect);
        if (redirect.equals(host)) {
            throw new IllegalArgumentException(host + " redirects to itself");
        }
        if (!https && !certificate.isEmpty()) {
            throw new IllegalArgumentException(host + " has a certificate, but https is disabled");
        }
        if (certificate.isEmpty() && !key.isEmpty()) {
            throw new IllegalArgumentException(host + " has a key but no certificate");
        }
    }

    /// As {@link #host(String)}, but also accepts a wildcard such as `*.example.com`.
    public static String hostPattern(String text) {
        return text.startsWith("*.") ? "*." + host(text.substring(2)) : host(text);
    }

    public boolean isProtected() {
        return !protection.equals(Protection.NONE);
    }

    public boolean isWildcard() {
        return host.startsWith("*.");
    }

    /// Whether a CA is to issue a wildcard certificate, which requires the DNS-01 challenge.
    public boolean needsDnsChallenge() {
        return isWildcard() && https && certificate.isEmpty();
    }

    public boolean matchesHost(String name) {
        return host.equalsIgnoreCase(name)
                || host.equalsIgnoreCase(name.replaceFirst("^[^.]+", "*"));
    }

    /// The name in lower case.
    ///
    /// @throws IllegalArgumentException with words that follow the text in a message
    public static String host(String text) {
        if (text.startsWith("*.")) {
            throw new IllegalArgumentException("a wildcard, where one host name is required");
        }
        String name = text.toLowerCase(Locale.ROOT);
        boolean valid =
                text.length() <= MAX_HOST
                        && text.chars().allMatch(each -> each < 128)
                        && Stream.of(name.split("\\.", -1)).allMatch(HOST_PART.asMatchPredicate())
                        && !name.matches("(.*\\.)?[0-9]+");
        if (!valid) {
            throw new IllegalArgumentException("not a host name, as in shop.example.com");
        }
        return name;
    }

    /// The path without a slash at its end.
    ///
    /// @throws IllegalArgumentException as {@link #host(String)}
    public static String path(String text) {
        if (text.isEmpty() || text.length() > MAX_PATH || !PATH.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "not a path of up to " + MAX_PATH + " letters, digits and . _ ~ -, as in /api");
        }
        return text.length() > 1 && text.endsWith("/")
                ? text.substring(0, text.length() - 1)
                : text;
    }

    /// @throws IllegalArgumentException as {@link #host(String)}
    public static int port(String text) {
        if (!text.matches("[1-9][0-9]{0,4}") || Integer.parseInt(text) > MAX_PORT) {
            throw new IllegalArgumentException("not a port from 1 to " + MAX_PORT);
        }
        return Integer.parseInt(text);
    }

    private static boolean flag(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("neither true nor false");
        }
        return text.equals("true");
    }

    /// A service's routes, in the order of their names.
    ///
    /// @throws IllegalArgumentException with a sentence on the first fault
    public static List<Route> of(Map<String, String> labels) {
        var names = new TreeSet<String>(NaturalOrder.INSTANCE);
        for (String label : labels.keySet()) {
            if (label.startsWith(PREFIX)) {
                Matcher parts = LABEL.matcher(label);
                if (!parts.matches()) {
                    throw new IllegalArgumentException(
                            "the label "
                                    + RouteLabels.shown(label)
                                    + " is unknown: expected "
                                    + PREFIX
                                    + "NAME.host, path, port, redirect, https, certificate, key, protocol, basic_auth or allow");
                }
                names.add(parts.group(1));
            }
        }
        if (names.size() > MAX_ROUTES) {
            throw new IllegalArgumentException(
                    "a service can have at most " + MAX_ROUTES + " routes, not " + names.size());
        }
        var routes = new LinkedHashMap<String, Route>();
        for (String name : names) {
            Route route = read(labels, PREFIX + name + ".");
            if (routes.put(route.place(), route) != null) {
                throw new IllegalArgumentException(route.place() + " has two routes");
            }
        }
        return List.copyOf(routes.values());
    }

    private static Route read(Map<String, String> labels, String prefix) {
        return new Route(
                RouteLabels.read(labels, prefix + "host", "", Route::hostPattern),
                RouteLabels.read(labels, prefix + "path", "/", Route::path),
                RouteLabels.read(
                        labels, prefix + "port", Integer.toString(DEFAULT_PORT), Route::port),
                RouteLabels.read(
                        labels, prefix + "redirect", "", text -> text.isEmpty() ? "" : host(text)),
                RouteLabels.read(labels, prefix + "https", "true", Route::flag),
                labels.getOrDefault(prefix + "certificate", ""),
                labels.getOrDefault(prefix + "key", ""),
                RouteLabels.read(labels, prefix + "protocol", "http", BackendProtocol::parse),
                new Protection(
                        RouteLabels.find(labels, prefix + "basic_auth", Protection::secretName)
                                .orElse(""),
                        RouteLabels.find(labels, prefix + "allow", Protection::ranges)
                                .orElse(List.of())));
    }

    /// What no two routes share: `shop.example.com/api`.
    public String place() {
        return host + path;
    }

    public String url() {
        return (https ? "https://" : "http://") + place();
    }
}
