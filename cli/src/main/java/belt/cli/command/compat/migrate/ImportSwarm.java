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
            Opt.text("--ssh-user", "NAME").orElse("").help("SSH user for the hosts");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.MACHINES,
                        "import swarm",
                        "Import hosts from a classic Swarm discovery backend")
                .target(Spec.Target.CLUSTER)
                .arguments("DISCOVERY")
                .options(user, discovery.opt())
                .example(
                        "belt import swarm consul://10.0.0.9:8500/swarm",
                        "import all engines registered in Consul")
                .example("belt import swarm 'nodes://10.0.0.[1:3]:2376'", "import three addresses")
                .note(
                        "The import records the hosts without modifying them. To set them up as nodes, run belt"
                                + " machine provision. To see which hosts a backend contains, run belt swarm list.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        List<HostPort> engines = discovery.parse(call, call.argument(0)).read();
        if (!call.access().writes()
                && call.findClusterName()
                        .isPresent()) { // an import that may not write only reports
            var planned = new ImportReport();
            new WorkspaceWiring(ClusterContext.of(call.invocation(), ImportTarget.of(call)))
                    .swarmImport(planned)
                    .take(engines, call.get(user));
            return ImportTable.print(
                    call, planned, engines.stream().map(each -> each.host()).toList());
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
