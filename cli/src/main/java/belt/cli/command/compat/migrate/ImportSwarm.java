package belt.cli.command.compat.migrate;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.LockedRun;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.compat.gateway.DiscoveryOptions;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.discovery.HostPort;
import belt.operations.workspace.migration.ImportReport;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// `belt import swarm`.
final class ImportSwarm implements Command {
    private final DiscoveryOptions discovery = new DiscoveryOptions();
    private final Opt<String> user =
            Opt.text("--ssh-user", "NAME").orElse("").help("the account on the hosts");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.MACHINES,
                        "import swarm",
                        "Take over the hosts of a classic Swarm from its discovery")
                .arguments("DISCOVERY")
                .options(user, discovery.opt())
                .example("belt import swarm consul://10.0.0.9:8500/swarm", "all engines in Consul")
                .example("belt import swarm 'nodes://10.0.0.[1:3]:2376'", "three addresses")
                .note(
                        "Only records are written: nothing is changed on the hosts. belt machine provision turns them into nodes."
                                + " belt swarm list shows what a discovery has.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        List<HostPort> engines = discovery.parse(call, call.argument(0)).read();
        if (!call.access().writes()
                && call.workspace()
                        .active()
                        .isPresent()) { // an import that may not write only reports
            var planned = new ImportReport();
            new WorkspaceWiring(ClusterContext.of(call.invocation(), call.cluster()))
                    .swarmImport(planned)
                    .take(engines, call.get(user));
            return ImportTable.print(call, planned);
        }
        return Execution.of(
                        call,
                        engines,
                        each -> PlannedChange.create("machine", "generic " + each.host(), ""))
                .exit(() -> {
                    ClusterContext clusterContext =
                            ClusterContext.of(call.invocation(), ImportTarget.of(call));
                    var report = new ImportReport();
                    LockedRun.of(call, clusterContext, "import swarm")
                            .run(() ->
                                    new WorkspaceWiring(clusterContext)
                                            .swarmImport(report)
                                            .take(engines, call.get(user)));
                    int exit = ImportTable.print(call, report);
                    if (report.count("machine") > 0) {
                        call.out().next("belt machine provision");
                    }
                    return exit;
                });
    }
}
