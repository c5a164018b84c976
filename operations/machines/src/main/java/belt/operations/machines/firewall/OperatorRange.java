package belt.operations.machines.firewall;

import belt.net.Cidr;
import belt.operations.workspace.cluster.FolderRole;
import belt.operations.workspace.state.ClusterState;
import belt.pki.Operator;
import belt.provider.ClusterRules;
import belt.provider.FirewallRule;
import java.util.Collection;
import java.util.List;

/// An address range from which one operator reaches the machines at one provider.
///
/// @param operator an operator's name, {@link #OWNER} or {@link #UNASSIGNED}
public record OperatorRange(String operator, String provider, Kind kind, String cidr) {
    /// Whoever uses a folder that has the cluster's keys. Operator names cannot begin with `@`.
    public static final String OWNER = "@owner";

    /// Ranges that are open at the provider but not recorded for an operator.
    public static final String UNASSIGNED = "@unassigned";

    public enum Kind {
        /// SSH and the API of all machines, until another address is detected.
        DETECTED,
        /// SSH and the API of all machines, until another range is given.
        FIXED,
        /// Only the API of the managers.
        API
    }

    /// The operator who uses this folder.
    public static String operatorOf(ClusterState cluster) {
        return FolderRole.findOperator(cluster).map(Operator::name).orElse(OWNER);
    }

    public boolean apiOnly() {
        return kind == Kind.API;
    }

    /// Whether both need the same rules.
    boolean opensSame(OperatorRange other) {
        return provider.equals(other.provider)
                && apiOnly() == other.apiOnly()
                && (cidr.equals(other.cidr) || contains(other.cidr) && other.contains(cidr));
    }

    boolean contains(String range) {
        return Cidr.find(cidr).flatMap(own -> Cidr.find(range).map(own::contains)).orElse(false);
    }

    List<FirewallRule> rules(Collection<Integer> sshPorts) {
        return apiOnly()
                ? List.of(ClusterRules.managerApi(cidr), ClusterRules.relayedApi())
                : ClusterRules.admin(cidr, sshPorts);
    }
}
