package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.control.volume.VolumeOrders;
import belt.core.BeltException;
import belt.core.Durations;
import belt.model.Node;
import belt.model.NodeState;
import belt.model.StoredResource;
import belt.model.TypedResource;
import belt.model.VolumeClaim;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeHandover.State;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Accepts requests for volume handovers, and signals about them; only on the leader. A control loop does the work. The monitor orders
/// the submissions.
public final class HandoverOps {
    private final Store store;
    private final Commit commit;
    private final InstantSource clock;

    public HandoverOps(Store store, Proposer proposer, InstantSource clock) {
        this.store = store;
        this.commit = new Commit(proposer);
        this.clock = clock;
    }

    /// Has no effect if the request is repeated.
    ///
    /// @throws BeltException.Conflict if another handover has one of the volumes
    public synchronized void submit(HandoverRequest request) {
        if (list().stream().anyMatch(each -> each.name().equals(request.id()))) {
            return;
        }
        ChangeAuthor author = ChangeAuthor.current().orElseGet(() -> new ChangeAuthor("", ""));
        VolumeHandover handover = store.read(view -> begin(view, request, author));
        put(request.id(), 0, handover); // a conflict means that an earlier attempt has stored it
    }

    private List<TypedResource<VolumeHandover>> list() {
        return store.read(view -> List.copyOf(view.resources(VolumeHandover.KIND))).stream()
                .map(VolumeHandover.KIND::typed)
                .toList();
    }

    /// @return false if the resource has another version
    private boolean put(String name, long version, VolumeHandover handover) {
        return commit.of(
                        new Action.PutResource(VolumeHandover.KIND.encode(name, handover), version))
                instanceof TxResult.Committed;
    }

    /// @throws BeltException.Conflict if a handover has the volume
    static void requireUnreserved(View view, String volume) {
        for (StoredResource stored : view.resources(VolumeHandover.KIND)) {
            VolumeHandover handover = VolumeHandover.KIND.decode(stored);
            if (handover.reserves(volume)) {
                throw conflict(
                        "volume %s is being moved or restored by operation %s"
                                .formatted(volume, handover.operation()));
            }
        }
    }

    /// The first state of a handover. Its resource is named after the request's id.
    ///
    /// @throws BeltException.Conflict if another handover has one of the volumes
    public static VolumeHandover begin(View view, HandoverRequest request, ChangeAuthor author) {
        request.parts().forEach(part -> requireUnreserved(view, part.volume()));
        Node target =
                view.node(request.target())
                        .orElseThrow(() -> SwarmTexts.nodeNotFound(request.target().value()));
        String volume = request.parts().getFirst().volume();
        VolumeClaim first = view.claim(volume).orElseGet(() -> VolumeClaim.of(volume, target));
        return VolumeHandover.of(
                request,
                first.node(),
                first.hostname(),
                new VolumeHandover.Origin(
                        author.name(),
                        author.command(),
                        VolumeOrders.incarnation(view),
                        request.attended()));
    }

    /// A signal may be repeated. One for a handover that has failed has no effect.
    ///
    /// @throws BeltException.Conflict if it is too late to cancel
    public void signal(String id, VolumeHandover.Signal signal) {
        while (true) {
            TypedResource<VolumeHandover> stored =
                    list().stream()
                            .filter(each -> each.value().id().equals(id))
                            .findFirst()
                            .orElseThrow(() ->
                                    new BeltException.NotFound(
                                            ControlProblem.NOT_FOUND,
                                            "operation "
                                                    + VolumeHandover.operation(id)
                                                    + " not found"));
            Optional<VolumeHandover> next = after(stored, signal);
            if (next.isEmpty() || put(stored.name(), stored.meta().version(), next.get())) {
                return;
            }
        }
    }

    private Optional<VolumeHandover> after(
            TypedResource<VolumeHandover> stored, VolumeHandover.Signal signal) {
        VolumeHandover handover = stored.value();
        return switch (signal) {
            case RENEW -> Optional.of(handover).filter(VolumeHandover::awaitsCommand);
            case PRECOPIED ->
                    Optional.of(handover.withState(State.PRECOPIED))
                            .filter(_ -> handover.state() == State.PRECOPYING);
            case COPIED ->
                    Optional.of(handover.withState(State.COPIED))
                            .filter(_ -> handover.state() == State.COPYING);
            case CANCEL ->
                    handover.state() == State.FAILED
                                    || handover.cause() == VolumeHandover.Cause.CANCELED
                            ? Optional.empty()
                            : Optional.of(canceled(handover, stored.meta().updatedAt()));
        };
    }

    private VolumeHandover canceled(VolumeHandover handover, Instant lastStep) {
        String refusal =
                "it is too late to cancel %s: the data of volume %s is already being replaced"
                        .formatted(handover.operation(), String.join(", ", handover.volumes()));
        if (!handover.isUndecided()) {
            throw conflict(refusal);
        }
        if (handover.state() == State.REPLACING && !isStuck(handover, lastStep)) {
            throw conflict(
                    refusal
                            + "; cancel it again if the node has not finished after "
                            + Durations.text(VolumeHandover.STEP_TIMEOUT));
        }
        return handover.withProblem(VolumeHandover.Cause.CANCELED, "");
    }

    /// A target that is down, or whose engine is, may never finish replacing its paths.
    private boolean isStuck(VolumeHandover handover, Instant lastStep) {
        return !clock.instant().isBefore(lastStep.plus(VolumeHandover.STEP_TIMEOUT))
                || store.read(view -> view.node(handover.target()))
                        .filter(node -> node.status().state() != NodeState.DOWN)
                        .isEmpty();
    }

    private static BeltException conflict(String message) {
        return new BeltException.Conflict(ControlProblem.OUT_OF_SEQUENCE, message);
    }
}
