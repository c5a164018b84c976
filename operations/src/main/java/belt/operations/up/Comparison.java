package belt.operations.up;

import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.stack.StackPlan;
import belt.operations.applications.stack.VolumeState;
import belt.operations.machines.MachinesWiring;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterContext;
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

    /// Reads the current state, and finds requests that can never run.
    ///
    /// @param save whether the inventory may be brought up to date: only with the lock
    public static Comparison of(
            ClusterFile file,
            ComposePart compose,
            ClusterContext clusterContext,
            Apis apis,
            boolean save)
            throws InterruptedException {
        CurrentState all =
                StateReader.currentState(file, compose.runsHello(), clusterContext, apis, save);
        CurrentState currentState = compose.besides(all);
        Feasibility.check(file.largest(), currentState);
        CpuCheck.check(file, currentState, clusterContext);
        boolean grows =
                !currentState.nodes().isEmpty()
                        && !currentState.nodes().keySet().containsAll(file.names());
        FileSites.check(
                file,
                currentState,
                grows ? apis.manager().client().nodes().list() : List.of(),
                clusterContext);
        boolean whole = !UpPlanner.isOutOfSight(file, currentState);
        FileClaims claims = FileClaims.of(file, currentState, apis);
        claims.plan().notices().forEach(clusterContext.out()::warn);
        List<UpStep> steps =
                claims.addTo(
                        UpPlanner.plan(
                                claims.file(),
                                currentState,
                                SizeNames.of(file, currentState, clusterContext)));
        PoolCheck.check(file, steps, currentState, clusterContext, apis);
        List<StackPlan> stacks = whole ? compose.plan(apis, all) : List.of();
        var every =
                new ArrayList<>(
                        new FileRules(file, compose, clusterContext).around(steps, all, apis));
        every.addAll(
                0,
                new UnfinishedOrders(
                                new MachinesWiring(clusterContext).creations(Progress.NONE),
                                new MachinesWiring(clusterContext).creator(Progress.NONE))
                        .cancellations(file, currentState, steps));
        if (whole) {
            every.addAll(GroupsPart.steps(file, all, clusterContext));
        }
        return new Comparison(
                currentState,
                every,
                stacks,
                whole && compose.givesPorts(all),
                waiting(compose.allServices(), all),
                whole,
                UpRisks.of(clusterContext, apis, currentState, steps, stacks));
    }

    /// With a cluster that does not exist yet.
    public static Comparison ofNew(ClusterFile file, ComposePart compose, ClusterContext planned)
            throws InterruptedException {
        FileClaims claims = FileClaims.of(file, VolumeState.EMPTY);
        claims.plan().notices().forEach(planned.out()::warn);
        List<UpStep> steps = claims.addTo(UpPlanner.plan(claims.file(), CurrentState.NOTHING));
        PoolCheck.checkNew(file, steps, planned);
        return new Comparison(
                CurrentState.NOTHING,
                Stream.concat(
                                new FileRules(file, compose, planned).aroundNew(steps).stream(),
                                GroupsPart.steps(file, CurrentState.NOTHING, planned).stream())
                        .toList(),
                compose.planNew(),
                false,
                List.of(),
                true,
                UpRisks.NONE);
    }

    private static List<PlannedChange> waiting(List<String> services, CurrentState currentState) {
        var changes = new ArrayList<PlannedChange>();
        for (String name : services) {
            CurrentState.PresentService service = currentState.services().get(name);
            if (service != null && service.running() < service.desired()) {
                changes.add(
                        PlannedChange.update(
                                        "service",
                                        name,
                                        "wait: "
                                                + service.running()
                                                + " of "
                                                + service.desired()
                                                + " tasks run")
                                .aligned());
            }
        }
        return changes;
    }

    /// Whether everything is as the files say, though it may not run yet.
    public boolean isEmpty() {
        return steps.isEmpty() && stacks.stream().noneMatch(StackPlan::changes);
    }

    public List<PlannedChange> planned() {
        return Stream.concat(
                        steps.stream().map(UpStep::planned), ComposePart.planned(stacks).stream())
                .map(PlannedChange::aligned)
                .toList();
    }
}
