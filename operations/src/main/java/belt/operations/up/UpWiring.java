package belt.operations.up;

import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.machines.MachinesWiring;
import belt.operations.membership.MembershipWiring;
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
                new MachinesWiring(context).creator(progress),
                context.environment(),
                context.out());
    }

    public Teardown teardown(Progress progress) {
        return new Teardown(
                context.workspace(),
                context.cluster(),
                new MembershipWiring(context).nodeCleanup(progress),
                new MachinesWiring(context).remover(progress),
                context.interrupts(),
                progress);
    }

    public UpRunner runner(
            ClusterFile file,
            ComposePart compose,
            OperationRecorder recorder,
            Supplier<Progress> display) {
        return new UpRunner(
                progress -> target(file, compose, recorder.command(), progress),
                new ApplicationsWiring(context).stackRun(compose.logins()),
                new ApplicationsWiring(context).claimReassigner(),
                recorder,
                context.interrupts(),
                display);
    }

    private UpTarget target(
            ClusterFile file, ComposePart compose, String again, Progress progress) {
        Apis apis = new AccessWiring(context).apis();
        Inventory inventory = context.cluster().inventory();
        var nodes = new MembershipWiring(context).nodeChanges();
        return new UpTarget(
                new MachineChanges(
                        inventory,
                        new MachinesWiring(context).creator(progress),
                        new MachinesWiring(context).creations(progress),
                        new MachinesWiring(context).power(progress),
                        new MachinesWiring(context).provisioning(progress),
                        new MembershipWiring(context).rollingNodeUpdate(progress),
                        progress),
                new ProvisioningBatch(
                        inventory,
                        new MachinesWiring(context)
                                .provisioning(progress)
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
                        new MembershipWiring(context).evacuation(),
                        progress),
                new ClusterChanges(apis),
                new ApplicationsWiring(context).stackRun(),
                new FileRules(file, compose, context),
                new GroupSetup(
                        inventory,
                        apis,
                        new MembershipWiring(context).joinUserData(progress),
                        rules -> new ControllerService(context, rules),
                        nodes,
                        progress));
    }
}
