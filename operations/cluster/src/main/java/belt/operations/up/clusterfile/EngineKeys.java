package belt.operations.up.clusterfile;

import belt.core.Secret;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.net.ProxyVariables;
import belt.provision.EngineOptions;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads the key `engine`, which has the `--engine-…` options of `belt machine create`.
final class EngineKeys {
    static final String KEY = "engine";

    private EngineKeys() {}

    /// @param shared the key at the top of the file
    /// @param own the key of a group, whose entries replace the shared ones
    static EngineOptions read(@Nullable YamlNode shared, @Nullable YamlNode own) {
        var keys = new TreeMap<String, YamlNode>();
        if (shared != null) {
            keys.putAll(ClusterFileKeys.ENGINE.entries(shared));
        }
        if (own != null && own.isMapping()) {
            keys.putAll(ClusterFileKeys.ENGINE.entries(own));
        }
        var settings = new TreeMap<String, Object>();
        var variables = new TreeMap<String, Secret>();
        keys.forEach((key, node) -> {
            switch (key) {
                case "registry-mirrors" ->
                        settings.put(
                                key, node.elements().stream().map(EngineKeys::mirror).toList());
                case "insecure-registries" ->
                        settings.put(key, node.elements().stream().map(YamlNode::text).toList());
                case "labels" ->
                        settings.put(
                                key,
                                node.texts().entrySet().stream()
                                        .map(label -> label.getKey() + "=" + label.getValue())
                                        .sorted()
                                        .toList());
                case "env" ->
                        node.texts()
                                .forEach((name, value) ->
                                        variables.put(
                                                name.toLowerCase(Locale.ROOT),
                                                variable(node, name, value)));
                case "options" ->
                        node.entries(List.of())
                                .forEach((name, value) -> settings.put(name, option(name, value)));
                default -> settings.put(key, node.text());
            }
        });
        settings.values().removeIf(List.of()::equals);
        return new EngineOptions(settings, new ProxyVariables(variables), true);
    }

    private static String mirror(YamlNode node) {
        if (node.text().contains("@")) {
            throw node.bad(
                    YamlProblem.BAD_VALUE, "the URL of a registry mirror cannot contain a login");
        }
        return node.read(url -> {
            if (!url.matches("https?://[^\\s/?#][^\\s?#]*")) {
                throw new IllegalArgumentException(
                        "expected a URL such as https://mirror.example.com");
            }
            return url;
        });
    }

    private static Secret variable(YamlNode node, String name, String value) {
        if (!name.matches("(?i)(https?|no)_proxy")) {
            throw node.bad(
                    YamlProblem.BAD_VALUE,
                    name + " is not one of HTTP_PROXY, HTTPS_PROXY or NO_PROXY");
        }
        if (value.contains("@")) {
            throw node.bad(
                            YamlProblem.BAD_VALUE,
                            name
                                    + " contains a login, which everyone who can read the cluster would see")
                    .withDetail(
                            "set this proxy in "
                                    + ProxyVariables.SYSTEM_FILE
                                    + " on the machines instead");
        }
        if (!value.matches("[\\w.,:/*%\\[\\]-]*")) {
            throw node.bad(
                    YamlProblem.BAD_VALUE,
                    name
                            + " is '"
                            + value
                            + "', expected a URL or a comma-separated list of hosts, without spaces");
        }
        return Secret.of(value);
    }

    private static Object option(String name, YamlNode node) {
        if (ClusterFileKeys.ENGINE.names().contains(name)) {
            throw node.bad(YamlProblem.BAD_VALUE, name + " belongs directly under " + KEY);
        }
        EngineOptions.findRefusal(name, value(node))
                .ifPresent(why -> {
                    throw node.bad(YamlProblem.BAD_VALUE, why);
                });
        // The engine accepts only strings there, even for max-file.
        return name.equals("log-opts") ? new TreeMap<>(node.texts()) : value(node);
    }

    private static Object value(YamlNode node) {
        if (node.isMapping()) {
            var members = new TreeMap<String, Object>();
            node.entries(List.of()).forEach((name, member) -> members.put(name, value(member)));
            return members;
        }
        if (node.isList()) {
            return node.elements().stream().map(EngineKeys::value).toList();
        }
        if (node.isNull()) {
            throw node.bad(YamlProblem.BAD_VALUE, node.key() + " has no value");
        }
        String text = node.text();
        if (node.isPlain() && text.matches("true|false")) {
            return Boolean.valueOf(text);
        }
        return node.isPlain() && text.matches("-?\\d{1,18}") ? Long.valueOf(text) : text;
    }
}
