package belt.control.deploy;

import belt.control.ops.Commit;
import belt.control.ops.ResourceOps;
import belt.control.problem.ControlProblem;
import belt.control.wait.Failed;
import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.Bytes;
import belt.core.codec.RecordCodec;
import belt.model.ClusterRestore;
import belt.model.Deployment;
import belt.model.Node;
import belt.model.NodeState;
import belt.model.ResourceChange;
import belt.model.StoredResource;
import belt.model.TypedResource;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentPart;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Failure;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.image.ClusterImage;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// Requested deployments; only on the leader. {@link Deployments} carries them out.
public final class DeploymentOps {
    private static final RecordCodec<DeploymentRequest> CODEC =
            RecordCodec.of(DeploymentRequest.class);

    /// Every manager holds the requests of unfinished deployments in memory.
    private static final long MAX_STORED_BYTES = 2L * DeploymentRequest.MAX_BYTES;

    /// Their names share an entry of the log with a part.
    private static final int MAX_IMAGES = 1_500;

    private final Store store;
    private final Proposer proposer;
    private final ResourceOps resources;

    public DeploymentOps(Store store, Proposer proposer) {
        this.store = store;
        this.proposer = proposer;
        this.resources = new ResourceOps(store, proposer);
    }

    /// Stores a request, encrypted. Has no effect if a deployment has its ID.
    public void submit(DeploymentRequest request, ChangeAuthor author) {
        byte[] bytes = CODEC.encode(request);
        int parts = Math.ceilDiv(bytes.length, DeploymentPart.BYTES);
        for (int part = 0; part < parts && !exists(request.id()); ) {
            int number = part;
            if (resources
                    .tryApply(store.read(view -> changes(view, request, author, bytes, number)))
                    .isPresent()) {
                part++;
            }
        }
    }

    private boolean exists(String id) {
        return store.read(view -> view.resource(DeploymentState.KIND, id)).isPresent();
    }

    /// The state comes with the last part, so that a deployment exists completely or not at all.
    private static List<ResourceChange> changes(
            View view, DeploymentRequest request, ChangeAuthor author, byte[] bytes, int part) {
        if (part == 0) {
            requireSupport(view, bytes.length);
        }
        String name = DeploymentPart.name(request.id(), part);
        int end = Math.min(bytes.length, (part + 1) * DeploymentPart.BYTES);
        long version =
                view.resource(DeploymentPart.KIND, name)
                        .map(stored -> stored.meta().version())
                        .orElse(0L);
        ResourceChange slice =
                ResourceChange.put(
                                DeploymentPart.KIND,
                                name,
                                version,
                                new DeploymentPart(part == 0 ? images(request) : List.of()))
                        .withSecret(
                                Bytes.of(
                                        Arrays.copyOfRange(
                                                bytes, part * DeploymentPart.BYTES, end)));
        if (end < bytes.length) {
            return List.of(slice);
        }
        boolean attributed =
                request.kind() == DeploymentKind.ROLLBACK
                        || (request.kind() != DeploymentKind.REMOVAL
                                && request.steps().stream()
                                        .anyMatch(DeploymentStep.StoreReleases.class::isInstance));
        var header =
                new DeploymentState.Header(
                        request.stack(),
                        request.kind(),
                        author.name(),
                        author.command(),
                        view.version(),
                        attributed,
                        request.steps().size(),
                        part + 1,
                        incarnation(view),
                        new Releases(view, request.stack()).revisionOf(request));
        return List.of(
                slice,
                ResourceChange.put(
                        DeploymentState.KIND,
                        request.id(),
                        0,
                        new DeploymentState(
                                header,
                                DeploymentState.Phase.QUEUED,
                                0,
                                DeploymentState.Traces.NONE,
                                null)));
    }

    private static List<String> images(DeploymentRequest request) {
        return request.steps().stream()
                .flatMap(step -> step.deployed().stream())
                .flatMap(spec -> spec.container().images())
                .filter(image -> ClusterImage.find(image).isPresent())
                .distinct()
                .limit(MAX_IMAGES)
                .toList();
    }

    static String incarnation(View view) {
        return view.restore().map(ClusterRestore::incarnation).orElse("");
    }

