package belt.control.ops;

import belt.control.allocator.IngressNetwork;
import belt.control.allocator.NetworkAllocator;
import belt.core.Deadline;
import belt.core.RandomId;
import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.Node;
import belt.model.NodeId;
import belt.store.Action;
import belt.store.NetworkUse;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Requested changes of the cluster's networks; only on the leader.
public final class NetworkOps {
    /// Networks that exist on every node.
    private static final Set<String> PREDEFINED = Set.of("bridge", "host", "none");

    private static final Duration PROXY_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Store store;
    private final Commit commit;

    public NetworkOps(Store store, Proposer proposer) {
        this.store = store;
        this.commit = new Commit(proposer, store);
    }

    /// Stores a network and allocates its subnets.
    ///
    /// @throws belt.core.BeltException.Conflict if the name is taken
    /// @throws belt.core.BeltException.InvalidInput if a subnet is not available, or a manager runs without networks
    public Network create(NetworkSpec spec) {
        if (PREDEFINED.contains(spec.name())) {
            throw SwarmTexts.predefinedNetwork(spec.name(), "created");
        }
        // the first network must be the ingress network, even if this request precedes the loop
        // that creates it
        store.read(IngressNetwork::missing)
                .ifPresent(ingress -> commit.of(new Action.PutNetwork(ingress, 0)));
        String id = RandomId.next();
        while (true) {
            var actions = new ArrayList<>(store.read(view -> new PreviewChecks(view).admit(spec)));
            Network network = store.read(view -> allocated(view, id, spec));
            actions.addFirst(new Action.PutNetwork(network, 0));
            if (commit.of(actions.toArray(Action[]::new)) instanceof TxResult.Committed) {
                return store.read(view -> view.network(id)).orElse(network);
            }
            // another network was stored in the meantime: the next attempt avoids its subnets, or
            // reports the conflict
        }
    }

    private static Network allocated(View view, String id, NetworkSpec spec) {
        Cluster cluster = Optional.ofNullable(view.cluster()).orElseThrow(SwarmTexts::noCluster);
        Optional<Node> without = IngressNetwork.findManagerWithoutNetworks(view);
        if (without.isPresent()) {
            throw SwarmTexts.managerWithoutNetworks(without.get());
        }
        if (view.networkByName(spec.name()).isPresent()) {
            throw SwarmTexts.networkNameTaken(spec.name());
        }
        if (spec.ingress() && view.ingress().isPresent()) {
            throw SwarmTexts.secondIngress(view.ingress().get().id());
        }
        return NetworkAllocator.allocate(view, cluster, id, spec);
    }

    /// Removes a network that nothing uses.
    ///
    /// @throws belt.core.BeltException.InvalidInput if something does; the message names it
    public void remove(String id) {
        Network network =
                store.read(view -> view.network(id))
                        .orElseThrow(() -> SwarmTexts.networkNotFound(id));
        awaitProxy(network);
        while (commit.of(new Action.RemoveNetwork(id)) instanceof TxResult.Conflict) {
            Optional<NetworkUse> use = store.read(view -> NetworkUse.of(view, network));
            if (use.isPresent()) {
                throw SwarmTexts.networkInUse(network, use.get());
            }
        }
    }

    /// `docker stack rm` removes a network right after its services, and tries only once.
    private void awaitProxy(Network network) {
        try {
            Deadline.in(PROXY_TIMEOUT)
                    .await(
                            POLL_INTERVAL,
                            () ->
                                    store.read(view ->
                                            NetworkUse.of(view, network)
                                                    .filter(use ->
                                                            RouteChecks.isLeftByProxy(
                                                                    view, network, use))
                                                    .isEmpty()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Allocates the addresses of a standalone container.
    ///
    /// @param wanted its network by id; with the requested addresses, or none
    /// @return the container with its addresses
    public AttachedContainer attach(AttachedContainer wanted) {
        String id = wanted.attachment().network();
        Network network =
                store.read(view -> view.network(id))
                        .orElseThrow(() -> SwarmTexts.networkNotFound(id));
        if (!network.spec().attachable()) {
            throw SwarmTexts.notAttachable(network.spec().name());
        }
        if (network.spec().encrypted() && !encrypts(wanted.node())) {
            throw SwarmTexts.notEncrypting(network.spec().name());
        }
        TxResult result = commit.of(new Action.AttachContainer(wanted));
        if (result instanceof TxResult.Conflict(var what)) {
            throw SwarmTexts.notAttached(what);
        }
        return store.read(view -> view.attachedContainer(wanted.id()))
                .orElseThrow(() -> SwarmTexts.notAttached("the attachment was released"));
    }

    private boolean encrypts(NodeId node) {
        return store.read(view -> view.node(node))
                .filter(each -> !each.description().tunnelKey().isEmpty())
                .isPresent();
    }

    /// Releases the addresses of standalone containers.
    ///
    /// @param ids the ids of the attachments
    public void detach(List<String> ids) {
        if (!ids.isEmpty()) {
            commit.of(new Action.DetachContainers(ids));
        }
    }
}
