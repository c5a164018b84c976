package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.operations.applications.service.ServiceOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A stack and its stored releases at one moment. A deployment saves the state that it replaces, so a release does not depend on the client
/// or the version that deployed it.
///
/// @param current the stack as it is
/// @param failed whether the latest deployment was interrupted, or one of its services has failed
record ReleaseState(StackReleases stored, Release current, boolean failed) {
    static final ReleaseState EMPTY =
            new ReleaseState(
                    StackReleases.NONE,
                    new Release(List.of(), List.of(), List.of(), List.of(), ""),
                    false);

    static ReleaseState read(ClusterClient manager, String stack, LiveStack live) {
        return of(
                manager,
                stack,
                live,
                manager.resources().find(StackReleases.KIND, stack).orElse(StackReleases.NONE));
    }

    static ReleaseState of(
            ClusterClient manager, String stack, LiveStack live, StackReleases stored) {
        LiveStack own = live.of(stack).withoutServices(service -> isOneOff(service.spec()));
        if (own.services().isEmpty() && stored.finished()) {
            return EMPTY; // new, or removed by a client that does not know releases
        }
        TaskSamples tasks = ServiceOutcome.tasks(manager, own.services());
        var services = new ArrayList<ServiceSpec>();
        var jobs = new ArrayList<ServiceSpec>();
        for (ServiceSummary service : own.services()) {
            (ServiceOutcome.runsOnce(tasks, service) ? jobs : services)
                    .add(Release.normalize(service.spec(), live.networkNames()));
        }
        services.sort(Comparator.comparing(ServiceSpec::name));
        jobs.sort(Comparator.comparing(ServiceSpec::name));
        Set<String> used =
                services.stream()
                        .flatMap(spec -> spec.task().networks().stream())
                        .map(NetworkAttachmentConfig::target)
                        .collect(Collectors.toSet());
        List<NetworkSpec> networks =
                own.networks().stream()
                        .filter(network -> network.swarm() && used.contains(network.name()))
                        .map(NetworkSummary::spec)
                        .toList();
        return new ReleaseState(
                stored,
                new Release(services, jobs, networks, stored.prerequisites(), ""),
                !stored.finished()
                        || own.services().stream()
                                .anyMatch(service ->
                                        stored.changed().contains(service.name())
                                                && ServiceOutcome.hasFailed(tasks, service)));
    }

    private static boolean isOneOff(ServiceSpec spec) {
        return spec.labels().containsKey(StackSpec.ONE_OFF_LABEL);
    }

    static Optional<ServiceSpec> find(Stream<ServiceSpec> specs, String name) {
        return specs.filter(spec -> spec.name().equals(name)).findFirst();
    }

    /// Whether two specs differ by no more than a restart.
    static boolean isSame(ServiceSpec stored, ServiceSpec other) {
        return Reconciler.reconcile(stored, Release.normalize(other, Map.of()), Ownership.WHOLE)
                .lines()
                .isEmpty();
    }

    private boolean has(ServiceSpec spec) {
        return find(current.specs(), spec.name()).filter(live -> isSame(live, spec)).isPresent();
    }

    /// The services that a plan creates, changes or removes. A restart is not a change.
    List<String> changedBy(StackPlan plan) {
        Set<String> removed = plan.removed();
        return Stream.concat(
                        plan.steps().stream()
                                .flatMap(step -> step.deployed().stream())
                                .filter(spec -> !isOneOff(spec) && !has(spec))
                                .map(ServiceSpec::name),
                        current.specs().map(ServiceSpec::name).filter(removed::contains))
                .distinct()
                .toList();
    }

    /// Whether another deployment has changed services since an earlier moment.
    boolean wasDeployedSince(ReleaseState before) {
        return !(stored.finished() && stored.equals(before.stored))
                && (current.specs().count() != before.current.specs().count()
                        || !before.current.specs().allMatch(this::has));
    }

    /// What is stored when a deployment begins. The state after a failed deployment is saved only if there is no better one.
    StackReleases begin(String id, List<String> changing, ReleaseStep.RecordRelease step) {
        var earlier = new ArrayList<>(stored.earlier());

        if (failed && !earlier.isEmpty()) {
            earlier.add(earlier.removeLast().withReplacedBy(id));

        } else if (!current.services().isEmpty()) {
            List<ServiceSpec> jobs =
                    current.jobs().stream()
                            .map(job -> find(stored.skippedJobs().stream(), job.name()).orElse(job))
                            .toList();
            earlier.add(
                    new Release(
                            current.services(),
                            jobs,
                            current.networks(),
                            current.prerequisites(),
                            id));
        }
        return new StackReleases(
                earlier, id, false, changing, step.prerequisites(), step.skippedJobs());
    }
}
