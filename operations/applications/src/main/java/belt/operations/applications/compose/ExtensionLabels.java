package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.model.route.Acme;
import belt.model.route.Route;
import belt.model.route.RouteLabels;
import belt.model.scale.Autoscale;
import belt.model.schedule.Schedule;
import belt.operations.workspace.file.FileProblem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Converts the keys below a service's `x-belt` to labels. The cluster reads the labels, so any client can set them.
///
/// @param service its name in the file
record ExtensionLabels(Namespace names, String service, JsonObject extension) {
    /// @throws BeltException.InvalidInput if routes contradict each other, or refer to a file that is not defined
    Map<String, String> convert() {
        var labels = new TreeMap<String, String>();
        labels.put(Schedule.CRON, extension.text("schedule", "cron"));
        labels.put(Schedule.TIMEZONE, extension.text("schedule", "timezone"));
        labels.put(Schedule.OVERLAP, extension.text("schedule", "overlap"));
        Autoscale.KEYS.forEach(
                key -> labels.put(Autoscale.PREFIX + key, extension.text("autoscale", key)));
        labels.values().removeIf(String::isEmpty);
        labels.putAll(routes());
        return labels;
    }

    private Map<String, String> routes() {
        var labels = new TreeMap<String, String>();
        List<JsonObject> routes = extension.objects("routes");
        for (int i = 0; i < routes.size(); i++) {
            String prefix = Route.PREFIX + (i + 1) + ".";
            routes.get(i).textMap().forEach((key, value) -> labels.put(prefix + key, value));
        }
        extension.textMap("acme").forEach((key, value) -> labels.put(Acme.PREFIX + key, value));
        labels.replaceAll((label, value) ->
                RouteLabels.namesSecret(label)
                        ? fileName("secrets", value)
                        : RouteLabels.namesConfig(label) ? fileName("configs", value) : value);
        try {
            Route.of(labels);
        } catch (IllegalArgumentException e) {
            throw names.invalidService(
                    FileProblem.CANNOT_RUN, service, String.valueOf(e.getMessage()));
        }
        return labels;
    }

    private String fileName(String section, String key) {
        if (!names.stack().isEmpty() && !names.compose().content().has(section, key)) {
            throw names.invalidService(
                            FileProblem.CANNOT_RUN,
                            service,
                            "its routes need a file that is not defined under " + section)
                    .withDetail(
                            "set certificate, key and basic_auth to secret names, and root to a config name");
        }
        return names.name(section, key);
    }
}
