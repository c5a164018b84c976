package belt.operations.machines.node;

import belt.core.BeltException;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.provider.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/// The refusal of a server that has another cluster's certificates.
final class OtherCluster {
    private OtherCluster() {}

    /// Names the other cluster if this workspace has it.
    ///
    /// @param rootPem the operators' CA that the server trusts
    static BeltException refusal(Workspace workspace, Machine server, String rootPem) {
        Optional<ClusterState> owner =
                workspace.clusters().stream()
                        .map(workspace::require)
                        .filter(each -> hasRoot(each, rootPem))
                        .findFirst();
        BeltException refusal =
                new BeltException.Refused(
                                OperateProblem.OTHER_CLUSTER,
                                server.name()
                                        + " ("
                                        + server.addresses().getFirst()
                                        + ") is a node of "
                                        + owner.map(each -> "the cluster " + each.name())
                                                .orElse("another belt cluster"))
                        .withDetail(
                                "the machine was not changed; taking it over would stop its tasks");
        owner.ifPresent(other ->
                refusal.withRemedy(
                        "belt -c "
                                + other.name()
                                + other.inventory().machines().stream()
                                        .filter(each ->
                                                each.addresses().equals(server.addresses())
                                                        && each.ssh().port() == server.ssh().port())
                                        .findFirst()
                                        .map(each -> " rm " + each.name())
                                        .orElse(" ls")));
        return refusal;
    }

    private static boolean hasRoot(ClusterState cluster, String rootPem) {
        try {
            return Files.readString(cluster.pki().resolve("ca.pem"))
                    .strip()
                    .equals(rootPem.strip());
        } catch (IOException _) {
            return false; // a cluster without nodes has none
        }
    }
}
