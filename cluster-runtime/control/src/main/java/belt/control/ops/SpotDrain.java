package belt.control.ops;

import belt.api.SessionMessage;
import belt.core.spot.SpotLabels;
import belt.model.Availability;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Drains a node that reports a spot notice. The node repeats it, so a proposal that fails or conflicts is not tried again here.
public final class SpotDrain {
    private static final Logger LOG = LoggerFactory.getLogger(SpotDrain.class);
    private static final Set<String> ACTIONS = Set.of("terminate", "stop", "hibernate");

    private final Store store;
    private final Proposer proposer;

    public SpotDrain(Store store, Proposer proposer) {
        this.store = store;
        this.proposer = proposer;
    }

    /// Does not wait for the log.
    public void noticed(NodeId id, SessionMessage.SpotNotice notice) {
        store.read(view -> view.node(id))
                .filter(node -> node.spec().availability() != Availability.DRAIN)
                .filter(node ->
                        node.description().engine().labels().containsKey(SpotLabels.NOTICES))
                .ifPresent(node -> drain(node, reason(notice)));
    }

    /// Without any text of the node's.
    private static String reason(SessionMessage.SpotNotice notice) {
        Instant at = notice.at();
        return "EC2 will "
                + (ACTIONS.contains(notice.action()) ? notice.action() : "interrupt")
                + " this spot instance"
                + (at == null ? "" : " at " + at);
    }

    private void drain(Node node, String reason) {
        LOG.warn("draining node {}: {}", node.description().hostname(), reason);
        NodeSpec spec = node.spec().drainedFor(reason);
        var _ =
                proposer.propose(
                        List.of(new Action.SetNodeSpec(node.id(), spec, node.meta().version())));
    }
}
