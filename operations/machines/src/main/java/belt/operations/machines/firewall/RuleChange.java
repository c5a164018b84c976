package belt.operations.machines.firewall;

import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.plan.PlannedChange.Action;
import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Protocol;
import belt.provider.FirewallRule.Source;
import belt.provider.PortRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A change of the rules that one purpose has at one provider.
///
/// @param provider the provider's name
/// @param purpose what needs them
/// @param wanted all rules of the purpose afterwards
/// @param added those that the firewall gets
/// @param removed those that it loses
public record RuleChange(
        String provider,
        Purpose purpose,
        List<FirewallRule> wanted,
        List<FirewallRule> added,
        List<FirewallRule> removed) {
    public RuleChange {
        wanted = List.copyOf(wanted);
        added = List.copyOf(added);
        removed = List.copyOf(removed);
    }

    /// Whether the firewall stays as it is.
    public boolean isEmpty() {
        return added.isEmpty() && removed.isEmpty();
    }

    public PlannedChange planned() {
        Action action =
                removed.isEmpty() ? Action.CREATE : added.isEmpty() ? Action.REMOVE : Action.UPDATE;
        return PlannedChange.of(action, "firewall", provider, words());
    }

    Phrase words() {
        var parts = new ArrayList<Phrase>();
        bySource(added)
                .forEach((from, ports) ->
                        parts.add(Phrase.of("firewall.open", "open {0} to {1}", ports, from)));
        bySource(removed)
                .forEach((from, ports) ->
                        parts.add(Phrase.of("firewall.close", "close {0} to {1}", ports, from)));
        return Phrase.join("; ", parts);
    }

    /// ICMP comes with the ports, and is named only where it is all that changes.
    private static Map<Phrase, Set<String>> bySource(List<FirewallRule> rules) {
        boolean anyPort = rules.stream().anyMatch(rule -> rule.protocol() != Protocol.ICMP);
        var ports = new LinkedHashMap<Phrase, Set<String>>();
        for (FirewallRule rule : rules) {
            if (rule.protocol() != Protocol.ICMP || !anyPort) {
                ports.computeIfAbsent(source(rule), _ -> new LinkedHashSet<>()).add(ports(rule));
            }
        }
        return ports;
    }

    private static String ports(FirewallRule rule) {
        return rule.protocol() == Protocol.ICMP
                ? rule.traffic()
                : new PortRange(rule.protocol(), rule.fromPort(), rule.toPort()).toString();
    }

    private static Phrase source(FirewallRule rule) {
        return switch (rule.from()) {
            case Source.Cluster _ -> Phrase.of("source.members", "members");
            case Source.Range range ->
                    range.isEverybody()
                            ? Phrase.of("source.everybody", "everybody")
                            : Phrase.value(range.cidr());
        };
    }
}
