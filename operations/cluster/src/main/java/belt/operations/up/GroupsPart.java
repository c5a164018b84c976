package belt.operations.up;

import belt.model.ServiceSpec;
import belt.model.group.GroupLabels;
import belt.model.state.GroupPolicy;
import belt.model.state.GroupStatus;
import belt.operations.access.api.Apis;
import belt.operations.machines.machine.StoredGroups;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.cluster.MachineListing;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The part of `belt up` for groups that heal and scale.
public record GroupsPart(
        MachineListing listing, Apis apis, BudgetCheck budget, Controllers controllers) {

    /// Looks up the credentials that a controller needs.
    @FunctionalInterface
    interface Controllers {
        ControllerService of(ClusterFile file, boolean recovers) throws InterruptedException;
    }

    /// The file with the machines that its groups have now, or must have.
    ///
    /// @param save whether the inventory may be brought up to date: only with the lock
    public ClusterFile sized(ClusterFile file, boolean save) {
        return file.rules().groups().isEmpty()
                ? file
                : file.sized(
                        listing.refreshed(save).stream()
                                .map(Machine::name)
                                .collect(Collectors.toSet()));
    }

    List<UpStep> steps(ClusterFile file, CurrentState now, Collection<ServiceSpec> defined)
            throws InterruptedException {
        GroupRules rules = file.rules();
        Optional<StoredGroups> cluster =
                now.nodes().isEmpty()
                        ? Optional.empty()
                        : Optional.of(StoredGroups.of(apis.recentManager()));
        if (!rules.groups().isEmpty() && !UpPlanner.isOutOfSight(file, now)) {
            budget.require(
                    rules,
                    cluster.map(StoredGroups::policy).map(GroupRules::of).orElse(GroupRules.NONE));
        }
        var steps = new ArrayList<>(stored(rules, cluster));
        if (rules.service()) {
            boolean recovers =
                    Stream.concat(
                                    defined.stream(),
                                    now.services().values().stream()
                                            .map(CurrentState.PresentService::live))
                            .anyMatch(spec -> spec.settings().recovery().isPresent());
            var service = controllers.of(file, recovers);
            List<String> lacking = service.lacking(file, now);
            if (!lacking.isEmpty() || !service.isCurrent(now)) {
                steps.add(new UpStep.RunController(service, lacking, !rules.groups().isEmpty()));
            }
        } else if (now.services().containsKey(GroupLabels.SERVICE)) {
            steps.addFirst(new UpStep.EndController());
        }
        return steps;
    }

    /// @param cluster empty if it does not exist yet
    private static List<UpStep> stored(GroupRules rules, Optional<StoredGroups> cluster) {
        boolean same =
                rules.toPolicy().equals(cluster.map(StoredGroups::policy).orElse(GroupPolicy.NONE));
        GroupStatus status =
                cluster.filter(_ -> !rules.groups().isEmpty())
                        .map(StoredGroups::status)
                        .orElse(GroupStatus.NONE);
        return same && status.equals(status.forgiven())
                ? List.of()
                : List.of(new UpStep.SetGroups(rules, same));
    }
}
