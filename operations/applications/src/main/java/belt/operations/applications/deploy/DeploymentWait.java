package belt.operations.applications.deploy;

import belt.client.ClusterClient;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.Dialect;
import belt.model.ServiceSpec;
import belt.model.deploy.Expectation;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.bind.BindConflicts;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.RouteState;
import belt.operations.applications.service.ServedPorts;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.workspace.invocation.Reporter;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Waits for the services of a deployment, and reports what only their tasks can reveal.
///
/// @param projects opens a project by its name
public record DeploymentWait(
        Apis apis,
        Convergence convergence,
        Function<String, DeployedProject> projects,
        ServedPorts ports,
        Reporter out) {
    public enum Until {
        /// The managers have stored the specs.
        ACCEPTED,
        STARTED,
        HEALTHY,
        /// All tasks have run for their monitor time.
        CONVERGED,
        /// The same, except for services that need a node that is down. The caller reports those nodes.
        CONVERGED_ON_LIVE_NODES;

        /// @param changed whether the command has changed anything; otherwise tasks that are already stable are not monitored again
        public List<Expectation> expectations(
                List<StackPlan> plans, Collection<String> services, boolean changed) {
            return switch (this) {
                case ACCEPTED -> List.of();
                case STARTED, HEALTHY ->
                        Expectation.up(
                                services,
                                plans.stream()
                                        .flatMap(StackPlan::services)
                                        .map(ServiceSpec::name)
                                        .collect(Collectors.toSet()));
                case CONVERGED -> Expectation.of(services, Expectation.Goal.CONVERGED, changed);
                case CONVERGED_ON_LIVE_NODES ->
                        Expectation.of(services, Expectation.Goal.CONVERGED_ON_LIVE_NODES, changed);
            };
        }

        /// Only a command that was told to wait for a working service fails over a missing certificate or DNS record.
        public boolean failsOn(RouteState route) {
            return this != ACCEPTED && this != STARTED && route.isDown(this == HEALTHY);
        }
    }

    /// For plans whose services the leader does not verify by itself.
    ///
    /// @param plans the executed plans
    /// @param services the names of the services to wait for
    /// @return their specs
    public List<ServiceSpec> await(
            List<StackPlan> plans,
            Collection<String> services,
            Until until,
            boolean changed,
            Progress progress)
            throws InterruptedException {
        recordingFailure(
                plans,
                () -> convergence.await(until.expectations(plans, services, changed), progress));
        return check(plans, services, until);
    }

    /// The checks that follow when the services have started.
    ///
    /// @return their specs; none if there was nothing to check
    public List<ServiceSpec> check(List<StackPlan> plans, Collection<String> services, Until until)
            throws InterruptedException {
        if (until == Until.ACCEPTED || services.isEmpty()) {
            return List.of();
        }
        try (var _ =
                apis.readAhead(
                        Stream.concat(
                                        Stream.of(Read.SERVICES),
                                        plans.stream().map(plan -> Read.tasksOfStack(plan.stack())))
                                .toList())) {
            ClusterClient manager = apis.manager().client();
            List<ServiceSpec> specs =
                    manager.services().list().stream()
                            .map(ServiceSummary::spec)
                            .filter(spec -> services.contains(spec.name()))
                            .toList();
            recordingFailure(plans, () -> checkServices(manager, plans, services, until));
            return specs;
        }
    }

    private void recordingFailure(List<StackPlan> plans, Submission.Work work)
            throws InterruptedException {
        try {
            work.run();
        } catch (BeltException.OperationFailed | BeltException.StillRunning e) {
            for (StackPlan plan : plans) {
                plan.recordFailure(apis, e);
            }
            throw e;
        }
    }

    private void checkServices(
            ClusterClient manager, List<StackPlan> plans, Collection<String> services, Until until)
            throws InterruptedException {
        for (StackPlan plan : plans) {
            List<String> containers =
                    plan.services()
                            .filter(spec -> spec.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE))
                            .map(ServiceSpec::name)
                            .toList();
            if (!containers.isEmpty()) {
                projects.apply(plan.stack()).warnOfDifferences(containers);
            }
        }
        if (plans.stream().anyMatch(StackPlan::isRollback)) {
            BindConflicts.requireNoNew(manager, services, out);
        } else {
            BindConflicts.requireNone(
                    manager,
                    services,
                    plans.stream().flatMap(StackPlan::services).map(ServiceSpec::name).toList(),
                    out);
        }
        if (until == Until.HEALTHY) {
            for (StackPlan plan : plans) {
                projects.apply(plan.stack()).awaitHealthy(services);
            }
        }
        if (until != Until.STARTED) {
            manager.endSnapshot();
            ports.require(services, until == Until.HEALTHY);
        }
    }
}
