package belt.operations.up;

import belt.client.ClusterClient;
import belt.operations.access.api.Apis;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackChecks;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.Images;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.planner.StackPlanner;
import belt.operations.up.clusterfile.ClusterFile;
import java.util.List;
import java.util.stream.Stream;

/// Plans a cluster file's own machines and services, and refuses what can never run.
record FileSteps(
        Apis apis,
        CpuCheck cpus,
        FileSites sites,
        PoolCheck pool,
        SizeNames sizes,
        FixedSettings fixed,
        UnfinishedOrders orders,
        StackPlanner planner) {
    List<UpStep> plan(ClusterFile file, CurrentState current) throws InterruptedException {
        Feasibility.check(file.largest(), current);
        cpus.check(file, current);
        boolean grows =
                !current.nodes().isEmpty() && !current.nodes().keySet().containsAll(file.names());
        sites.check(file, current, grows ? apis.manager().client().nodes().list() : List.of());
        List<UpStep> steps =
                UpPlanner.plan(file, current, sizes.of(file, current), services(file, current));
        fixed.check(current);
        pool.check(file, steps, current);
        return Stream.concat(orders.cancellations(file, current, steps).stream(), steps.stream())
                .toList();
    }

    /// @param current without the services of the file's stack, whose ports were compared when the files were read
    private StackPlan services(ClusterFile file, CurrentState current) throws InterruptedException {
        StackSpec wanted = FileServices.convert(file);
        if (UpPlanner.isOutOfSight(file, current)
                || (file.services().isEmpty()
                        && current.services().values().stream()
                                .noneMatch(CurrentState.PresentService::ours))) {
            return new StackPlan("", List.of());
        }
        if (current.nodes().isEmpty()) {
            StackChecks.checkContainers(wanted, LiveStack.NOTHING);
            return planner.planNew(wanted, FileServices.nodes(file));
        }
        ClusterClient manager = apis.recentManager();
        return planner.plan(
                manager,
                wanted,
                LiveStack.of(manager),
                new StackPlanner.Options(
                        Leftovers.PRUNE,
                        Images.Resolve.CHANGED,
                        FileServices.nodes(file),
                        service -> !current.services().containsKey(service.name())));
    }
}
