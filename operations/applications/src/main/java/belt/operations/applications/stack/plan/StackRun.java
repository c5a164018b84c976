package belt.operations.applications.stack.plan;

import belt.client.ClusterClient;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.client.TaskGroup;
import belt.client.TaskSamples;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.core.Secret;
import belt.core.StopRequest;
import belt.model.Deployment;
import belt.model.Dialect;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.Expectation;
import belt.model.deploy.TimeLimit;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.exposure.RouteComparison;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.model.preview.Proposal;
import belt.model.state.ImageTags;
import belt.model.state.StackReleases;
import belt.operations.access.api.Apis;
import belt.operations.applications.bind.BindImage;
import belt.operations.applications.image.ImageBuilds;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.applications.image.ImageInspector;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.service.DeploymentProblem;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.Images;
import belt.operations.applications.stack.image.KnownImages;
import belt.operations.applications.stack.image.PinnedImage;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Prepares the steps of a {@link StackPlan} for the leader: builds, uploads and inspects images, and completes the specs with what that
/// has found. Not thread-safe.
public final class StackRun {
    private final Apis apis;
    private final Reporter out;
    private final StopRequest stop;
    private final Images images;
    private final ImageDelivery delivery;
    private final ImageBuilds builds;

    /// The images whose digests were unknown when the plan was made, by name.
    private final Map<String, PinnedImage> pinned = new HashMap<>();

    /// The paths of the `VOLUME` instructions of the inspected images, by service.
    private final Map<String, List<String>> imageVolumes = new HashMap<>();

    /// The services whose images need no further inspection.
    private final Set<String> inspected = new HashSet<>();

    private StackPlan current = new StackPlan("", List.of());
    private Draft draft = new Draft();

    /// What belongs to the current plan.
    private static final class Draft {
        final List<DeploymentStep> steps = new ArrayList<>();
        final List<DeploymentStep> last = new ArrayList<>();
        final List<ServiceSpec> protectedServices = new ArrayList<>();

        DeploymentKind kind = DeploymentKind.OTHER;
        DeploymentRequest.@Nullable Basis basis;
        List<String> migrations = List.of();

        @Nullable List<ServiceSummary> live;
    }

    public StackRun(
            Apis apis,
            Reporter out,
            StopRequest stop,
            Images images,
            ImageDelivery delivery,
            ImageBuilds builds) {
        this.apis = apis;
        this.out = out;
        this.stop = stop;
        this.images = images;
        this.delivery = delivery;
        this.builds = builds;
    }

    ClusterClient manager() throws InterruptedException {
        return apis.recentManager();
    }

    void begin(StackPlan plan) {
        current = plan;
        draft = new Draft();
    }

    StackPlan plan() {
        return current;
    }

    void beginAs(
            DeploymentKind kind, DeploymentRequest.@Nullable Basis basis, List<String> migrations) {
        draft.kind = kind;
        draft.basis = basis;
        draft.migrations = migrations;
    }

    /// Reads what the remaining steps need in one round trip. Call this after the builds, which may take long.
    void readAhead() throws InterruptedException {
        if (current.services().findAny().isEmpty()) {
            return;
        }
        apis.readAhead(
                List.of(
                        Read.SERVICES,
                        Read.resources(ImageTags.KIND, ImageTags.NAME),
                        Read.NETWORKS,
                        Read.NODES,
                        Read.CLAIMS,
                        Read.NODE_VOLUMES));
        var _ = apis.manager();
    }

    /// Adds a step for the leader.
    public void send(DeploymentStep step) {
        draft.steps.add(step);
    }

    /// Adds a step that follows all others.
    void sendLast(DeploymentStep step) {
        draft.last.add(step);
    }

    void storeReleases(StackReleases releases) {
        StackReleases bounded = releases.bounded();
        if (bounded.earlier().isEmpty() && !releases.earlier().isEmpty()) {
            out.warnOnce(
                    "this deployment of stack %s cannot be rolled back: its specs exceed %d bytes"
                            .formatted(current.stack(), StackReleases.MAX_BYTES));
        }
        send(new DeploymentStep.StoreReleases(bounded));
    }

    /// The request for the plan that was executed last.
    public DeploymentRequest request(List<Expectation> verification, TimeLimit limit) {
        return new DeploymentRequest(
                current.identity().map(Deployment::id).orElseGet(RandomId::next),
                current.stack(),
                draft.kind,
                draft.basis,
                draft.migrations,
                Stream.concat(draft.steps.stream(), draft.last.stream()).toList(),
                verification,
                limit);
    }

    /// A service as it is after the builds.
    ServiceSpec live(String id) throws InterruptedException {
        return findLive(service -> service.id().equals(id)).spec();
    }

