package belt.http.swarm.node;

import belt.core.ClaimLabel;
import belt.http.server.Exchange;
import belt.model.route.Acme;
import belt.model.route.Route;
import belt.model.scale.Autoscale;
import belt.model.schedule.Schedule;
import belt.model.setting.ServiceSettings;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Keeps the `belt.*` labels of an object when a client that does not know them replaces all labels.
public final class BeltLabels {
    private static final String PREFIX = "belt.";

    /// `x-belt` numbers its routes, and the same file may add named ones as labels.
    private static final Pattern NUMBERED_ROUTE =
            Pattern.compile(Pattern.quote(Route.PREFIX) + "[0-9]+\\..*");

    /// The prefixes of settings that consist of several labels. A client that sends one of them replaces the whole setting.
    private static final List<String> COMPOUND =
            List.of(Route.PREFIX, Acme.PREFIX, Autoscale.PREFIX, Schedule.CRON);

    private BeltLabels() {}

    /// The labels to store for a node or the cluster. belt and the `docker` command both edit the spec that they have read, so a label
    /// that they omit was removed on purpose.
    public static Map<String, String> afterUpdate(
            Exchange exchange, Map<String, String> stored, Map<String, String> sent) {
        return ClientKind.of(exchange) == ClientKind.OTHER ? merge(stored, sent) : sent;
    }

    /// The labels that were sent, plus the stored settings that they do not mention.
    public static Map<String, String> merge(Map<String, String> stored, Map<String, String> sent) {
        Set<String> mentioned =
                sent.keySet().stream().map(BeltLabels::setting).collect(Collectors.toSet());
        var merged = new HashMap<>(sent);
        stored.forEach((label, value) -> {
            if (label.startsWith(PREFIX) && !mentioned.contains(setting(label))) {
                merged.put(label, value);
            }
        });
        // A file that lists some claims as a label does not list those that belt added.
        var claims = new LinkedHashSet<>(new ServiceSettings(stored).claims().volumes());
        if (!new ServiceSettings(merged).claims().volumes().containsAll(claims)) {
            claims.addAll(new ServiceSettings(sent).claims().volumes());
            merged.put(ClaimLabel.NAME, String.join(",", claims));
        }
        return merged;
    }

    private static String setting(String label) {
        return NUMBERED_ROUTE.matcher(label).matches()
                ? NUMBERED_ROUTE.pattern()
                : COMPOUND.stream().filter(label::startsWith).findFirst().orElse(label);
    }
}
