package belt.operations.up.clusterfile;

import belt.model.state.GroupPolicy;
import java.time.Duration;
import java.util.List;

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
    public static final String NO_BUDGET = GroupPolicy.NO_BUDGET;

    /// No groups, and the defaults.
    public static final GroupRules NONE = of(GroupPolicy.NONE);

    public GroupRules {
        groups = List.copyOf(groups);
    }

    public static GroupRules of(GroupPolicy policy) {
        return new GroupRules(
                policy.groups().stream().map(Group::of).toList(),
                policy.controller() == GroupPolicy.Controller.SERVICE,
                policy.budget(),
                policy.replacements(),
                policy.down(),
                policy.idle());
    }

    /// The form that the cluster stores. Times are whole seconds.
    public GroupPolicy toPolicy() {
        if (groups.isEmpty()) {
            return GroupPolicy.NONE;
        }
        return new GroupPolicy(
                groups.stream().map(Group::toPolicy).toList(),
                service ? GroupPolicy.Controller.SERVICE : GroupPolicy.Controller.FOREGROUND,
                budget,
                replacements,
                Duration.ofSeconds(down.toSeconds()),
                Duration.ofSeconds(idle.toSeconds()));
    }
}