    ServiceId idOf(String service) throws InterruptedException {
        return new ServiceId(findLive(each -> each.name().equals(service)).id());
    }

    private ServiceSummary findLive(Predicate<ServiceSummary> selected)
            throws InterruptedException {
        if (draft.live == null) {
            draft.live = manager().services().list();
        }
        return draft.live.stream()
                .filter(selected)
                .findFirst()
                .orElseThrow(() ->
                        new BeltException.Conflict(
                                        DeploymentProblem.OUTDATED,
                                        "another command has removed a service since this one made its plan")
                                .withRemedy("belt history"));
    }

    NodeId idOfNode(String name) throws InterruptedException {
        ClusterClient manager = manager();
        return new NodeId(
                apis.findNode(manager, name).orElseGet(() -> manager.nodes().require(name)).id());
    }

    /// A plan's steps for a preview. Until its image is inspected, a service is assumed to have the image volumes of its predecessor.
    ///
    /// @param predecessors by the name of a new service
    public Proposal.Step.Deploy propose(StackPlan plan, Map<String, ServiceSpec> predecessors) {
        UnaryOperator<ServiceSpec> known =
                spec -> {
                    ServiceSpec before =
                            plan.isRollback() || imageVolumes.containsKey(spec.name())
                                    ? null
                                    : predecessors.get(spec.name());
                    return before != null
                                    && spec.dialect().has(Dialect.Rule.PERSISTENT_ANONYMOUS_VOLUMES)
                            ? AnonymousVolumes.withImageVolumes(
                                    spec, before.container().imageVolumes())
                            : withVolumes(spec);
                };
        return new Proposal.Step.Deploy(
                plan.stack(),
                plan.findBasis().orElse(null),
                plan.steps().stream()
                        .flatMap(step -> step.proposed().stream())
                        .map(step -> step.changeSpec(known))
                        .toList());
    }

    Images images() {
        return images;
    }

    Reporter out() {
        return out;
    }

    void checkStop() throws InterruptedException {
        stop.check();
    }

    void build(ServiceBuild build) throws InterruptedException {
        pinned.put(build.image(), StackBuilds.pinned(builds.build(build)));
    }

    void ship(BindImage files) throws InterruptedException {
        delivery.push(
                files.image(), files.packDigests(), missing -> out -> files.writeTo(out, missing));
    }

    void resolveImages(StackSpec stack) throws InterruptedException {
        pinned.putAll(
                images.lookUp(
                        manager(),
                        stack,
                        KnownImages.NONE,
                        Images.Resolve.ALWAYS,
                        images.demanded(stack, KnownImages.NONE)));
    }

    /// Runs the inspection of a plan ahead of its other steps, for the images that it does not build.
    public void inspectExistingImages(StackPlan plan) throws InterruptedException {
        List<String> built = plan.builds().stream().map(ServiceBuild::image).toList();
        for (StackStep step : plan.steps()) {
            if (step instanceof ImageStep.InspectImages inspection) {
                inspectImages(
                        inspection,
                        plan.steps().stream()
                                .filter(each ->
                                        each.deployed()
                                                .filter(spec -> built.contains(spec.image()))
                                                .isEmpty())
                                .toList());
            }
        }
    }

    void inspectImages(ImageStep.InspectImages inspection) throws InterruptedException {
        inspectImages(inspection, current.steps());
    }

    private void inspectImages(ImageStep.InspectImages inspection, List<StackStep> candidates)
            throws InterruptedException {
        List<StackStep> due =
                candidates.stream()
                        .filter(step ->
                                step.deployed()
                                        .filter(spec -> !spec.exec() && inspected.add(spec.name()))
                                        .isPresent())
                        .toList();
        var updated = new Updated(manager(), due);
        var requests = new ArrayList<ImageInspector.Request>();
        for (StackStep step : due) {
            findRequest(inspection, step, updated).ifPresent(requests::add);
        }
        if (!requests.isEmpty()) {
            imageVolumes.putAll(new ImageInspector(apis, stop).volumes(requests));
            requests.forEach(request -> warnOfVolumes(request.spec()));
        }
    }

    /// The services that some steps update. Reads them all at once, on first use.
    private static final class Updated {
        private final ClusterClient manager;
        private final List<String> names;
        private @Nullable List<ServiceSummary> services;
        private @Nullable TaskSamples tasks;

        Updated(ClusterClient manager, List<StackStep> steps) {
            this.manager = manager;
            this.names = StackPlan.deployed(steps);
        }

