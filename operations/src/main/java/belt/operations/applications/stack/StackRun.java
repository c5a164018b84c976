package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskGroup;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.StopRequest;
import belt.model.ServiceSpec;
import belt.model.exposure.RouteComparison;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.model.placement.HostGroups;
import belt.model.preview.Preview;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.applications.bind.BindImage;
import belt.operations.applications.image.ImageBuilds;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.applications.image.ImageInspector;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.relocation.ClaimReassigner;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.Dependency;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What the steps of a {@link StackPlan} act on, and what they pass to later steps: the digests of images, and how to undo their changes.
/// Not thread-safe.
public final class StackRun {
    private final Apis apis;
    private final Reporter out;
    private final StopRequest stop;
    private final Polling polling;
    private final Convergence convergence;
    private final Images images;
    private final ImageDelivery delivery;
    private final ImageBuilds builds;
    private final Deque<Runnable> undo = new ArrayDeque<>();
    private final List<ServiceSpec> createdServices = new ArrayList<>();
    private boolean keepsProtected;

    /// The images whose digests were unknown when the plan was made, by name.
    private final Map<String, PinnedImage> pinned = new HashMap<>();

    /// The paths of the `VOLUME` instructions of the inspected images, by service.
    private final Map<String, List<String>> imageVolumes = new HashMap<>();

    /// The services whose images need no further inspection.
    private final Set<String> inspected = new HashSet<>();

    private StackPlan current = new StackPlan("", List.of());
    private @Nullable DataChanges dataChanges;
    private @Nullable ReleaseRecorder releases;
    private @Nullable FirstNodes firstNodes;

    public StackRun(
            Apis apis,
            Reporter out,
            StopRequest stop,
            Polling polling,
            Convergence convergence,
            Images images,
            ImageDelivery delivery,
            ImageBuilds builds) {
        this.apis = apis;
        this.out = out;
        this.stop = stop;
        this.polling = polling;
        this.convergence = convergence;
        this.images = images;
        this.delivery = delivery;
        this.builds = builds;
    }

    ClusterClient manager() throws InterruptedException {
        ClusterClient client = apis.recentManager();
        return releases == null ? client : releases.attribute(client);
    }

    void begin(StackPlan plan) {
        current = plan;
        firstNodes = null;

        releases = new ReleaseRecorder(out, plan);
    }

    MigrationWait migrations() {
        return new MigrationWait(this, current, polling);
    }

    public void recordFailure(StackPlan plan, Exception cause) throws InterruptedException {
        plan.recordFailure(apis, out, cause);
    }

    /// Asks now, and again before a plan changes its stack if an image that was inspected later has other volumes.
    public void confirmDataChanges(List<StackPlan> plans, Consumer<String> consent)
            throws InterruptedException {
        var changes = new DataChanges(plans, consent);
        dataChanges = changes;
        for (StackPlan plan : plans) {
            changes.confirm(manager(), plan, imageVolumes);
        }
    }

    /// The recorder of the plan that is being executed.
    ReleaseRecorder releases() {
        return Objects.requireNonNull(releases);
    }

    /// @throws BeltException.Conflict if another deployment of the stack has taken over
    void requireLatest() throws InterruptedException {
        if (releases().isSuperseded(manager())) {
            keepCreated(); // the other deployment may use them
            throw releases().concurrent();
        }
    }

    /// The names of the services that the current plan creates or updates.
    List<String> deployed() {
        return StackPlan.deployed(current.steps());
    }

    Polling polling() {
        return polling;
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

    void await(Dependency dependency, boolean changed) throws InterruptedException {
        convergence.await(dependency, changed);
    }

    boolean isNodeDown(String service) throws InterruptedException {
        return convergence.isNodeDown(service);
    }

    void reassign(Preview.Reassignment reassignment) throws InterruptedException {
        new ClaimReassigner(apis, out, convergence).run(List.of(reassignment));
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
        if (dataChanges != null) {
            dataChanges.confirm(manager(), current, imageVolumes);
        }
    }

    private void inspectImages(ImageStep.InspectImages inspection, List<StackStep> candidates)
            throws InterruptedException {
        var requests = new ArrayList<ImageInspector.Request>();
        for (StackStep step : candidates) {
            if (step.deployed()
                    .filter(spec -> !spec.exec() && inspected.add(spec.name()))
                    .isPresent()) {
                findRequest(inspection, step).ifPresent(requests::add);
            }
        }
        if (!requests.isEmpty()) {
            imageVolumes.putAll(new ImageInspector(apis, stop).volumes(requests));
            requests.forEach(request -> warnOfVolumes(request.spec()));
        }
    }

    private Optional<ImageInspector.Request> findRequest(
            ImageStep.InspectImages inspection, StackStep step) throws InterruptedException {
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
        if (step instanceof ServiceStep.UpdateService update && fromRegistry) {
            ServiceSummary live = manager().services().require(update.id());
            if (volumes
                    ? AnonymousVolumes.areKnown(live.spec(), spec)
                    : images.logins().dependsOnStored(manager(), live, spec)) {
                return Optional.empty();
            }
            running = runningNodes(manager(), live);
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

    static Set<String> runningNodes(ClusterClient manager, ServiceSummary service) {
        return manager.tasks().groups(Map.of("service", List.of(service.id()))).stream()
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

    /// The node on which a new service starts because it shares a host with others.
    Optional<NodeSummary> findFirstNode(ServiceSpec spec) throws InterruptedException {
        if (!HostGroups.appliesTo(spec) || !spec.settings().firstNode().isEmpty()) {
            return Optional.empty();
        }
        if (firstNodes == null) {
            firstNodes =
                    new FirstNodes(
                            manager(),
                            current.steps().stream()
                                    .flatMap(step -> step.deployed().stream())
                                    .map(each -> complete(each, ""))
                                    .toList(),
                            out::warnOnce);
        }
        return firstNodes.find(spec.name());
    }

    Secret login(ServiceSpec spec) throws InterruptedException {
        return images.logins().forService(manager(), spec);
    }

    /// Registers the removal of an object that a step has created.
    void onFailure(Runnable removal) {
        undo.push(removal);
    }

    /// The objects created so far stay, even if a later step fails.
    void keepCreated() {
        undo.clear();
    }

    /// For plans that leave a protected route missing for a while. Removing the route's new service after a failure would reopen the gap.
    public void keepProtectedServices() {
        keepsProtected = true;
    }

    void noteCreated(ServiceSpec service) {
        createdServices.add(service);
        if (keepsProtected && RouteExposure.hasProtectedRoute(service)) {
            keepCreated();
        }
    }

    /// A failure does not revert an update, so the new services must stay if they keep a protected path from the updated one.
    void keepGuardsOf(ServiceSpec updated) {
        if (createdServices.stream().anyMatch(each -> RouteComparison.needsGuard(updated, each))) {
            keepCreated();
        }
    }

    /// Removes the created objects, and adds the result to the problem's detail.
    BeltException undo(BeltException problem) {
        if (undo.isEmpty()) {
            return problem;
        }
        String known = problem.detail().map(detail -> detail + "\n").orElse("");
        try {
            while (!undo.isEmpty()) {
                undo.pop().run();
            }
            return problem.withDetail(
                    known + "the objects that this command created have been removed");
        } catch (BeltException e) {
            problem.addSuppressed(e);
            return problem.withDetail(
                    known + "the stack remains partially deployed: " + e.getMessage());
        }
    }
}
