package belt.operations.access.api;

import belt.client.NodeQuery;
import belt.client.SystemClient;
import belt.core.Outcome;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Machine;
import java.util.List;

/// What runs on a node.
///
/// @param node its name
/// @param beltd the daemon's version; empty if it does not answer
/// @param engine the Docker Engine's; empty if there is none
/// @param kernel the kernel's release
/// @param problem why the node did not answer; empty if it did
public record NodeVersions(
        String node, String beltd, String engine, String kernel, String problem) {
    /// Asks nodes, many in parallel.
    public static List<NodeVersions> of(Apis apis, List<Machine> machines, Reporter out)
            throws InterruptedException {
        var nodes = NodeQueries.open(apis, machines, out);
        return nodes.ask(NodeQuery.versions()).stream()
                .map(outcome ->
                        switch (outcome) {
                            case Outcome.Done<SystemClient.Versions>(var node, var versions) ->
                                    new NodeVersions(
                                            node,
                                            nodes.version(node),
                                            versions.engine(),
                                            versions.kernel(),
                                            "");
                            case Outcome.Failed<SystemClient.Versions>(var node, var problem) ->
                                    new NodeVersions(
                                            node, "", "", "", String.valueOf(problem.getMessage()));
                        })
                .toList();
    }
}
