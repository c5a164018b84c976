package belt.control.allocator;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.model.Cluster;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.Node;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the ingress network, which carries published ports, as the cluster's first network, as soon as every manager
/// supports it. If a user removes it, the cluster has none until they create another.
public final class IngressNetwork implements ControlLoop {
    private static final Logger LOG = LoggerFactory.getLogger(IngressNetwork.class);

    private static final NetworkSpec SPEC =
            new NetworkSpec(
                    "ingress",
                    Map.of(),
                    NetworkSpec.OVERLAY,
                    Map.of(),
                    false,
                    false,
                    true,
                    false,
                    "default",
                    Map.of(),
                    List.of(),
                    "");

    private final Outbox outbox;
    private @Nullable Store store;
    private boolean changed;

    public IngressNetwork(Outbox outbox) {
        this.outbox = outbox;
    }

    @Override
    public String name() {
        return "ingress-network";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        changed = true;
        return opened.watch(_ -> {}, Change.OfCluster.class, Change.OfNode.class);
    }

    @Override
    public void observe(List<Change> changes) {
        changed |=
                changes.stream()
                        .anyMatch(each ->
                                each instanceof Change.OfCluster
                                        || (each instanceof Change.OfNode(_, var after)
                                                && (after == null || after.manager() != null)));
    }

    @Override
    public void decide() {
        Store open = store;
        if (!changed || open == null) {
            return;
        }
        changed = false;
        try {
            open.read(IngressNetwork::missing)
                    .ifPresent(network ->
                            outbox.propose(List.of(new Action.PutNetwork(network, 0)), _ -> {}));
        } catch (BeltException e) {
            LOG.warn("creating the ingress network failed: {}", e.getMessage());
        }
    }

    /// The ingress network, if the cluster never had any network and supports one.
    ///
    /// @throws BeltException.InvalidInput if no subnet is free
    public static Optional<Network> missing(View view) {
        Cluster cluster = view.cluster();
        return cluster == null
                        || cluster.lastVni() != 0
                        || findManagerWithoutNetworks(view).isPresent()
                ? Optional.empty()
                : Optional.of(NetworkAllocator.allocate(view, cluster, RandomId.next(), SPEC));
    }

    /// The ingress network for a new cluster whose size is known before its nodes join.
    ///
    /// @throws BeltException.InvalidInput if no subnet is free
    public static Network sizedFor(Cluster cluster, Node first, long expectedNodes) {
        return NetworkAllocator.allocate(
                cluster, List.of(), List.of(first), expectedNodes, RandomId.next(), SPEC);
    }

    /// A manager whose beltd runs without the cluster's networks.
    public static Optional<Node> findManagerWithoutNetworks(View view) {
        return view.nodes().stream()
                .filter(node -> node.manager() != null && !node.description().knowsNetworks())
                .findFirst();
    }

    @Override
    public @Nullable Instant due() {
        return null;
    }
}
