package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.model.Dialect;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.operations.applications.service.ServiceOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A stack and its stored releases at one moment. A deployment saves the state that it replaces, so a release does not depend on the client
/// or the version that deployed it.
///
/// @param current the stack as it is
record ReleaseState(StackReleases stored, Release current) {
    static final ReleaseState EMPTY =
            new ReleaseState(
                    StackReleases.NONE,
                    new Release(List.of(), List.of(), List.of(), List.of(), "", List.of()));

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
        if (own.services().isEmpty() && stored.finished() && !stored.currentSaved()) {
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
        List<String> failed =
                own.services().stream()
                        .filter(each ->
                                each.spec().dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE)
                                        && ServiceOutcome.hasFailed(tasks, each))
                        .map(ServiceSummary::name)
                        .toList();
        return new ReleaseState(
                stored, new Release(services, jobs, networks, stored.prerequisites(), "", failed));
    }

    static boolean isOneOff(ServiceSpec spec) {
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
        return !(stored.finished() && !stored.running() && stored.equals(before.stored))
                && (current.specs().count() != before.current.specs().count()
                        || !before.current.specs().allMatch(this::has));
    }

    /// The current release, including the services that `compose down` has removed from it.
    Release latest() {
        Release saved = stored.currentSaved() ? stored.earlier().getLast() : EMPTY.current;
        Predicate<ServiceSpec> removed = spec -> find(current.specs(), spec.name()).isEmpty();
        var networks = new LinkedHashMap<String, NetworkSpec>();
        Stream.concat(saved.networks().stream(), current.networks().stream())
                .forEach(network -> networks.put(network.name(), network));
        return new Release(
                Stream.concat(
                                current.services().stream(),
                                saved.services().stream().filter(removed))
                        .toList(),
                Stream.concat(
                                current.jobs().stream()
                                        .map(job ->
                                                find(stored.skippedJobs().stream(), job.name())
                                                        .orElse(job)),
                                saved.jobs().stream().filter(removed))
                        .toList(),
                List.copyOf(networks.values()),
                current.prerequisites(),
                "",
                Stream.concat(
                                current.failed().stream(),
                                saved.failed().stream()
                                        .filter(name -> find(current.specs(), name).isEmpty()))
                        .toList());
    }

    /// The current release and the earlier ones, the most recent first.
    List<Release> history() {
        return Stream.concat(Stream.of(latest()), stored.replaced().reversed().stream()).toList();
    }

    /// What is stored when a deployment begins. The state after a failed deployment is saved only if there is no better one, and
    /// bringing removed services back unchanged continues the current release.
    StackReleases begin(
            List<String> changing, List<ServiceSpec> deployed, ReleaseStep.RecordRelease step) {
        Release latest = latest();
        boolean resumes =
                stored.currentSaved()
                        && changing.stream()
                                .allMatch(name ->
                                        find(deployed.stream(), name)
                                                .flatMap(spec ->
                                                        find(latest.specs(), name)
                                                                .filter(saved ->
                                                                        isSame(saved, spec)))
                                                .isPresent());
        var earlier = new ArrayList<>(stored.replaced());
        if (resumes) {
            earlier.add(latest);
        } else if (!stored.finished() && !earlier.isEmpty()) {
            earlier.add(earlier.removeLast().withReplacedBy(step.id()));
        } else if (!latest.services().isEmpty()) {
            earlier.add(latest.withReplacedBy(step.id()));
        }
        return new StackReleases(
                earlier,
                step.id(),
                resumes && stored.finished(),
                changing,
                step.prerequisites(),
                step.skippedJobs(),
                resumes,
                /* running= */ true,
                step.project().origin());
    }
}
