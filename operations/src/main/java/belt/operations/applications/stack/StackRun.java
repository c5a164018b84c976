package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.StopRequest;
import belt.model.ServiceSpec;
import belt.operations.access.api.Apis;
import belt.operations.applications.bind.BindImage;
import belt.operations.applications.image.ImageBuilds;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.relocation.ClaimReassigner;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.Dependency;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What the steps of a {@link StackPlan} act on, and what they pass to later steps: the digests of images, and how to undo their changes.
/// Not thread-safe.
public final class StackRun {
    private final Apis apis;
    private final Reporter out;
    private final StopRequest stop;
    private final Convergence convergence;
    private final Images images;
    private final ImageDelivery delivery;
    private final ImageBuilds builds;
    private final Deque<Runnable> undo = new ArrayDeque<>();

    /// The images whose digests were unknown when the plan was made, by name.
    private final Map<String, PinnedImage> pinned = new HashMap<>();

    private @Nullable ReleaseRecorder releases;

    public StackRun(
            Apis apis,
            Reporter out,
            StopRequest stop,
            Convergence convergence,
            Images images,
            ImageDelivery delivery,
            ImageBuilds builds) {
        this.apis = apis;
        this.out = out;
        this.stop = stop;
        this.convergence = convergence;
        this.images = images;
        this.delivery = delivery;
        this.builds = builds;
    }

    ClusterClient manager() throws InterruptedException {
        ClusterClient client = apis.manager().client();
        return releases == null ? client : releases.attribute(client);
    }

    void begin(StackPlan plan) {
        releases = new ReleaseRecorder(out, plan);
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

    Reporter out() {
        return out;
    }

    void checkStop() throws InterruptedException {
        stop.check();
    }

    void await(Dependency dependency, boolean changed) throws InterruptedException {
        convergence.await(dependency, changed);
    }

    void reassign(Relocation.Reassignment reassignment) throws InterruptedException {
        new ClaimReassigner(apis, out, convergence).run(List.of(reassignment));
    }

    void build(ServiceBuild build) throws InterruptedException {
        pinned.put(build.image(), StackBuilds.pinned(builds.build(build)));
    }

    void ship(BindImage files) throws InterruptedException {
        delivery.push(files.image(), files::writeTo);
    }

    void resolveImages(StackSpec stack) throws InterruptedException {
        pinned.putAll(images.lookUp(manager(), stack, LiveStack.NOTHING, Images.Resolve.ALWAYS));
    }

    /// A spec with the digest that an earlier step has found for its image.
    ///
    /// @param currentImage empty for a new service
    ServiceSpec withDigest(ServiceSpec spec, String currentImage) {
        PinnedImage image = pinned.get(spec.image());
        return image == null ? spec : image.applyTo(spec, currentImage);
    }

    Secret login(ServiceSpec spec) {
        return images.login(spec);
    }

    /// Registers the removal of an object that a step has created.
    void onFailure(Runnable removal) {
        undo.push(removal);
    }

    /// The objects created so far stay, even if a later step fails.
    void keepCreated() {
        undo.clear();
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
            return problem.withDetail(known + "what this run had made was taken away again");
        } catch (BeltException e) {
            problem.addSuppressed(e);
            return problem.withDetail(
                    known + "part of the stack is there and stays: " + e.getMessage());
        }
    }
}
