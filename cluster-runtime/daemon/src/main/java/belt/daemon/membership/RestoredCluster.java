package belt.daemon.membership;

import belt.control.ca.CaLoader;
import belt.control.migration.StateMigration;
import belt.core.BeltException;
import belt.daemon.join.FirstManager;
import belt.model.Availability;
import belt.model.Cluster;
import belt.model.ClusterRestore;
import belt.model.ManagerLock;
import belt.model.ManagerPeer;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeVolumes;
import belt.pki.NodeIdentity;
import belt.pki.tls.CurrentIdentity;
import belt.store.Action;
import belt.store.Entry;
import belt.store.Store;
import belt.store.StoreProblem;
import belt.store.View;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// A cluster from a backup, which continues on another machine: with its CA and its tokens, and this node as the only
/// manager. Its former nodes stay in its list: those that still exist can return as workers.
///
/// @param content the backup's state
/// @param node this node
/// @param identity its key and certificate
record RestoredCluster(Store content, Node node, NodeIdentity identity) {
    /// @param backup what {@link Store#save} wrote
    /// @param trial see {@link ClusterRestore}
    /// @throws BeltException.InvalidInput if it holds no cluster
    static RestoredCluster of(
            byte[] backup,
            boolean trial,
            NodeDescription description,
            String address,
            ManagerPeer peer,
            InstantSource clock) {
        var content = new Store();
        try {
            content.load(new ByteArrayInputStream(backup));
        } catch (IOException e) {
            throw new BeltException.Bug("an array can be read", e);
        }
        StateMigration.run(content, clock.instant());
        Cluster cluster =
                content.read(view -> Optional.ofNullable(view.cluster()))
                        .orElseThrow(() ->
                                new BeltException.InvalidInput(
                                        StoreProblem.DAMAGED, "the backup contains no cluster"));
        var first =
                FirstManager.of(
                        new CaLoader(new CurrentIdentity(), clock).issuing(cluster),
                        cluster.id(),
                        cluster.spec().nodeCertExpiry(),
                        new FirstManager.Machine(description, address, peer),
                        Availability.ACTIVE);
        // Part of the first snapshot: the control loops start before actions() is committed.
        ClusterRestore restore = content.read(view -> ClusterRestore.of(view.services(), trial));
        Action record =
                new Action.PutResource(
                        ClusterRestore.KIND.encode(ClusterRestore.NAME, restore),
                        Action.ANY_VERSION);
        content.apply(
                new Entry(
                        clock.instant(),
                        List.of(List.of(record), content.read(RestoredCluster::emptyReports))));
        return new RestoredCluster(content, first.node(), first.identity());
    }

    /// The actions with which this manager takes the place of the former ones.
    List<Action> actions() {
        var actions = new ArrayList<>(ForceNewCluster.demotions(content, node.id()));
        Cluster cluster = content.read(view -> Objects.requireNonNull(view.cluster()));
        if (cluster.lock() == null) { // the new log is encrypted, although the former one was not
            actions.add(
                    new Action.PutCluster(
                            cluster.withLock(ManagerLock.OPEN), cluster.meta().version()));
        }
        actions.add(new Action.PutNode(node, 0));
        return actions;
    }

    /// Removes the reports of nodes that held nothing. They may have received data since the backup, so their content is unknown.
    private static List<Action> emptyReports(View view) {
        return view.resources(NodeVolumes.KIND).stream()
                .filter(each -> NodeVolumes.KIND.decode(each).describeData().isEmpty())
                .<Action>map(each ->
                        new Action.RemoveResource(each.kind(), each.name(), each.meta().version()))
                .toList();
    }
}
