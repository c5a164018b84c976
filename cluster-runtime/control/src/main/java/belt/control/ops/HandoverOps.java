package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.control.volume.VolumeOrders;
import belt.core.BeltException;
import belt.model.Node;
import belt.model.NodeState;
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
import java.util.List;
import java.util.Optional;

/// Accepts requests for volume handovers, and signals about them; only on the leader. A control loop does the work. The monitor orders
/// the submissions.
public final class HandoverOps {
    private final Store store;
    private final Commit commit;

    public HandoverOps(Store store, Proposer proposer) {
        this.store = store;
        this.commit = new Commit(proposer);
    }

    /// Has no effect if the request is repeated.
    ///
    /// @throws BeltException.Conflict if another handover has one of the volumes
    public synchronized void submit(HandoverRequest request) {
        List<TypedResource<VolumeHandover>> all = list();
        if (all.stream().anyMatch(each -> each.name().equals(request.id()))) {
            return;
        }
        for (TypedResource<VolumeHandover> other : all) {
            for (VolumeHandover.Part part : request.parts()) {
                if (other.value().reserves(part.volume())) {
                    throw conflict(
                            "volume %s is being moved or restored by operation %s"
                                    .formatted(part.volume(), other.value().operation()));
                }
            }
        }
        VolumeHandover handover = store.read(view -> begin(view, request));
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

    private static VolumeHandover begin(View view, HandoverRequest request) {
        Node target =
                view.node(request.target())
                        .orElseThrow(() -> SwarmTexts.nodeNotFound(request.target().value()));
        String volume = request.parts().getFirst().volume();
        VolumeClaim first = view.claim(volume).orElseGet(() -> VolumeClaim.of(volume, target));
        ChangeAuthor author = ChangeAuthor.current().orElseGet(() -> new ChangeAuthor("", ""));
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
            Optional<VolumeHandover> next = after(stored.value(), signal);
            if (next.isEmpty() || put(stored.name(), stored.meta().version(), next.get())) {
                return;
            }
        }
    }

    private Optional<VolumeHandover> after(VolumeHandover handover, VolumeHandover.Signal signal) {
        return switch (signal) {
            case RENEW -> Optional.of(handover).filter(VolumeHandover::awaitsCommand);
            case COPIED ->
                    Optional.of(handover.withState(State.COPIED))
                            .filter(_ -> handover.state() == State.COPYING);
            case CANCEL ->
                    handover.state() == State.FAILED
                            ? Optional.empty()
                            : Optional.of(canceled(handover));
        };
    }

    /// A target that is down may never finish replacing its paths.
    private VolumeHandover canceled(VolumeHandover handover) {
        boolean targetUp =
                store.read(view -> view.node(handover.target()))
                        .filter(node -> node.status().state() != NodeState.DOWN)
                        .isPresent();
        if (!handover.isUndecided() || (handover.state() == State.REPLACING && targetUp)) {
            throw conflict(
                    "it is too late to cancel %s: the data of volume %s is already being replaced"
                            .formatted(
                                    handover.operation(), String.join(", ", handover.volumes())));
        }
        return handover.withProblem(VolumeHandover.Cause.CANCELED, "");
    }

    private static BeltException conflict(String message) {
        return new BeltException.Conflict(ControlProblem.OUT_OF_SEQUENCE, message);
    }
}
