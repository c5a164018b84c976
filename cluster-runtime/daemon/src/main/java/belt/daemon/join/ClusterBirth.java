package belt.daemon.join;

import belt.control.allocator.IngressNetwork;
import belt.core.ClusterPorts;
import belt.core.RandomId;
import belt.http.swarm.node.LocalNode;
import belt.model.Cluster;
import belt.model.ClusterId;
import belt.model.ManagerLock;
import belt.model.ManagerPeer;
import belt.model.Meta;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.state.MigrationMarker;
import belt.net.SubnetSizes;
import belt.pki.ClusterCa;
import belt.pki.JoinToken;
import belt.pki.NodeIdentity;
import belt.pki.storage.UnlockKey;
import belt.store.Action;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A new cluster of one manager: its CA, its tokens, and the first node's identity.
///
/// @param cluster the cluster object
/// @param node the first node
/// @param identity the first node's key and certificate
/// @param ingress present if the cluster is expected to become large; otherwise the leader creates the network
public record ClusterBirth(
        Cluster cluster, Node node, NodeIdentity identity, Optional<Network> ingress) {
    private static final List<String> DEFAULT_POOL = List.of("10.0.0.0/8");
    private static final int DEFAULT_DATA_PATH_PORT = ClusterPorts.VXLAN;

    public static ClusterBirth of(
            LocalNode.InitRequest request,
            NodeDescription description,
            String address,
            ManagerPeer peer,
            InstantSource clock) {
        var ca = ClusterCa.create(clock);
        var random = new SecureRandom();
        var clusterId = new ClusterId(RandomId.next());
        var lock =
                request.spec().autoLockManagers()
                        ? new ManagerLock(UnlockKey.create(random).text(), 1)
                        : ManagerLock.OPEN;
        var cluster =
                new Cluster(
                                clusterId,
                                Meta.NEW,
                                request.spec(),
                                JoinToken.create(ca.rootPem(), random).text(),
                                JoinToken.create(ca.rootPem(), random).text(),
                                ca.rootPem(),
                                ca.keyPem(),
                                request.addressPool().isEmpty()
                                        ? DEFAULT_POOL
                                        : request.addressPool(),
                                request.subnetSize() == 0
                                        ? SubnetSizes.DEFAULT_MASK_LENGTH
                                        : request.subnetSize(),
                                request.dataPathPort() == 0
                                        ? DEFAULT_DATA_PATH_PORT
                                        : request.dataPathPort(),
                                List.of())
                        .withLock(lock);
        var first =
                FirstManager.of(
                        ca,
                        clusterId,
                        request.spec().nodeCertExpiry(),
                        new FirstManager.Machine(description, address, peer),
                        request.availability());
        return new ClusterBirth(
                cluster,
                first.node(),
                first.identity(),
                request.expectedNodes() > SubnetSizes.SMALL_CLUSTER
                        ? Optional.of(
                                IngressNetwork.sizedFor(
                                        cluster, first.node(), request.expectedNodes()))
                        : Optional.empty());
    }

    /// The actions that store the cluster, once its log has a leader.
    public List<Action> actions() {
        var actions =
                new ArrayList<Action>(
                        List.of(
                                new Action.PutCluster(cluster, 0),
                                new Action.PutNode(node, 0),
                                new Action.PutResource(MigrationMarker.resource(), 0)));
        ingress.ifPresent(network -> actions.add(new Action.PutNetwork(network, 0)));
        return actions;
    }
}
