package belt.operations.applications.deploy;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.model.route.Route;
import belt.operations.access.api.Apis;
import belt.operations.applications.adoption.Adopter;
import belt.operations.applications.adoption.Adoption;
import belt.operations.applications.image.ImageBuilds;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.claim.VolumeEdits;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackRun;
import belt.operations.applications.stack.release.Predecessors;
import belt.operations.applications.stack.release.RollbackPlanner;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.state.Access;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Has the leader judge plans, and adds the checks that need this computer or the nodes' own APIs.
/// Only the resulting {@link Deployment} executes them, so no command can skip a check.
public final class Deployer {
    /// What the command does to the nodes before it deploys.
    ///
    /// @param forecast has its changes of nodes; null for a new cluster
    /// @param change whether nodes join, start, are upgraded or get new engine settings; checks that depend on them are then postponed
    public record Nodes(@Nullable Forecast forecast, boolean change) {
        public boolean exist() {
            return forecast != null;
        }
    }

    private final RecoveryCheck recovery;
    private final Apis apis;
    private final DeploymentOperations leader;
    private final Reporter out;
    private final Access access;
    private final Risks risks;
    private final ImageBuilds builds;
    private final Supplier<StackRun> runs;
    private final Supplier<Adopter> adopter;

    public Deployer(
            RecoveryCheck recovery,
            DeploymentOperations leader,
            Reporter out,
            Access access,
            Risks risks,
            ImageBuilds builds,
            Supplier<StackRun> runs,
            Supplier<Adopter> adopter) {
        this.adopter = adopter;
        this.recovery = recovery;
        this.apis = leader.apis();
        this.leader = leader;
        this.out = out;
        this.access = access;
        this.risks = risks;
        this.builds = builds;
        this.runs = runs;
    }

    /// Checks and executes a plan that needs no further confirmation.
    public void deploy(StackPlan plan) throws InterruptedException {
        check(plan).execute(plan, List.of());
    }

    /// For a plan that comes from no Compose file.
    public Deployment check(StackPlan plan) throws InterruptedException {
        return check(List.of(plan), Forecast.of(apis.recentManager()));
    }

    /// For plans that come from no Compose file.
    ///
    /// @param forecast has the command's changes of nodes
    public Deployment check(List<StackPlan> plans, Forecast forecast) throws InterruptedException {
        return check(plans, List.of(), List.of(), Map.of(), new Nodes(forecast, false));
    }

    public Deployment check(StackPlan plan, StackSpec stack) throws InterruptedException {
        Collection<ServiceSpec> defined = stack.services().values();
        recovery.check(defined);
        return check(
                List.of(plan),
                defined,
                stack.source().inactiveRoutes(),
                stack.source().builds(),
                new Nodes(Forecast.of(apis.recentManager()), false));
    }

    /// Changes nothing.
    ///
    /// @param plans in the order of execution
    /// @param defined the services of the files, including the unchanged ones
    /// @param inactiveRoutes the routes of the services whose profiles are not enabled
    /// @param sources the builds of the files by service name, including those whose images exist
    /// @throws BeltException if the cluster would reject a step
    public Deployment check(
            List<StackPlan> plans,
            Collection<ServiceSpec> defined,
            List<Route> inactiveRoutes,
            Map<String, ServiceBuild> sources,
            Nodes nodes)
            throws InterruptedException {
        var all = new StackPlan("", plans.stream().flatMap(plan -> plan.steps().stream()).toList());
        Adoption.findIn(all).ifPresent(adoption -> adoption.requireWhole(all));
        Forecast forecast = nodes.forecast();
        var proposals =
                new Proposals(
                        plans,
                        defined,
                        inactiveRoutes,
                        forecast == null ? Map.of() : Predecessors.of(apis.recentManager(), plans),
                        forecast == null ? null : forecast.asDryRun(!access.writes()));
        var deployment =
                new Deployment(
                        proposals,
                        runs.get(),
                        nodes,
                        leader,
                        adopter,
                        new Consent(apis, out, risks),
                        risks);
        if (forecast == null) {
            deployment.judge();
            return deployment;
        }
        ClusterClient manager = apis.recentManager();
        manager.services().requireSupport(all.services().toList());
        if (!nodes.change() && all.changes()) {
            manager.deployments().requireSupport();
        }
        deployment.judge();
        for (StackPlan plan : plans) {
            new VolumeEdits(apis).check(plan);
            if (plan.isRollback()) {
                RollbackPlanner.requireSameData(
                        plan.stack(), deployment.relocation().reassignments());
            }
        }
        if (!nodes.change()) {
            ResticCheck.require(manager, defined);
            builds.check(all.builds());
        }
        deployment.noteLostVariables(LostVariables.find(manager, all.services().toList(), sources));
        return deployment;
    }
}
