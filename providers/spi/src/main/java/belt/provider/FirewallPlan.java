package belt.provider;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/// The changes at the provider that bring a cluster's firewall to the requested rules.
///
/// @param changes in the order to make them, including unchanged rules
public record FirewallPlan(List<Change> changes) {
    public FirewallPlan {
        changes = List.copyOf(changes);
    }

    /// The kind of change.
    public enum Kind {
        ADD,
        KEEP,
        REMOVE
    }

    /// One rule and its change.
    public record Change(Kind kind, FirewallRule rule) {}

    /// Whether there is nothing to do.
    public boolean isEmpty() {
        return changes.stream().allMatch(change -> change.kind() == Kind.KEEP);
    }

    /// The same additions and removals for the rules that exist now. A provider that replaces all rules at once needs this, or it would
    /// undo what others have changed since the plan was made.
    ///
    /// @param key equal for rules that the provider cannot tell apart
    public FirewallPlan rebased(List<FirewallRule> present, Function<FirewallRule, String> key) {
        var rebased = new LinkedHashMap<String, Change>();
        present.forEach(rule -> rebased.put(key.apply(rule), new Change(Kind.KEEP, rule)));
        changes.stream()
                .filter(change -> change.kind() != Kind.KEEP)
                .forEach(change -> rebased.put(key.apply(change.rule()), change));
        return new FirewallPlan(List.copyOf(rebased.values()));
    }
}
