package belt.daemon.membership;

import belt.api.SessionMessage.ManagerAddress;
import belt.model.Location;
import belt.model.ManagerPeer;
import belt.model.Node;
import belt.store.Store;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Where this manager calls the Raft server of another: in another site at its public address. A manager keeps its first address in the
/// Raft group, because Ratis cannot change it, so that address is translated to the present one.
///
/// @param site this node's
/// @param told the managers as the leader last named them to this node. After a restart the store is behind until there
///     is a leader, who cannot be elected without these.
/// @param store knows nodes that are no managers yet
record ManagerReach(String site, Supplier<List<ManagerAddress>> told, Store store)
        implements UnaryOperator<String> {
    @Override
    public String apply(String member) {
        String address =
                findPresent(member)
                        .map(cluster -> host(cluster) + member.substring(host(member).length()))
                        .orElse(member);
        String host = host(address);
        return told.get().stream()
                .filter(each -> host(each.cluster()).equals(host))
                .findFirst()
                .map(ManagerAddress::location)
                .or(() -> stored(host))
                .map(location -> location.reach(address, site))
                .orElse(address);
    }

    private Optional<String> findPresent(String member) {
        return told.get().stream()
                .filter(each -> each.raft().equals(member))
                .map(ManagerAddress::cluster)
                .findFirst()
                .or(() ->
                        store.read(view ->
                                view.managers().stream()
                                        .flatMap(node -> Stream.ofNullable(node.manager()))
                                        .filter(peer -> peer.raftAddress().equals(member))
                                        .map(ManagerPeer::clusterAddress)
                                        .findFirst()));
    }

    private Optional<Location> stored(String host) {
        return store.read(view ->
                view.nodes().stream()
                        .filter(node -> node.status().address().equals(host))
                        // a node that was made anew may have left its former self behind
                        .max(Comparator.comparingLong(Node::number))
                        .map(node -> node.description().location()));
    }

    private static String host(String address) {
        return address.substring(0, Math.max(0, address.lastIndexOf(':')));
    }
}
