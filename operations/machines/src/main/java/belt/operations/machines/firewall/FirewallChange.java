package belt.operations.machines.firewall;

import belt.provider.FirewallPlan;
import belt.provider.FirewallPlan.Kind;
import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Members;
import belt.provider.FirewallRule.Source;
import java.util.List;

/// A line of a firewall's plan: a rule, or a machine for which the rules for managers start or stop holding.
///
/// @param kind what happens to it
/// @param port `tcp 22`, `icmp`; `manager` for a machine
/// @param to which machines
/// @param from the allowed sources
/// @param why what it is for
/// @param operators whose range it admits
public record FirewallChange(
        Kind kind, String port, String to, String from, String why, List<String> operators) {
    static FirewallChange of(FirewallPlan.Change change, List<OperatorRange> admitted) {
        FirewallRule rule = change.rule();
        String from =
                switch (rule.from()) {
                    case Source.Cluster(var members) -> members(members);
                    case Source.Range(var cidr) -> cidr;
                };
        return new FirewallChange(
                change.kind(),
                rule.traffic(),
                members(rule.to()),
                from,
                rule.why(),
                admitted.stream()
                        .filter(range -> range.rules(List.of(rule.fromPort())).contains(rule))
                        .map(OperatorRange::operator)
                        .distinct()
                        .toList());
    }

    static FirewallChange manager(Kind kind, String name) {
        return new FirewallChange(
                kind, "manager", name, "-", "what is let in to managers", List.of());
    }

    private static String members(Members members) {
        return members == Members.ALL ? "members" : "managers";
    }
}
