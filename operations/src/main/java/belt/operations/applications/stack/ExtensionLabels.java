package belt.operations.applications.stack;

import belt.client.JsonObject;
import belt.model.scale.Autoscale;
import belt.model.schedule.Schedule;
import java.util.LinkedHashMap;
import java.util.Map;

/// The keys below a service's `x-belt` as labels of the service. The cluster reads the labels, so any client can set them.
final class ExtensionLabels {
    private ExtensionLabels() {}

    /// @param service its long form
    static Map<String, String> of(JsonObject service) {
        var labels = new LinkedHashMap<String, String>();
        JsonObject schedule = service.object("x-belt", "schedule");
        put(labels, Schedule.CRON, schedule.text("cron"));
        put(labels, Schedule.TIMEZONE, schedule.text("timezone"));
        put(labels, Schedule.OVERLAP, schedule.text("overlap"));
        JsonObject autoscale = service.object("x-belt", "autoscale");
        Autoscale.KEYS.forEach(key -> put(labels, Autoscale.PREFIX + key, autoscale.text(key)));
        return labels;
    }

    private static void put(Map<String, String> labels, String name, String value) {
        if (!value.isEmpty()) {
            labels.put(name, value);
        }
    }
}
