package belt.operations.up;

import belt.client.ClusterClient;
import belt.model.group.GroupLabels;
import belt.operations.access.AccessWiring;
import belt.operations.applications.group.GroupStatus;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The part of `belt up` for groups that heal and scale.
public final class GroupsPart {
    private GroupsPart() {}

    /// The file with the machines that its groups have now, or must have.
    ///
    /// @param save whether the inventory may be brought up to date: only with the lock
    public static ClusterFile sized(ClusterFile file, ClusterContext context, boolean save) {
        return file.rules().groups().isEmpty()
                ? file
                : file.sized(
                        new WorkspaceWiring(context)
                                .listing().refreshed(save).stream()
                                        .map(Machine::name)
                                        .collect(Collectors.toSet()));
    }

    static List<UpStep> steps(ClusterFile file, CurrentState now, ClusterContext context)
            throws InterruptedException {
        GroupRules rules = file.rules();
        var steps =
                new ArrayList<>(
                        stored(
                                rules,
                                now.nodes().isEmpty()
                                        ? Map.of()
                                        : new AccessWiring(context)
                                                .apis()
                                                .manager()
                                                .client()
                                                .cluster()
                                                .inspect()
                                                .labels()));
        if (rules.service()) {
            var service = new ControllerService(context, rules);
            List<String> lacking = service.lacking(file, now);
            if (!lacking.isEmpty() || !service.isCurrent(now)) {
                steps.add(new UpStep.RunController(rules, lacking));
            }
        } else if (now.services().containsKey(GroupLabels.SERVICE)) {
            steps.addFirst(new UpStep.EndController());
        }
        return steps;
    }

    /// @param labels the cluster's
    private static List<UpStep> stored(GroupRules rules, Map<String, String> labels) {
        boolean same = rules.text().equals(labels.getOrDefault(GroupLabels.RULES, ""));
        GroupStatus status = GroupStatus.in(labels);
        return same && (rules.groups().isEmpty() || status.equals(status.forgiven()))
                ? List.of()
                : List.of(new UpStep.SetGroups(rules, same));
    }

    static void store(GroupRules rules, ClusterClient manager) {
        manager.cluster()
                .change(spec -> {
                    if (rules.groups().isEmpty()) {
                        return spec.withoutLabel(GroupLabels.RULES)
                                .withoutLabel(GroupLabels.STATUS)
                                .withoutLabel(GroupLabels.DECISION);
                    }
                    return spec.withLabel(GroupLabels.RULES, rules.text())
                            .withLabel(
                                    GroupLabels.STATUS,
                                    GroupStatus.in(spec.labels()).forgiven().text());
                });
    }
}