        private List<ServiceSummary> all() {
            if (services == null) {
                services =
                        manager.services().list().stream()
                                .filter(each -> names.contains(each.name()))
                                .toList();
            }
            return services;
        }

        ServiceSummary require(String id) {
            return all().stream()
                    .filter(each -> each.id().equals(id))
                    .findFirst()
                    .orElseGet(() -> manager.services().require(id));
        }

        Set<String> runningNodes(ServiceSummary service) {
            if (tasks == null) {
                tasks = manager.tasks().samples(all(), Map.of());
            }
            return nodesOf(tasks.groups(service));
        }
    }

    private Optional<ImageInspector.Request> findRequest(
            ImageStep.InspectImages inspection, StackStep step, Updated updated)
            throws InterruptedException {
        ServiceSpec planned = step.deployed().orElseThrow();
        ServiceSpec spec = withDigest(planned, "");
        boolean volumes = inspection.volumes().contains(spec.name());
        boolean pull = !inspection.notPulled().contains(spec.name());
        boolean confirmed =
                !inspection.unconfirmed().contains(spec.name())
                        || pinned.containsKey(planned.image());
        if (!volumes && pull && confirmed) {
            return Optional.empty();
        }
        boolean fromRegistry = ClusterImage.find(spec.image()).isEmpty();
        Set<String> running = Set.of();
        if (step instanceof ServiceStep.UpdateService update && (fromRegistry || volumes)) {
            ServiceSummary live = updated.require(update.id());
            if (volumes
                    ? AnonymousVolumes.areKnown(live.spec(), spec)
                    : images.logins().dependsOnStored(manager(), live, spec)) {
                return Optional.empty();
            }
            running = fromRegistry ? updated.runningNodes(live) : running;
        }
        if (volumes && pull && fromRegistry && ImageName.pinned(spec.image())) {
            out.say("pulling " + StackSpec.writtenImage(spec) + " for " + spec.name());
        }
        return Optional.of(
                new ImageInspector.Request(
                        spec,
                        pull ? images.logins().forPull(manager(), spec) : Secret.of(""),
                        running,
                        pull,
                        volumes));
    }

    public static Set<String> runningNodes(ClusterClient manager, ServiceSummary service) {
        return nodesOf(manager.tasks().groups(Map.of("service", List.of(service.id()))));
    }

    private static Set<String> nodesOf(List<TaskGroup> tasks) {
        return tasks.stream()
                .map(TaskGroup::key)
                .filter(TaskGroup.Key::running)
                .map(TaskGroup.Key::nodeId)
                .collect(Collectors.toSet());
    }

    /// A spec with the digest and the volumes that earlier steps have found for its image.
    ///
    /// @param currentImage empty for a new service
    ServiceSpec complete(ServiceSpec spec, String currentImage) {
        return withDigest(withVolumes(spec), currentImage);
    }

    /// The image of a planned spec, with the digest that earlier steps have found.
    public String imageOf(ServiceSpec spec) {
        return withDigest(spec, "").image();
    }

    private ServiceSpec withVolumes(ServiceSpec spec) {
        return AnonymousVolumes.withImageVolumes(
                spec, imageVolumes.getOrDefault(spec.name(), spec.container().imageVolumes()));
    }

    private void warnOfVolumes(ServiceSpec spec) {
        List<String> planned = spec.container().imageVolumes();
        ServiceSpec complete = withVolumes(spec);
        for (String path : complete.container().imageVolumes()) {
            if (!planned.contains(path)) {
                out.warnOnce(
                        "%s: the image's volume %s keeps each container on the node with its data, and updates stop the old container first. If the data is disposable, list the path under tmpfs"
                                .formatted(spec.name(), path));
            }
        }
    }

    private ServiceSpec withDigest(ServiceSpec spec, String currentImage) {
        PinnedImage image = pinned.get(spec.image());
        return image == null ? spec : image.applyTo(spec, currentImage);
    }

    /// @param planned has the image as the files name it
    ServiceSpec withLogin(ServiceSpec spec, ServiceSpec planned) throws InterruptedException {
        Secret login = images.logins().forService(manager(), planned);
        return spec.withRegistryAuth(login.reveal().isEmpty() ? null : login);
    }

    void noteCreated(ServiceSpec service) {
        if (RouteComparison.hasProtectedRoute(service)) {
            draft.protectedServices.add(service);
        }
    }

    /// A failure does not revert an update, so the new services must stay if they keep a protected path from the updated one.
    void keepGuardsOf(ServiceSpec updated) {
        if (draft.protectedServices.stream()
                .anyMatch(each -> RouteComparison.needsGuard(updated, each))) {
            send(new DeploymentStep.KeepCreated());
        }
    }
}
