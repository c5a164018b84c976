package belt.operations.applications.compose;

import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.route.Acme;
import belt.model.route.BackendProtocol;
import belt.model.route.Protection;
import belt.model.route.Route;
import belt.operations.workspace.file.Key;
import belt.operations.workspace.file.ValueType.Basic;
import belt.operations.workspace.file.ValueType.Choice;
import belt.operations.workspace.file.ValueType.ListOf;
import belt.operations.workspace.file.ValueType.OneOf;
import belt.operations.workspace.file.ValueType.Parsed;
import belt.operations.workspace.file.ValueType.Range;
import belt.operations.workspace.file.ValueType.Section;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The keys `routes` and `acme` below a service's `x-belt`.
final class RouteKeys {
    private static final Section LONG_FORM =
            Section.of(
                    Key.required(
                            "host",
                            Parsed.scalar(Basic.STRING, Route::hostPattern),
                            "ASCII hostname or wildcard"),
                    Key.optional("path", Parsed.scalar(Basic.STRING, Route::path), "Path prefix")
                            .withDefault("/"),
                    Key.optional(
                                    "port",
                                    Parsed.scalar(
                                            new Range(1, 65_535), text -> (long) Route.port(text)),
                                    "Container port, without TLS")
                            .withDefault(80),
                    Key.optional(
                                    "protocol",
                                    Parsed.scalar(
                                            Choice.of("http", "h2c"),
                                            text -> BackendProtocol.parse(text).text()),
                                    "`http` for HTTP/1.1, or `h2c` for HTTP/2 and gRPC")
                            .withDefault("http"),
                    Key.optional(
                            "redirect",
                            Parsed.scalar(Basic.STRING, Route::host),
                            "Hostname to redirect to; the path and query are preserved"),
                    Key.optional(
                                    "https",
                                    Basic.BOOLEAN,
                                    "`false` serves plain HTTP on port 80 without a certificate")
                            .withDefault("true"),
                    Key.optional(
                            "certificate",
                            Basic.STRING,
                            "Secret that contains [your own certificate](https.md#your-own-certificate)"),
                    Key.optional(
                            "key",
                            Basic.STRING,
                            "Secret that contains the private key, unless `certificate` includes it"),
                    Key.optional(
                            "basic_auth",
                            Parsed.scalar(Basic.STRING, Protection::secretName),
                            "Secret with the [users and password hashes](https.md#protect-a-route)"),
                    Key.optional(
                            "allow",
                            new Parsed(new ListOf(Basic.STRING), RouteKeys::ranges),
                            "Client IP addresses or ranges that [may use the route](https.md#protect-a-route); by default, all"));

    static final ListOf ROUTES =
            new ListOf(new Parsed(new OneOf(Basic.STRING, LONG_FORM), RouteKeys::route));

    static final Section ACME =
            Section.of(
                    Key.optional(
                            "directory",
                            Parsed.scalar(Basic.STRING, Acme::directory),
                            "URL of the ACME directory; by default, that of Let's Encrypt"),
                    Key.optional(
                            "email",
                            Parsed.scalar(Basic.STRING, Acme::email),
                            "Contact address of the account"),
                    Key.optional(
                            "root",
                            Basic.STRING,
                            "Config that contains the root certificates of the ACME server"));

    private RouteKeys() {}

    private static Object route(YamlNode part) {
        if (!part.isMapping()) {
            return part.read(RouteKeys::shortForm);
        }
        Object route = ExtensionReader.read(LONG_FORM, part);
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
