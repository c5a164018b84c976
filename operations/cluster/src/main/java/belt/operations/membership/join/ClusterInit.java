package belt.operations.membership.join;

import belt.client.ClusterClient;
import belt.client.NodeInfo;
import belt.core.BeltException;
import belt.net.Cidr;
import belt.operations.access.api.Apis;
import belt.operations.access.api.SwarmProblem;
import belt.operations.machines.firewall.ManagerRules;
import belt.operations.workspace.cluster.PoolRequest;
import belt.provider.Machine;
import java.util.Map;
import java.util.function.Function;

/// Initializes a cluster on its first manager.
public final class ClusterInit {
    private final Apis apis;
    private final ClusterPool pools;
    private final ManagerRules managerRules;

    public ClusterInit(Apis apis, ClusterPool pools, ManagerRules managerRules) {
        this.apis = apis;
        this.pools = pools;
        this.managerRules = managerRules;
    }

    /// Makes a cluster of a machine, unless it is a manager already.
    ///
    /// @param remedy the command to try with an address pool that is free
    /// @return the node's id
    /// @throws BeltException.Conflict if it is a worker of some cluster, or the pool cannot be had
    public String init(Machine machine, PoolRequest wanted, Function<String, String> remedy)
            throws InterruptedException {
        return init(machine, wanted, 0, remedy);
    }

    /// @param expectedNodes the number of nodes to size the ingress network for; 0 if unknown
    public String init(
            Machine machine, PoolRequest wanted, int expectedNodes, Function<String, String> remedy)
            throws InterruptedException {
        ClusterClient client = apis.of(machine);
        NodeInfo node = client.system().node();
        if (node.manager()) {
            pools.requireSame(client, wanted);
            apis.recordNodes(Map.of(machine, node.id()));
            return node.id();
        }
        if (node.member()) {
            throw new BeltException.Conflict(
                            SwarmProblem.OTHER_CLUSTER,
                            machine.name() + " is already a " + node.role() + " in a cluster")
                    .withRemedy("belt swarm leave " + machine.name());
        }
        PoolRequest pool = pools.choose(apis, machine, node, wanted, remedy);
        managerRules.addFirst(machine);
        String id =
                client.membership()
                        .init(
                                "",
                                pool.ranges().stream().map(Cidr::toString).toList(),
                                pool.mask(),
                                expectedNodes);
        apis.recordNodes(Map.of(machine, id));
        return id;
    }
}
