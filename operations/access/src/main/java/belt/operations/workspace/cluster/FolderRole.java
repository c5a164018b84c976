package belt.operations.workspace.cluster;

import belt.client.ClientProblem;
import belt.core.BeltException;
import belt.operations.workspace.state.ClusterState;
import belt.pki.CertificateRejected;
import belt.pki.Operator;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import java.util.Optional;

/// Applies a personal folder's role to work that no manager checks. This prevents mistakes; only the provider can limit a cloud token.
public final class FolderRole {
    private FolderRole() {}

    /// @param action such as `remove machines`
    /// @throws BeltException.MissingCredentials if the folder's role is below `admin`
    public static void requireAdmin(ClusterState cluster, String action) {
        findDenial(cluster, action)
                .ifPresent(text -> {
                    throw new BeltException.MissingCredentials(ClientProblem.NOT_LET_IN, text);
                });
    }

    /// Why the folder's operator may not do this; empty for an admin.
    static Optional<String> findDenial(ClusterState cluster, String action) {
        return findRestricted(cluster)
                .map(operator ->
                        "operator %s has the role %s, but needs the role admin to %s"
                                .formatted(operator.name(), operator.role(), action));
    }

    /// The folder's operator, if its role is below `admin`.
    public static Optional<Operator> findRestricted(ClusterState cluster) {
        return findOperator(cluster).filter(operator -> operator.role() != OperatorRole.ADMIN);
    }

    /// The operator of a personal folder.
    public static Optional<Operator> findOperator(ClusterState cluster) {
        if (!cluster.isPersonal()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    Operator.of(
                            Pem.certificates(cluster.read("certs/cert.pem").orElse(""))
                                    .getFirst()));
        } catch (CertificateRejected | BeltException _) {
            return Optional.empty(); // an imported certificate has no role
        }
    }
}
