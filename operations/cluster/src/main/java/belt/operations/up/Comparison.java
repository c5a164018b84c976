package belt.operations.up;

import belt.model.Dialect;
import belt.operations.applications.deploy.Deployer;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The differences between a cluster's file, with the compose files that it names, and the current state.
///
/// @param currentState the current state without the compose files' stack
/// @param steps the steps from there to what the file asks for
/// @param stacks the same for the compose files
/// @param stacksFirst whether a service of the file gets a port that one of a stack releases
/// @param waiting services that match the file and do not run yet
/// @param whole whether this is all; else the rest shows once the steps are done
/// @param risks what the steps put at risk
public record Comparison(
        CurrentState currentState,
        List<UpStep> steps,
        List<StackPlan> stacks,
        boolean stacksFirst,
        List<PlannedChange> waiting,
        boolean whole,
        UpRisks risks) {
    public Comparison {
        steps = List.copyOf(steps);
        stacks = List.copyOf(stacks);
        waiting = List.copyOf(waiting);
    }

    /// Whether everything is as the files say, though it may not run yet.
    public boolean isEmpty() {
        return steps.isEmpty() && stacks.stream().noneMatch(StackPlan::changes);
    }

    /// Whether a project is deployed for the first time to an existing server whose containers are not known yet.
    public boolean mayAdopt() {
        return currentState.nodes().isEmpty()
                && steps.stream()
                        .anyMatch(step ->
                                step instanceof UpStep.Provision provision
                                        && Nodes.isExternal(provision.group().provider()))
                && stacks.stream()
                        .flatMap(StackPlan::services)
                        .anyMatch(spec -> spec.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE));
    }

    /// What the steps do to the nodes before services are deployed.
    Deployer.Nodes nodes() {
        boolean change = steps.stream().anyMatch(Comparison::changesNodes);
        Forecast forecast = whole ? risks.forecast() : null;
        return new Deployer.Nodes(
                forecast == null
                        ? null
                        : forecast.provisional(
                                change
                                        || steps.stream()
                                                .anyMatch(UpStep.ConfigureDns.class::isInstance)),
                change);
    }

    private static boolean changesNodes(UpStep step) {
        return step instanceof UpStep.Provisioning
                || step instanceof UpStep.StartMachines
                || step instanceof UpStep.ConfigureEngines
                || step instanceof UpStep.InitCluster
                || step instanceof UpStep.Join;
    }

    /// The plans of the stacks and of the file's own services, in the order of execution.
    List<StackPlan> servicePlans() {
        var plans = new ArrayList<>(stacks);
        plans.addAll(stacksFirst ? plans.size() : 0, UpStep.deployments(steps).toList());
        return plans;
    }

    public List<PlannedChange> planned() {
        return Stream.concat(
                        steps.stream().flatMap(step -> step.lines().stream()),
                        ComposePart.planned(stacks).stream())
                .map(PlannedChange::aligned)
                .toList();
    }
}
