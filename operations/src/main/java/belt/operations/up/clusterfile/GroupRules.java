package belt.operations.up.clusterfile;

import belt.client.JsonObject;
import belt.model.group.GroupLabels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A file's groups with `min` or `max`, and its key `autoscale`. `belt up` stores them in the cluster, where the controller reads them.
///
/// @param service whether the controller runs on a manager; else somebody starts it
/// @param budget for the machines of all groups together, `50/month`; {@link #NO_BUDGET} for any cost
/// @param replacements how many dead machines are removed in an hour
/// @param down how long a node is down before it is dead, while its provider says that its machine runs
/// @param idle how long a machine is not needed before it goes
public record GroupRules(
        List<Group> groups,
        boolean service,
        String budget,
        int replacements,
        Duration down,
        Duration idle) {
    public static final String NO_BUDGET = "none";

    /// No groups, and the defaults.
    public static final GroupRules NONE =
            new GroupRules(
                    List.of(), false, NO_BUDGET, 5, Duration.ofMinutes(5), Duration.ofMinutes(10));

    /// JSON may have these characters as they are; YAML may not, or takes them for the end of a line.
    private static final Pattern NOT_YAML =
            Pattern.compile("[\\x7f-\\x9f\\x{2028}\\x{2029}\\x{feff}\\x{fffe}\\x{ffff}]");

    public GroupRules {
        groups = List.copyOf(groups);
    }

    /// @param labels the cluster's
    public static GroupRules in(Map<String, String> labels) {
        String text = labels.getOrDefault(GroupLabels.RULES, "");
        return text.isEmpty()
                ? NONE
                : ClusterFileReader.rules("the cluster's label " + GroupLabels.RULES, text);
    }

    /// As the cluster stores them: a part of a file, in JSON. Empty without groups.
    public String text() {
        return groups.isEmpty()
                ? ""
                : NOT_YAML.matcher(json())
                        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }

    private String json() {
        return JsonObject.empty()
                .put(groups.stream().map(Group::json).toList(), "machines")
                .put(service ? "service" : "foreground", "autoscale", "controller")
                .put(budget, "autoscale", "budget")
                .put(replacements, "autoscale", "replacements")
                .put(down.toSeconds() + "s", "autoscale", "down")
                .put(idle.toSeconds() + "s", "autoscale", "idle")
                .toString();
    }
}
