package belt.operations.applications.stack.plan;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.model.Dialect;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.Revision;
import belt.model.ServiceSpec;
import belt.model.TypedResource;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.operations.applications.service.ServiceOutcome;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.KnownImages;
import belt.operations.applications.stack.image.PinnedImage;
import belt.operations.applications.stack.merge.Ownership;
import belt.operations.applications.stack.merge.Reconciler;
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
/// @param basis lets the leader tell whether the stack is still in this state
public record ReleaseState(StackReleases stored, Release current, DeploymentRequest.Basis basis) {
    public static final ReleaseState EMPTY =
            new ReleaseState(
                    StackReleases.NONE, Release.of(List.of()), DeploymentRequest.Basis.NOTHING);
    private static final int MAX_REMEMBERED = 200;

    public static ReleaseState read(ClusterClient manager, String stack, LiveStack live) {
        Optional<TypedResource<StackReleases>> resource =
                manager.resources().list(StackReleases.KIND, stack).stream()
                        .filter(each -> each.name().equals(stack))
                        .findFirst();
        StackReleases stored = resource.map(TypedResource::value).orElse(StackReleases.NONE);
        LiveStack own = live.of(stack).withoutServices(service -> isOneOff(service.spec()));
        var basis =
                new DeploymentRequest.Basis(
                        resource.map(each -> each.meta().version()).orElse(0L),
                        own.services().stream()
                                .collect(
                                        Collectors.toMap(
                                                ServiceSummary::id, ServiceSummary::version)));
        if (own.services().isEmpty()
                && stored.finished()
                && !stored.currentSaved()
                && !stored.isExpired()) {
            // new, or removed by a client that does not know releases
            return new ReleaseState(EMPTY.stored, EMPTY.current, basis);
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
        List<String> stopped =
                own.services().stream()
                        .filter(each -> each.spec().stopped())
                        .map(ServiceSummary::name)
                        .toList();
        StackReleases numbered = stored.numbered(!own.services().isEmpty());
        return new ReleaseState(
                numbered,
                new Release(
                        services,
                        jobs,
                        networks,
                        stored.prerequisites(),
                        "",
                        failed,
                        stopped,
                        numbered.log().current()),
                basis);
    }

    public static boolean isOneOff(ServiceSpec spec) {
        return spec.labels().containsKey(StackSpec.ONE_OFF_LABEL);
    }

    /// Whether two specs differ by no more than a restart.
    public static boolean isSame(ServiceSpec stored, ServiceSpec other) {
        return Reconciler.reconcile(stored, Release.normalize(other, Map.of()), Ownership.WHOLE)
                .lines()
                .isEmpty();
    }

    private boolean has(ServiceSpec spec) {
        return StackSpec.find(current.specs(), spec.name())
                .filter(live -> isSame(live, spec))
                .isPresent();
    }

    /// The services that a plan creates, changes or removes. A restart is not a change, unless a rollback has discarded what the service did.
    public List<String> changedBy(StackPlan plan) {
        Set<String> removed = plan.removed();
        List<String> moved =
                plan.replacedNetworks().flatMap(each -> each.services().stream()).toList();
        return Stream.concat(
                        plan.steps().stream()
                                .flatMap(step -> step.deployed().stream())
                                .filter(spec ->
                                        !isOneOff(spec)
                                                && (!has(spec)
                                                        || moved.contains(spec.name())
                                                        || stored.log().isCurrentUndone()
                                                        || stored.log().isUndone(spec.name())))
                                .map(ServiceSpec::name),
                        current.specs().map(ServiceSpec::name).filter(removed::contains))
                .distinct()
                .toList();
    }

    /// The current release, including the services that `compose down` has removed from it.
    public Release latest() {
        Release saved = stored.currentSaved() ? stored.earlier().getLast() : EMPTY.current;
        Predicate<ServiceSpec> removed =
                spec -> StackSpec.find(current.specs(), spec.name()).isEmpty();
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
                                                StackSpec.find(
                                                                stored.skippedJobs().stream(),
                                                                job.name())
                                                        .orElse(job)),
                                saved.jobs().stream().filter(removed))
                        .toList(),
                List.copyOf(networks.values()),
                current.prerequisites(),
                "",
                Stream.concat(
                                current.failed().stream(),
                                saved.failed().stream()
                                        .filter(name ->
                                                StackSpec.find(current.specs(), name).isEmpty()))
                        .toList(),
                List.of(),
                current.number());
    }

    /// The current release and the earlier ones, the most recent first.
    public List<Release> history() {
        return Stream.concat(Stream.of(latest()), stored.replaced().reversed().stream()).toList();
    }

    /// The history, followed by the remembered services that it no longer contains.
    public List<Release> longHistory() {
        var releases = new ArrayList<>(history());
        Set<String> known =
                releases.stream()
                        .flatMap(Release::specs)
                        .map(ServiceSpec::name)
                        .collect(Collectors.toSet());
        releases.add(
                Release.of(
                        stored.remembered().stream()
                                .filter(spec -> !known.contains(spec.name()))
                                .toList()));
        return releases;
    }

    /// The new value of {@link StackReleases#remembered}.
    List<ServiceSpec> remembered() {
        var last = new LinkedHashMap<String, ServiceSpec>();
        longHistory().stream()
                .flatMap(Release::specs)
                .filter(spec -> spec.backup().isEmpty())
                .forEach(spec -> last.putIfAbsent(spec.name(), spec));
        return last.values().stream()
                .limit(MAX_REMEMBERED)
                .map(ReleaseState::imageAndMounts)
                .toList();
    }

    private static ServiceSpec imageAndMounts(ServiceSpec spec) {
        return PinnedImage.withImage(
                        ServiceSpec.ofImage(spec.name(), ""),
                        spec.image(),
                        spec.task().placement().platforms())
                .withDialect(spec.dialect())
                .withLabel(StackSpec.IMAGE_LABEL, StackSpec.writtenImage(spec))
                .changeContainer(container ->
                        container
                                .mounts(spec.container().mounts())
                                .imageVolumes(spec.container().imageVolumes()));
    }

    private boolean exists(String service) {
        return StackSpec.find(current.specs(), service).isPresent();
    }

    /// The services that the operator has removed, and that the files no longer define.
    private List<ServiceSpec> dropped(ReleaseStep.RecordRelease step) {
        return latest().services().stream()
                .filter(spec ->
                        !exists(spec.name())
                                && spec.backup().isEmpty()
                                && !step.stack().services().containsKey(spec.name())
                                && !step.project().inactive().contains(spec.name()))
                .toList();
    }

    /// What a rollback of this deployment restores. Removing or stopping a service is part of an upgrade only if the deployment starts it
    /// again, or creates a service that may be its successor.
    private Release replacedBy(List<ServiceSpec> deployed, ReleaseStep.RecordRelease step) {
        Set<String> started =
                deployed.stream()
                        .filter(spec -> !isOneOff(spec))
                        .map(ServiceSpec::name)
                        .collect(Collectors.toSet());
        List<ServiceSpec> succeeded =
                started.stream().allMatch(this::exists) ? List.of() : dropped(step);
        Release latest = latest();
        return latest.withServices(
                        latest.services().stream()
                                .filter(spec ->
                                        exists(spec.name())
                                                || started.contains(spec.name())
                                                || succeeded.contains(spec))
                                .toList(),
                        current.stopped().stream().filter(name -> !started.contains(name)).toList())
                .withReplacedBy(step.id());
    }

    /// What is stored when a deployment begins. The state after a failed deployment is saved only if there is no better one, and
    /// bringing removed services back unchanged continues the current release.
    public StackReleases begin(
            List<String> changing,
            List<ServiceSpec> deployed,
            ReleaseStep.RecordRelease step,
            Revision revision) {
        Release latest = latest();
        boolean resumes =
                stored.currentSaved()
                        && dropped(step).isEmpty()
                        && changing.stream()
                                .allMatch(name ->
                                        StackSpec.find(deployed.stream(), name)
                                                .flatMap(spec ->
                                                        StackSpec.find(latest.specs(), name)
                                                                .filter(saved ->
                                                                        isSame(saved, spec)))
                                                .isPresent());
        var earlier = new ArrayList<>(stored.replaced());
        if (resumes) {
            earlier.add(latest);
        } else if (!stored.finished() && !earlier.isEmpty()) {
            earlier.add(earlier.removeLast().withReplacedBy(step.id()));
        } else if (!latest.services().isEmpty()) {
            earlier.removeIf(each -> each.number() == latest.number());
            Release replaced = replacedBy(deployed, step);
            boolean reduced =
                    latest.services().stream()
                            .anyMatch(spec ->
                                    spec.backup().isEmpty() && !replaced.services().contains(spec));
            if (reduced) {
                // The project as it was before the removal is one release further back.
                earlier.add(latest.withReplacedBy(stored.deployment()));
            }
            if (!replaced.services().isEmpty()) {
                earlier.add(reduced ? replaced.withNumber(0) : replaced);
            }
        }
        return new StackReleases(
                        earlier,
                        step.id(),
                        resumes && stored.finished(),
                        changing,
                        step.prerequisites(),
                        step.skippedJobs(),
                        resumes,
                        /* running= */ false,
                        step.project().origin().withRevision(revision),
                        remembered(),
                        stored.log())
                .numbered(false);
    }

    /// The specs that tell which images the stack has used, the most recent first.
    public List<ServiceSpec> withKnownImages() {
        return Stream.concat(
                        history().stream().flatMap(Release::specs),
                        stored().remembered().stream().filter(KnownImages::isResolved))
                .toList();
    }
}
