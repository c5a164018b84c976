package belt.operations.applications.compose;

import belt.core.yaml.YamlNode;
import belt.model.scale.Autoscale;
import belt.model.schedule.Cron;
import belt.model.schedule.Schedule;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// What may stand below `x-belt`: the things for which compose has no word. Docker's tools pass over the key.
final class ExtensionKeys {
    static final String KEY = "x-belt";

    private static final Shape CRON =
            part ->
                    part.read(text -> {
                        Cron.parse(text);
                        return text;
                    });

    private static final Shape SCHEDULE =
            Shape.keys(
                    Map.of(
                            "cron", CRON,
                            "timezone", part -> part.read(text -> Schedule.zone(text).getId()),
                            "overlap",
                                    part ->
                                            part.read(
                                                    text -> Schedule.Overlap.parse(text).word())));

    /// The values depend on each other and on the service, and are checked with it.
    private static final Shape AUTOSCALE =
            Shape.keys(
                    Autoscale.KEYS.stream()
                            .collect(
                                    Collectors.toMap(
                                            key -> key, _ -> part -> part.read(text -> text))));

    static final Shape SERVICE =
            Shape.keys(
                    Map.of(
                            "autoscale",
                            ExtensionKeys::autoscale,
                            "schedule",
                            ExtensionKeys::schedule,
                            "routes",
                            RouteKeys.ROUTES,
                            "acme",
                            RouteKeys.ACME));

    private static final Shape BACKUP =
            Shape.keys(
                    Map.<String, Shape>ofEntries(
                            Map.entry("repository", part -> part.read(ExtensionKeys::repository)),
                            Map.entry("password", Shape.TEXT),
                            Map.entry("credentials", Shape.TEXT),
                            Map.entry("before", Shape.TEXT),
                            Map.entry("before_timeout", Shape.DURATION),
                            Map.entry("pause", Shape.FLAG),
                            Map.entry("max_pause", Shape.DURATION),
                            Map.entry("timeout", Shape.DURATION),
                            Map.entry("keep", ExtensionKeys::keep),
                            Map.entry("drill", CRON),
                            Map.entry("drill_timeout", Shape.DURATION),
                            Map.entry("schedule", ExtensionKeys::schedule),
                            Map.entry("recover", ExtensionKeys::recover)));

    static final Shape VOLUME =
            Shape.keys(
                    Map.of(
                            "claim",
                            Shape.FLAG,
                            "overlap",
                            Shape.FLAG,
                            "backup",
                            ExtensionKeys::backup));

    private ExtensionKeys() {}

    private static Object autoscale(YamlNode part) {
        Object autoscale = AUTOSCALE.read(part);
        part.require(part.entries(List.of()), "max");
        return autoscale;
    }

    static Object backup(YamlNode part) {
        Object backup = BACKUP.read(part);
        List.of("repository", "password")
                .forEach(key -> part.require(part.entries(List.of()), key));
        return backup;
    }

    private static Object recover(YamlNode part) {
        Object recover =
                Shape.keys(Map.of("max_age", Shape.DURATION, "after", Shape.DURATION)).read(part);
        part.require(part.entries(List.of()), "max_age");
        return recover;
    }

    private static String repository(String text) {
        if (!text.matches("/.+|[a-z0-9]+:.+")) {
            throw new IllegalArgumentException(
                    "expected a directory on the nodes or a restic repository, such as s3:https://HOST/BUCKET");
        }
        return text;
    }

    private static Object schedule(YamlNode part) {
        if (!part.isMapping()) {
            return Map.of("cron", CRON.read(part));
        }
        part.require(part.entries(List.of()), "cron");
        return SCHEDULE.read(part);
    }

    private static Object keep(YamlNode part) {
        return part.isMapping()
                ? Shape.keys(
                                Map.of(
                                        "last",
                                        Shape.COUNT,
                                        "daily",
                                        Shape.COUNT,
                                        "weekly",
                                        Shape.COUNT,
                                        "monthly",
                                        Shape.COUNT))
                        .read(part)
                : Shape.COUNT.read(part);
    }
}
