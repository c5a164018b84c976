package belt.control.ca;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.core.Secret;
import belt.model.Cluster;
import belt.model.Node;
import belt.model.NodeState;
import belt.model.Role;
import belt.model.RootRotation;
import belt.model.state.RootSuccession;
import belt.pki.JoinToken;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import belt.store.Watch;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends the replacement of the cluster's CA once every manager and every working node has a certificate of the new one. The dispatcher
/// tells the nodes to request it. Unlike in SwarmKit, a broken worker does not keep the old CA valid; it is readmitted when it returns.
public final class RootRotationReconciler implements ControlLoop {
    private static final Logger LOG = LoggerFactory.getLogger(RootRotationReconciler.class);

    /// Connected workers are left behind if no node has renewed its certificate for this long.
    static final Duration STALLED = Duration.ofMinutes(1);

    private record Remaining(RootRotation rotation, int nodes) {}

    private final Outbox outbox;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    private @Nullable Store store;
    private boolean changed;
    private boolean proposed;
    private @Nullable Remaining remaining;
    private Instant stalledAt = Instant.MAX;
    private @Nullable Instant due;

    public RootRotationReconciler(Outbox outbox, InstantSource clock) {
        this.clock = clock;
        this.outbox = outbox;
    }

    @Override
    public String name() {
        return "root-rotation";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        remaining = null;
        changed = true;
        proposed = false;
        return opened.watch(_ -> {}, Change.OfCluster.class, Change.OfNode.class);
    }

    @Override
    public void observe(List<Change> changes) {
        changed = true;
    }

    @Override
    public void decide() {
        Store open = store;
        if (due != null && !clock.instant().isBefore(due)) {
            due = null;
            changed = true;
        }
        if (!changed || proposed || open == null) {
            return;
        }
        changed = false;
        List<Action> actions = open.read(this::end);
        if (!actions.isEmpty()) {
            proposed = true;
            outbox.propose(actions, this::proposed);
        }
    }

    private void proposed(TxResult result) {
        proposed = false;
        if (result instanceof TxResult.Committed) {
            LOG.info("CA rotation finished: the old CA is no longer trusted");
        } else {
            changed = true; // the cluster object was changed meanwhile
        }
    }

    private List<Action> end(View view) {
        Cluster cluster = view.cluster();
        RootRotation rotation = cluster == null ? null : cluster.rotation();
        if (cluster == null || rotation == null) {
            due = null;
            return List.of();
        }
        var tls = ClusterTls.of(cluster);
        List<Node> behind = view.nodes().stream().filter(node -> !tls.hasIssued(node)).toList();
        var now = new Remaining(rotation, behind.size());
        if (!now.equals(remaining)) {
            remaining = now;
            stalledAt = clock.instant().plus(STALLED);
            due = stalledAt;
        }
        var end =
                new Action.PutCluster(
                        cluster.rotated(rotation, newToken(rotation), newToken(rotation)),
                        cluster.meta().version());
        Optional<String> earlier =
                view.find(RootSuccession.KIND, RootSuccession.NAME)
                        .map(RootSuccession::crossSigned);
        if (behind.isEmpty()) {
            return earlier.isEmpty()
                    ? List.of(end)
                    : List.of(
                            end,
                            new Action.RemoveResource(
                                    RootSuccession.KIND.name(),
                                    RootSuccession.NAME,
                                    Action.ANY_VERSION));
        }
        if (!behind.stream().allMatch(this::mayStayBehind)) {
            return List.of();
        }
        var succession = new RootSuccession(earlier.orElse("") + rotation.crossSigned());
        return List.of(
                end,
                new Action.PutResource(
                        RootSuccession.KIND.encode(RootSuccession.NAME, succession),
                        Action.ANY_VERSION));
    }

    private boolean mayStayBehind(Node node) {
        return node.manager() == null
                && node.spec().role() == Role.WORKER
                && (node.status().state() == NodeState.DOWN
                        || !clock.instant().isBefore(stalledAt));
    }

    private Secret newToken(RootRotation rotation) {
        return JoinToken.create(rotation.rootCertificate(), random).text();
    }

    @Override
    public @Nullable Instant due() {
        return due;
    }
}
