package belt.control.dispatcher;

import belt.api.SessionMessage.ManagerAddress;
import belt.model.Node;
import belt.model.NodeId;
import belt.store.Store;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The managers and their addresses, the leader first: the list that nodes use to connect.
public final class ManagerDirectory {
    private final Store store;
    private final Supplier<Optional<NodeId>> leader;

    /// @param leader the current leader as far as this manager knows
    public ManagerDirectory(Store store, Supplier<Optional<NodeId>> leader) {
        this.store = store;
        this.leader = leader;
    }

    /// All managers, the leader first if it is known.
    public List<ManagerAddress> managers() {
        Optional<NodeId> first = leader.get();
        List<ManagerAddress> all =
                store.read(view -> {
                    var found = new ArrayList<ManagerAddress>();
                    for (Node node : view.managers()) {
                        if (node.manager() != null) {
                            found.add(
                                    new ManagerAddress(
                                            node.id(),
                                            node.manager().clusterAddress(),
                                            node.manager().apiAddress(),
                                            node.description().site(),
                                            node.description().publicAddress(),
                                            node.manager().raftAddress()));
                        }
                    }
                    return found;
                });
        return all.stream()
                .sorted(
                        Comparator.comparing((ManagerAddress m) ->
                                        !first.equals(Optional.of(m.nodeId())))
                                .thenComparing(m -> m.nodeId()))
                .toList();
    }

    /// The leader's address, if it is known and no election is in progress.
    public Optional<ManagerAddress> leader() {
        Optional<NodeId> id = leader.get();
        return managers().stream().filter(m -> id.equals(Optional.of(m.nodeId()))).findFirst();
    }
}
