package belt.operations.up;

import belt.core.BeltException;
import belt.core.yaml.YamlProblem;
import belt.operations.machines.machine.MachineCreator;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.Group;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.state.Access;
import belt.provider.CreatePlan;
import java.io.File;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Refuses a budget that the autoscaler could not apply because it does not know a price. Groups that the cluster already has are
/// not checked again, so an unchanged file keeps working.
///
/// @param access nothing is checked for `--plan`, which needs no credentials
record BudgetCheck(Access access, Plans plans) {
    /// Plans an order without placing it.
    interface Plans {
        CreatePlan plan(String provider, MachineCreator.MachineRequest request)
                throws InterruptedException;
    }

    void require(GroupRules rules, GroupRules stored) throws InterruptedException {
        if (!access.writes() || rules.budget().equals(GroupRules.NO_BUDGET)) {
            return;
        }
        for (Group group : rules.groups()) {
            if (stored.budget().equals(GroupRules.NO_BUDGET)
                    || stored.service() != rules.service()
                    || stored.groups().stream()
                            .noneMatch(each -> priced(each).equals(priced(group)))) {
                requirePrice(group, rules);
            }
        }
    }

    private static List<Object> priced(Group group) {
        ClusterFile.Machines machines = group.machines();
        return List.of(machines.provider(), machines.size(), machines.region(), machines.options());
    }

    private void requirePrice(Group group, GroupRules rules) throws InterruptedException {
        ClusterFile.Machines machines = group.machines();
        String prices = machines.options().getOrDefault("prices", "");
        if (rules.service() && new File(prices).isFile()) {
            throw new BeltException.InvalidInput(
                            YamlProblem.BAD_VALUE,
                            machines.where()
                                    + ": the controller on a manager cannot read the file "
                                    + prices)
                    .withDetail("specify the prices inline: prices: 'REGION TYPE DOLLARS-AN-HOUR'");
        }
        // A name that exists would cost nothing.
        CreatePlan plan =
                plans.plan(
                        machines.provider(),
                        MachineChanges.request(
                                machines, List.of(machines.names().getFirst() + "-0")));
        if (plan.price().isEmpty()) {
            throw new BeltException.InvalidInput(
                            YamlProblem.BAD_VALUE,
                            machines.where()
                                    + ": the price of "
                                    + group.pattern()
                                    + " is unknown, so it could never grow within the budget of "
                                    + rules.budget())
                    .withDetail(
                            Stream.concat(
                                            plan.notes().stream(),
                                            Stream.of(
                                                    "to limit the group only by its max, set budget: none"))
                                    .collect(Collectors.joining("; ")));
        }
    }
}
