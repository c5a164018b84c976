package belt.operations.diagnosis.why;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.Durations;
import belt.core.Words;
import belt.model.group.GroupLabels;
import belt.model.state.GroupPolicy;
import belt.model.state.GroupStatus;
import belt.operations.machines.machine.StoredGroups;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// What the controller of groups has to say.
record GroupReasons(GroupPolicy rules, GroupStatus status, Instant now) {
    static GroupReasons of(ClusterClient client, Instant now) {
        StoredGroups groups = StoredGroups.of(client);
        return new GroupReasons(groups.policy(), groups.status(), now);
    }

    /// @param name its pattern, or what comes before the first bracket of that
    Optional<Explanation> findGroup(String name, Supplier<List<NodeSummary>> nodes) {
        return rules.groups().stream()
                .filter(group ->
                        group.pattern().equals(name) || group.pattern().startsWith(name + "["))
                .findFirst()
                .map(group -> {
                    Set<String> names = Set.copyOf(group.names());
                    long ready =
                            nodes.get().stream()
                                    .filter(node -> node.ready() && names.contains(node.hostname()))
                                    .count();
                    return new Explanation(
                            "group",
                            group.pattern(),
                            Words.count((int) ready, "ready node")
                                    + ", min "
                                    + group.min()
                                    + ", max "
                                    + group.max(),
                            of(group),
                            List.of(),
                            status.runs(now)
                                    ? "belt events --filter type=group --since 1h"
                                    : start());
                });
    }

    private String start() {
        return rules.controller() == GroupPolicy.Controller.SERVICE
                ? "belt why " + GroupLabels.SERVICE
                : "belt cluster autoscale";
    }

    private List<String> of(GroupPolicy.MachineGroup group) {
        if (!status.runs(now)) {
            return List.of("no controller is running: " + start());
        }
        var lines = new ArrayList<>(status.of(group.pattern()));
        if (status.isOverdue(now)) {
            lines.add(
                    "the controller was last seen "
                            + Duration.between(status.seen(), now).toSeconds()
                            + " s ago and may have exited: "
                            + start());
        }
        return lines;
    }

    /// For a task that finds no node.
    List<String> ofAll() {
        return rules.groups().stream()
                .flatMap(group ->
                        (of(group).isEmpty()
                                        ? List.of(
                                                "has not determined yet that a new machine could run the task (min "
                                                        + group.min()
                                                        + ", max "
                                                        + group.max()
                                                        + ")")
                                        : of(group))
                                .stream().map(line -> named(group, line)))
                .toList();
    }

    /// For a node that is down.
    List<String> ofNode(String name) {
        return rules.groups().stream()
                .filter(group -> group.names().contains(name))
                .flatMap(group ->
                        (of(group).isEmpty()
                                        ? List.of(
                                                "a node is replaced after it has been down for "
                                                        + Durations.text(rules.down())
                                                        + ", or immediately if its machine is stopped or deleted; drained and paused nodes are not replaced")
                                        : of(group))
                                .stream().map(line -> named(group, line)))
                .toList();
    }

    private static String named(GroupPolicy.MachineGroup group, String line) {
        return "group " + group.pattern() + ": " + line;
    }
}