    private static void requireSupport(View view, int bytes) {
        for (Node manager : view.managers()) {
            if (manager.status().state() != NodeState.DOWN
                    && !manager.description().features().contains(DeploymentRequest.FEATURE)) {
                throw new BeltException.InvalidInput(
                        ControlProblem.MANAGER_TOO_OLD,
                        "manager "
                                + manager.description().hostname()
                                + " is too old to run deployments: run belt upgrade first");
            }
        }
        long stored =
                view.resources(DeploymentPart.KIND).stream()
                        .mapToLong(part -> part.sealed().length())
                        .sum();
        if (stored + bytes > MAX_STORED_BYTES) {
            throw new BeltException.InvalidInput(
                    ControlProblem.FILES_TOO_LARGE,
                    "the deployment has %s, and unfinished ones already use %s of %s; belt op ls lists them"
                            .formatted(
                                    new ByteSize(bytes),
                                    new ByteSize(stored),
                                    new ByteSize(MAX_STORED_BYTES)));
        }
    }

    DeploymentRequest read(String id, int parts) {
        var bytes = new ByteArrayOutputStream();
        for (int part = 0; part < parts; part++) {
            String name = DeploymentPart.name(id, part);
            StoredResource stored =
                    store.read(view -> view.resource(DeploymentPart.KIND, name))
                            .orElseThrow(() ->
                                    new Failed(
                                            new Failure(
                                                    Failure.Kind.FAILED,
                                                    "the upload of the deployment was interrupted for too long")));
            bytes.writeBytes(resources.secret(stored).toArray());
        }
        return CODEC.decode(bytes.toByteArray());
    }

    /// Whether a stack has changed since a plan was made.
    public boolean isOutdated(String stack, DeploymentRequest.Basis basis) {
        return store.read(view -> !new Releases(view, stack).isAt(basis));
    }

    static boolean isOutdated(View view, DeploymentRequest request) {
        DeploymentRequest.Basis basis = request.basis();
        return basis != null && !new Releases(view, request.stack()).isAt(basis);
    }

    /// Stops a deployment before its next step.
    ///
    /// @return false if it has ended or does not exist
    public boolean cancel(String id, String who) {
        var canceled = new Failure(Failure.Kind.CANCELED, "the deployment was canceled by " + who);
        while (true) {
            TypedResource<DeploymentState> stored =
                    resources.find(DeploymentState.KIND, id).orElse(null);
            if (stored == null || stored.value().failure() != null || stored.value().hasEnded()) {
                return stored != null && !stored.value().hasEnded();
            }
            if (resources
                    .tryApply(
                            List.of(
                                    ResourceChange.put(
                                            DeploymentState.KIND,
                                            id,
                                            stored.meta().version(),
                                            stored.value().failing(canceled))))
                    .isPresent()) {
                return true;
            }
        }
    }

    /// Records a failure that only the client has seen, such as a failed build or a route that is not served. Rollbacks then skip the
    /// deployment.
    public void recordFailure(ChangeAuthor author) {
        Deployment deployment = Objects.requireNonNull(author.deployment());
        List<Action> actions;
        do {
            actions = store.read(view -> failure(view, deployment, author));
        } while (!actions.isEmpty()
                && new Commit(proposer).of(actions.toArray(Action[]::new))
                        instanceof TxResult.Conflict);
    }

    private static List<Action> failure(View view, Deployment deployment, ChangeAuthor author) {
        var releases = new Releases(view, deployment.stack());
        var actions =
                new ArrayList<>(
                        releases.recordFailure(deployment, author.name(), author.command()));
        TypedResource<DeploymentState> stored =
                view.resource(DeploymentState.KIND, deployment.id())
                        .map(DeploymentState.KIND::typed)
                        .orElse(null);
        if (stored != null && stored.value().phase() == DeploymentState.Phase.SUCCEEDED) {
            actions.addAll(releases.finish(stored.value().traces().finishedRelease(), false));
            actions.addAll(new DataSnapshots(view, deployment.stack()).unsettling(deployment.id()));
            DeploymentState failed =
                    stored.value()
                            .failing(
                                    new Failure(
                                                    Failure.Kind.FAILED,
                                                    "its services have started, but a later check has failed")
                                            .withRemedy("belt history"))
                            .in(DeploymentState.Phase.FAILED);
            actions.add(
                    new Action.PutResource(
                            DeploymentState.KIND.encode(deployment.id(), failed),
                            stored.meta().version()));
        }
        return actions;
    }
}
