package belt.operations.up.clusterfile;

import belt.core.BeltException;
import belt.core.Durations;
import belt.core.Secret;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.dns.DnsSettings;
import belt.model.route.Route;
import belt.net.Cidr;
import belt.operations.workspace.file.Key;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// The key `dns` of a cluster file. Errors never repeat the credentials.
///
/// @param settings without the digest of the secret
/// @param variable the environment variable that holds the TSIG secret or API token
/// @param where the place of that variable in the file, for messages
public record DnsEntry(DnsSettings settings, String variable, String where) {
    static final String KEY = "dns";

    private static final int MAX_SECONDS = 3600;

    static DnsEntry read(YamlNode part) {
        boolean cloudflare =
                part.require(part.entries(List.of()), "provider")
                        .read(text -> oneOf(text, List.of("rfc2136", "cloudflare")))
                        .equals("cloudflare");
        Map<String, YamlNode> keys =
                (cloudflare ? DnsKeys.CLOUDFLARE : DnsKeys.RFC_2136).entries(part);
        YamlNode zones = part.require(keys, "zones");
        if (zones.elements().isEmpty()) {
            throw zones.bad(
                    YamlProblem.BAD_VALUE,
                    "zones is empty: list at least one, such as example.com");
        }
        List<YamlNode> takeOver = find(keys, "take_over").map(YamlNode::elements).orElse(List.of());
        var settings =
                new DnsSettings(
                        cloudflare
                                ? new DnsSettings.Cloudflare(
                                        read(keys, DnsKeys.API_URL, DnsEntry::apiUrl))
                                : server(part, keys),
                        names(zones.elements(), Route::host),
                        read(keys, DnsKeys.TTL, text -> seconds(text, cloudflare ? 30 : 1)),
                        find(keys, "nodes").map(DnsKeys.NODES::read).orElse(DnsKeys.DEFAULT_NODES),
                        names(takeOver, Route::hostPattern),
                        read(keys, DnsKeys.CHALLENGE_DELAY, text -> seconds(text, 0)),
                        "");
        for (YamlNode host : takeOver) {
            if (settings.findZone(name(host, Route::hostPattern)).isEmpty()) {
                throw host.bad(
                        YamlProblem.BAD_VALUE,
                        host.text()
                                + " is not in any of the zones "
                                + String.join(", ", settings.zones()));
            }
        }
        String secretKey = cloudflare ? "token" : "secret";
        YamlNode secret = part.require(keys, secretKey);
        String reference = secret.text();
        if (!reference.matches("\\$\\{\\w+}")) {
            throw secret.bad(
                    YamlProblem.BAD_VALUE,
                    secretKey + " must name an environment variable, as in ${DNS_SECRET}");
        }
        return new DnsEntry(
                settings, reference.substring(2, reference.length() - 1), secret.where());
    }

    private static DnsSettings.Rfc2136 server(YamlNode part, Map<String, YamlNode> keys) {
        return new DnsSettings.Rfc2136(
                name(
                        part.require(keys, "server"),
                        text ->
                                !text.contains("/") && Cidr.number(text).isPresent()
                                        ? text
                                        : Route.host(text)),
                find(keys, "port").map(node -> node.read(Route::port)).orElse(DnsKeys.DEFAULT_PORT),
                name(part.require(keys, "key_name"), DnsEntry::keyName),
                read(keys, DnsKeys.KEY_ALGORITHM, text -> oneOf(text, DnsKeys.ALGORITHMS.words())));
    }

    private static Optional<YamlNode> find(Map<String, YamlNode> keys, String key) {
        return Optional.ofNullable(keys.get(key));
    }

    private static <T> T read(Map<String, YamlNode> keys, Key key, Function<String, T> parser) {
        YamlNode node = keys.get(key.name());
        return node == null ? parser.apply(key.defaultValue()) : node.read(parser);
    }

    private static List<String> names(List<YamlNode> nodes, UnaryOperator<String> parser) {
        return nodes.stream().map(node -> name(node, parser)).distinct().sorted().toList();
    }

    private static String name(YamlNode node, UnaryOperator<String> parser) {
        return node.read(text -> parser.apply(text.replaceFirst("\\.$", "")));
    }

    private static String keyName(String text) {
        if (text.length() > 253 || !text.matches("[\\w-]{1,63}(\\.[\\w-]{1,63})*")) {
            throw new IllegalArgumentException("not the name of a TSIG key");
        }
        return text;
    }

    private static String oneOf(String text, List<String> allowed) {
        if (!allowed.contains(text)) {
            throw new IllegalArgumentException("expected " + String.join(" or ", allowed));
        }
        return text;
    }

    private static Duration seconds(String text, int least) {
        Duration value = Durations.parse(text.matches("\\d+") ? text + "s" : text);
        if (value.toSeconds() < least
                || value.toSeconds() > MAX_SECONDS
                || value.toNanosPart() != 0) {
            throw new IllegalArgumentException(
                    "not a whole number of seconds from " + least + " to " + MAX_SECONDS);
        }
        return value;
    }

    /// The token must not cross a network unencrypted.
    private static String apiUrl(String text) {
        if (!text.matches("(https://[\\w.-]+|http://127\\.0\\.0\\.1)(:\\d{1,5})?(/[\\w./-]*)?")
                || URI.create(text).getHost() == null) {
            throw new IllegalArgumentException("not an https:// URL");
        }
        return text.replaceFirst("/+$", "");
    }

    /// @param value of the {@link #variable}; empty if it is not set
    /// @throws BeltException.InvalidInput if it is missing or malformed
    public Secret requireSecret(String value) {
        boolean token = settings.provider() instanceof DnsSettings.Cloudflare;
        if (token
                ? value.matches("[!-~]+")
                : value.matches("[A-Za-z0-9+/]+={0,2}") && value.length() % 4 == 0) {
            return Secret.of(value);
        }
        throw new BeltException.InvalidInput(
                        YamlProblem.BAD_VALUE,
                        where
                                + ": the variable "
                                + variable
                                + (value.isEmpty() ? " is not set" : " is malformed"))
                .withDetail(
                        "export it with "
                                + (token
                                        ? "the Cloudflare API token"
                                        : "the Base64 secret of the TSIG key"));
    }
}
