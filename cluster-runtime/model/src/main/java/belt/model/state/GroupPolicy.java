package belt.model.state;

import belt.core.NodePattern;
import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The autoscaled groups and the `autoscale` settings of `belt.yaml`, as `belt up` last applied them.
///
/// @param budget as the operator wrote it, such as `50/month` or `none`
/// @param replacements the number of dead machines that may be removed per hour
/// @param down how long a node must be down to count as dead
/// @param idle how long a machine must be unneeded before it is removed
public record GroupPolicy(
        List<MachineGroup> groups,
        Controller controller,
        String budget,
        int replacements,
        Duration down,
        Duration idle) {
    public static final ResourceType<GroupPolicy> KIND =
            new ResourceType<>(
                    "group-rules", GroupPolicy.class, ResourceAccess.of(Level.READ, Level.ADMIN));

    /// The name of the only resource of this kind.
    public static final String NAME = "current";

    public static final String NO_BUDGET = "none";

    /// No groups, and the default settings.
    public static final GroupPolicy NONE =
            new GroupPolicy(
                    List.of(),
                    Controller.FOREGROUND,
                    NO_BUDGET,
                    5,
                    Duration.ofMinutes(5),
                    Duration.ofMinutes(10));

    /// Where the autoscaler runs.
    public enum Controller {
        FOREGROUND,
        SERVICE
    }

    /// One entry of `machines`. An empty region, image or OS selects the default.
    ///
    /// @param pattern the machines' names, such as `pool[1:9]`; also the name of the group
    /// @param engineOptions the options for Docker Engine as JSON; empty for none
    public record MachineGroup(
            String pattern,
            int min,
            int max,
            String provider,
            String size,
            String region,
            String image,
            String os,
            boolean engine,
            Map<String, String> labels,
            Map<String, String> options,
            String engineOptions) {
        public MachineGroup {
            if (min < 0 || min > max) {
                throw new IllegalArgumentException(
                        "min " + min + " is not between 0 and max " + max);
            }
            labels = Map.copyOf(labels);
            options = Map.copyOf(options);
        }

        /// A group without engine options.
        public MachineGroup(
                String pattern,
                int min,
                int max,
                String provider,
                String size,
                String region,
                String image,
                String os,
                boolean engine,
                Map<String, String> labels,
                Map<String, String> options) {
            this(pattern, min, max, provider, size, region, image, os, engine, labels, options, "");
        }

        /// Every name that a machine of the group can have.
        public List<String> names() {
            return NodePattern.expandAll(List.of(pattern), Integer.MAX_VALUE);
        }
    }

    public GroupPolicy {
        groups = List.copyOf(groups);
    }
}
