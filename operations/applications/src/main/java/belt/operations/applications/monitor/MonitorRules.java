package belt.operations.applications.monitor;

import belt.operations.machines.firewall.KeptRules;
import belt.operations.machines.firewall.Purpose;
import belt.operations.machines.firewall.RuleChange;
import belt.provider.ClusterRules;
import belt.provider.FirewallRule;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;

/// What the stack `monitor` needs of the cluster's firewalls. Only the provider of its node is concerned: between sites
/// its requests travel in a tunnel.
public final class MonitorRules {

    private final KeptRules kept;

    public MonitorRules(KeptRules kept) {
        this.kept = kept;
    }

    /// The changes for a stack on this node: Grafana is open to those who may use the API.
    ///
    /// @param port Grafana's
    public List<RuleChange> plan(MonitorStack.Database database, Machine node, int port)
            throws InterruptedException {

        if (!kept.hasFirewall(node.provider())) {
            return removal();
        }
        List<String> operators = ClusterRules.operators(kept.present(node.provider()));
        return plan(
                node.provider(),
                ClusterRules.monitor(
                        operators, port, database == MonitorStack.Database.PROMETHEUS));
    }

    /// The changes without the stack.
    public List<RuleChange> removal() throws InterruptedException {
        return plan("", List.of());
    }

    private List<RuleChange> plan(String home, List<FirewallRule> rules)
            throws InterruptedException {

        var changes = new ArrayList<RuleChange>();
        for (String provider : kept.providers()) {
            List<FirewallRule> wanted = provider.equals(home) ? rules : List.of();
            RuleChange change = kept.plan(provider, Purpose.MONITOR, wanted);
            if (!change.isEmpty() || !kept.isSet(provider, Purpose.MONITOR, wanted)) {
                changes.add(change);
            }
        }
        return changes;
    }
}
