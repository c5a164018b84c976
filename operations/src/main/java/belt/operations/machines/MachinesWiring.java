package belt.operations.machines;

import belt.operations.access.AccessWiring;
import belt.operations.machines.node.ManagerSearch;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.state.ClusterState;

/// Builds the classes of the `machines` subject for a command.
public final class MachinesWiring {
    private final Invocation context;
    private final AccessWiring access;

    /// For the cluster that the command works on.
    public MachinesWiring(Invocation context) {
        this.context = context;
        this.access = new AccessWiring(context);
    }

    /// For the given cluster.
    public MachinesWiring(Invocation invocation, ClusterState cluster) {
        this(ClusterContext.lazy(invocation, cluster));
    }

    public ManagerSearch managerSearch() {
        return new ManagerSearch(
                context.cluster(), access.apis(), context.environment().clock(), context.out());
    }
}
