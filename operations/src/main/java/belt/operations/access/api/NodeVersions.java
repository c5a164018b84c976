package belt.operations.access.api;

import belt.client.ClusterClient;
import belt.client.SystemClient;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.workspace.invocation.Limits;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// What runs on a node.
///
/// @param node its name
/// @param beltd the daemon's version; empty if that is too old to report it, or does not answer
/// @param engine the Docker Engine's; empty if there is none
/// @param kernel the kernel's release
/// @param problem why the node did not answer; empty if it did
public record NodeVersions(
        String node, String beltd, String engine, String kernel, String problem) {
    /// Asks nodes, many in parallel.
    public static List<NodeVersions> of(Apis apis, Limits limits, Collection<Machine> machines)
            throws InterruptedException {
        List<Fanout.Job<NodeVersions>> jobs =
                machines.stream()
                        .map(machine ->
                                new Fanout.Job<>(
                                        machine.name(),
                                        () -> read(machine.name(), apis.of(machine))))
                        .toList();
        var all = new ArrayList<NodeVersions>();
        for (Outcome<NodeVersions> outcome : new Fanout(limits.parallel()).run(jobs)) {
            all.add(
                    switch (outcome) {
                        case Outcome.Done<NodeVersions>(_, var versions) -> versions;
                        case Outcome.Failed<NodeVersions>(var node, var problem) ->
                                new NodeVersions(
                                        node, "", "", "", String.valueOf(problem.getMessage()));
                    });
        }
        return List.copyOf(all);
    }

    private static NodeVersions read(String node, ClusterClient client) {
        String beltd = client.ping().version();
        SystemClient.Versions versions = client.system().version();
        return new NodeVersions(node, beltd, versions.engine(), versions.kernel(), "");
    }
}
