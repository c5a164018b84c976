package belt.operations.up;

import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.applications.stack.StackRun;
import belt.operations.data.volume.ClaimReassigner;
import belt.operations.machines.machine.CreationOperations;
import belt.operations.machines.machine.MachineOperations;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.membership.join.JoinUserData;
import belt.operations.membership.member.Evacuation;
import belt.operations.membership.member.NodeChanges;
import belt.operations.membership.member.NodeCleanup;
import belt.operations.membership.rolling.RollingNodeUpdate;
import belt.operations.membership.tracking.OperationRecorder;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.state.Inventory;
import java.util.function.Supplier;

/// Creates the classes of `belt up` and `belt down`.
public final class UpWiring {
    private final ClusterContext context;

    public UpWiring(ClusterContext context) {
        this.context = context;
    }

    public CostEstimate costEstimate(Progress progress) {
        return new CostEstimate(
                new MachineOperations(context, progress), context.environment(), context.out());
    }

    public Teardown teardown(Progress progress) {
        return new Teardown(
                context.workspace(),
                context.cluster(),
                new NodeCleanup(context, progress),
                new MachineOperations(context, progress),
                context.interrupts(),
                progress);
    }

    public UpRunner runner(
            ClusterFile file,
            ComposePart compose,
            OperationRecorder recorder,
            Supplier<Progress> display) {
        Apis apis = new AccessWiring(context).apis();
        return new UpRunner(
                progress -> target(file, compose, recorder.command(), progress),
                compose,
                apis,
                new ClaimReassigner(context, apis),
                recorder,
                context.interrupts(),
                display);
    }

    private UpTarget target(
            ClusterFile file, ComposePart compose, String again, Progress progress) {
        Apis apis = new AccessWiring(context).apis();
        Inventory inventory = context.cluster().inventory();
        var nodes = new NodeChanges(context, apis);
        return new UpTarget(
                new MachineChanges(
                        inventory,
                        new MachineOperations(context, progress),
                        new CreationOperations(context, progress),
                        new MachineOperations(context, progress),
                        new NodeProvisioning(context, progress),
                        new RollingNodeUpdate(context, progress),
                        progress),
                new ProvisioningBatch(
                        inventory,
                        new NodeProvisioning(context, progress)
                                .withRunningServers()
                                .withHello(compose.runsHello()),
                        progress,
                        again),
                new ServerCheck(context, apis, teardown(progress), again),
                teardown(progress),
                new MemberChanges(
                        context,
                        context.cluster(),
                        apis,
                        nodes,
                        new Evacuation(context, apis),
                        progress),
                new ClusterChanges(apis),
                new StackRun(context, apis),
                new FileRules(file, compose, context),
                new GroupSetup(
                        inventory,
                        apis,
                        new JoinUserData(context, progress),
                        rules -> new ControllerService(context, rules),
                        nodes,
                        progress));
    }
}
