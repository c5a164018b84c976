package belt.operations.up.clusterfile;

import belt.core.Secret;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.health.AlertReceiver;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A webhook or the heartbeat under the key `alerts`. Errors never repeat the URL.
///
/// @param url a URL, or `${NAME}` for an environment variable
/// @param where the place in the file, for messages
public record AlertEntry(String name, AlertReceiver.Format format, Secret url, String where) {
    static final String KEY = "alerts";
    private static final String HEARTBEAT = "heartbeat";
    private static final int MAX_NAME = 64;
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    /// The environment variable that holds the URL.
    public Optional<String> variable() {
        return Optional.of(VARIABLE.matcher(url.reveal()))
                .filter(Matcher::matches)
                .map(match -> match.group(1));
    }

    static List<AlertEntry> read(@Nullable YamlNode alerts) {
        Map<String, YamlNode> keys =
                alerts == null
                        ? Map.of()
                        : mapping(alerts, ClusterFileKeys.ALERTS.names(), "webhooks or heartbeat");
        var entries = new ArrayList<AlertEntry>();
        Optional.ofNullable(keys.get("webhooks"))
                .ifPresent(webhooks ->
                        mapping(webhooks, List.of(), "a name for each webhook")
                                .forEach((name, node) -> entries.add(webhook(name, node))));
        Optional.ofNullable(keys.get(HEARTBEAT))
                .ifPresent(url -> entries.add(of(HEARTBEAT, AlertReceiver.Format.HEARTBEAT, url)));
        return entries;
    }

    private static Map<String, YamlNode> mapping(
            YamlNode node, List<String> known, String expected) {
        if (!node.isMapping() && !node.isNull()) {
            throw node.bad(YamlProblem.BAD_VALUE, "expected a mapping with " + expected);
        }
        return known.isEmpty() ? node.entries(known) : node.entriesBesides("x-", known);
    }

    private static AlertEntry webhook(String name, YamlNode node) {
        if (!name.matches(ClusterFileReader.NAME)
                || name.length() > MAX_NAME
                || name.equals(HEARTBEAT)) {
            throw node.bad(
                    YamlProblem.BAD_VALUE,
                    "a webhook's name has up to "
                            + MAX_NAME
                            + " letters, digits, - and _, and cannot be heartbeat");
        }
        Map<String, YamlNode> keys =
                mapping(node, ClusterFileKeys.WEBHOOK.names(), "url and an optional format");
        YamlNode format = keys.get("format");
        return of(
                name,
                format == null ? AlertReceiver.Format.JSON : format.read(AlertEntry::parseFormat),
                node.require(keys, "url"));
    }

    private static AlertEntry of(String name, AlertReceiver.Format format, YamlNode url) {
        var entry = new AlertEntry(name, format, Secret.of(url.text()), url.where());
        if (entry.variable().isEmpty() && AlertReceiver.parseUrl(entry.url).isEmpty()) {
            throw url.bad(
                    YamlProblem.BAD_VALUE,
                    "the URL of " + name + " must be an http:// or https:// URL, or ${VARIABLE}");
        }
        return entry;
    }

    private static AlertReceiver.Format parseFormat(String text) {
        return AlertReceiver.Format.valueOf(
                ClusterFileKeys.WEBHOOK_FORMAT.parse(text).toUpperCase(Locale.ROOT));
    }
}
