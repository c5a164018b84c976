package belt.operations.workspace;

import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.LentKeys;
import belt.operations.workspace.cluster.MachineListing;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.invocation.Halt;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.migration.ImportReport;
import belt.operations.workspace.migration.MachineImport;
import belt.operations.workspace.migration.SwarmImport;
import belt.operations.workspace.state.ClusterState;

/// Builds the classes of the `workspace` subject for a command.
public final class WorkspaceWiring {
    private final Invocation context;

    /// For the cluster that the command works on.
    public WorkspaceWiring(Invocation context) {
        this.context = context;
    }

    /// For the given cluster.
    public WorkspaceWiring(Invocation invocation, ClusterState cluster) {
        this(ClusterContext.lazy(invocation, cluster));
    }

    public Risks risks() {
        return new Risks(context.access(), context.out(), context.prompt());
    }

    public Halt halt() {
        return Halt.of(context.connections());
    }

    public ClusterProviders providers() {
        return ClusterContext.lazy(context, context.cluster()).providers();
    }

    public ClusterKeys keys() {
        return ClusterKeys.of(context.cluster(), context.environment().clock(), lentKeys());
    }

    public LentKeys lentKeys() {
        return LentKeys.of(context.connections(), context.cluster());
    }

    public StoppedMachines stoppedMachines() {
        return new StoppedMachines(providers(), context.environment().clock(), context.out());
    }

    public MachineListing listing() {
        return new MachineListing(
                context.cluster(), providers(), context.environment().clock(), context.out());
    }

    public MachineImport machineImport(ImportReport report) {
        return new MachineImport(
                context.cluster(), providers(), context.environment().clock(), report);
    }

    public SwarmImport swarmImport(ImportReport report) {
        return new SwarmImport(context.cluster(), providers(), report);
    }
}
