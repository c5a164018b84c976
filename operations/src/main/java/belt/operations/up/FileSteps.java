package belt.operations.up;

import belt.operations.access.api.Apis;
import belt.operations.applications.stack.PortExposure;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.stream.Stream;

/// Plans a cluster file's own machines and services, and refuses what can never run.
record FileSteps(
        Apis apis,
        CpuCheck cpus,
        FileSites sites,
        PoolCheck pool,
        SizeNames sizes,
        UnfinishedOrders orders,
        Reporter out) {
    List<UpStep> plan(ClusterFile file, CurrentState current) throws InterruptedException {
        Feasibility.check(file.largest(), current);
        for (ClusterFile.Service service : file.services()) {
            var present = current.services().get(service.name());
            PortExposure.of(service.wanted(), present == null ? List.of() : present.live().ports())
                    .warnings()
                    .forEach(out::warnOnce);
        }
        cpus.check(file, current);
        boolean grows =
                !current.nodes().isEmpty() && !current.nodes().keySet().containsAll(file.names());
        sites.check(file, current, grows ? apis.manager().client().nodes().list() : List.of());
        FileClaims claims = FileClaims.of(file, current, apis);
        claims.plan().notices().forEach(out::warn);
        List<UpStep> steps =
                claims.addTo(UpPlanner.plan(claims.file(), current, sizes.of(file, current)));
        pool.check(file, steps, current);
        return Stream.concat(orders.cancellations(file, current, steps).stream(), steps.stream())
                .toList();
    }
}
