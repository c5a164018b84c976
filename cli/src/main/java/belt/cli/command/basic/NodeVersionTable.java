package belt.cli.command.basic;

import belt.cli.command.Call;
import belt.cli.command.Exit;
import belt.cli.output.View;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.NodeVersions;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.Nodes;
import belt.provider.Machine;
import java.util.List;
import java.util.Map;

/// What `belt version --nodes` prints. Apart from {@link Version}, which has to start fast.
final class NodeVersionTable {
    private NodeVersionTable() {}

    /// @return the exit code
    static int print(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        List<Machine> machines =
                clusterContext.cluster().inventory().machines().stream()
                        .filter(machine -> Nodes.isNode(clusterContext.cluster(), machine))
                        .toList();
        List<NodeVersions> all =
                NodeVersions.of(
                        new AccessWiring(clusterContext).watchingApis(), machines, call.out());
        call.out().list(view(), all);
        return all.stream().allMatch(each -> each.problem().isEmpty())
                ? Exit.DONE
                : Exit.PARTLY_FAILED;
    }

    private static View<NodeVersions> view() {
        return View.<NodeVersions>of("nodeVersion", NodeVersions::node)
                .column("NODE", NodeVersions::node)
                .column("BELTD", each -> known(each.beltd()))
                .column("ENGINE", each -> known(each.engine()))
                .column("KERNEL", each -> known(each.kernel()))
                .column("PROBLEM", NodeVersions::problem)
                .data(each ->
                        Map.of(
                                "node", each.node(),
                                "beltd", each.beltd(),
                                "engine", each.engine(),
                                "kernel", each.kernel(),
                                "problem", each.problem()));
    }

    private static String known(String version) {
        return version.isEmpty() ? "-" : version;
    }
}
