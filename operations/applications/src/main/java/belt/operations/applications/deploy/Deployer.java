package belt.operations.applications.deploy;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.model.exposure.Entrances;
import belt.model.route.Route;
import belt.operations.access.api.Apis;
import belt.operations.applications.adoption.Adopter;
import belt.operations.applications.adoption.Adoption;
import belt.operations.applications.image.ImageBuilds;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.stack.MetadataAccess;
import belt.operations.applications.stack.RouteExposure;
import belt.operations.applications.stack.StackPlan;
import belt.operations.applications.stack.StackRun;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.VolumeEdits;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.Access;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Checks plans against the cluster. Only the resulting {@link Deployment} executes them, so no command can skip a check.
public final class Deployer {
    /// What the command does to the nodes before it deploys.
    ///
    /// @param exist false for a new cluster
    /// @param change whether nodes join, start, are upgraded or get new engine settings; checks that depend on them are then postponed
    /// @param joining the number of new nodes
    public record Nodes(boolean exist, boolean change, long joining) {
        public static final Nodes UNCHANGED = new Nodes(true, false, 0);
    }

    private final RecoveryCheck recovery;
    private final Apis apis;
    private final DeploymentOperations leader;
    private final Reporter out;
    private final Access access;
    private final ImageBuilds builds;
    private final Supplier<StackRun> runs;
    private final Supplier<Adopter> adopter;

    public Deployer(
            RecoveryCheck recovery,
            DeploymentOperations leader,
            Reporter out,
            Access access,
            ImageBuilds builds,
            Supplier<StackRun> runs,
            Supplier<Adopter> adopter) {
        this.adopter = adopter;
        this.recovery = recovery;
        this.apis = leader.apis();
        this.leader = leader;
        this.out = out;
        this.access = access;
        this.builds = builds;
        this.runs = runs;
    }

    /// Checks and executes a plan that needs no further confirmation.
    public void deploy(StackPlan plan) throws InterruptedException {
        check(plan).execute(plan, List.of());
    }

    /// For a plan that comes from no Compose file.
    public Deployment check(StackPlan plan) throws InterruptedException {
        return check(plan, StackSpec.ofObjects(Map.of(), Map.of()));
    }

    public Deployment check(StackPlan plan, StackSpec stack) throws InterruptedException {
        Collection<ServiceSpec> defined = stack.services().values();
        recovery.check(defined);
        return check(
                List.of(plan),
                defined,
                stack.source().inactiveRoutes(),
                stack.source().builds(),
                Nodes.UNCHANGED);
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
        Supplier<List<ServiceSummary>> live = List::of;
        if (nodes.exist()) {
            ClusterClient manager = apis.recentManager();
            live = manager.services()::list;
            checkRole(manager, all);
            manager.services().requireSupport(all.services().toList());
            if (all.services().findAny().isPresent()) {
                all.reserveTasks(manager.services().taskBudget().withAddedNodes(nodes.joining()));
            }
            all.checkWriters(manager, out, defined);
            for (StackPlan plan : plans) {
                new VolumeEdits(apis).check(plan);
            }
            if (!nodes.change()) {
                if (all.changes()) {
                    manager.deployments().requireSupport();
                }
                ResticCheck.require(manager, defined);
                PortsInUse.check(manager, all);
                builds.check(all.builds());
            }
        }
        boolean changes = all.services().findAny().isPresent() || !all.removed().isEmpty();
        List<ServiceSummary> cluster =
                changes || defined.stream().anyMatch(RouteExposure::hasProtectedRoute)
                        ? live.get()
                        : List.of();
        List<String> openedRoutes = all.openedRoutes(defined, inactiveRoutes, () -> cluster);
        Entrances entrances =
                Entrances.of(
                        cluster.stream().map(ServiceSummary::spec).toList(),
                        all.services().toList(),
                        all.removed());
        entrances
                .remaining(defined.stream().map(ServiceSpec::name).toList())
                .forEach(out::warnOnce);
        // A rollback asks for its own entrances.
        var opened = new ArrayList<String>();
        if (!all.isRollback()) {
            entrances.opened().stream()
                    .filter(each -> !openedRoutes.contains(each))
                    .forEach(opened::add);
        }
        if (nodes.exist()) {
            opened.addAll(
                    MetadataAccess.opened(apis, all.services().toList(), all.createdNetworks()));
        }
        List<String> lost =
                nodes.exist()
                        ? LostVariables.find(
                                apis.recentManager(), cluster, all.services().toList(), sources)
                        : List.of();
        return new Deployment(
                plans, runs.get(), nodes, leader, adopter, openedRoutes, opened, lost);
    }

    /// Any role may preview a deployment, so a dry run only warns.
    private void checkRole(ClusterClient manager, StackPlan plan) {
        try {
            RoleCheck.require(manager, plan);
        } catch (BeltException.MissingCredentials e) {
            if (access.writes()) {
                throw e;
            }
            out.warnOnce("this will be refused: " + e.getMessage());
        }
    }
}
