package belt.operations.machines.firewall;

import belt.core.BeltException;
import belt.operations.machines.firewall.RuleRecord.Entry;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Capability;
import belt.provider.ClusterRules;
import belt.provider.FirewallPlan;
import belt.provider.FirewallPlan.Change;
import belt.provider.FirewallPlan.Kind;
import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Protocol;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The rules that belt adds to a cluster's firewalls for a {@link Purpose}, and removes when that is over. All other
/// rules stay as they are, also one that a purpose needs and that the operator had before.
public final class KeptRules {
    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final Reporter out;
    private final RuleRecord record;

    public KeptRules(ClusterState cluster, ClusterProviders providers, Reporter out) {
        this.cluster = cluster;
        this.providers = providers;
        this.out = out;
        this.record = new RuleRecord(cluster);
    }

    /// The providers with a firewall that have machines of the cluster, or rules on record.
    public Set<String> providers() {
        var names = new TreeSet<>(record.providers());
        cluster.inventory().machines().stream()
                .map(Machine::provider)
                .distinct()
                .filter(this::hasFirewall)
                .forEach(names::add);
        return names;
    }

    public boolean hasRecord() {
        return !record.providers().isEmpty();
    }

    public boolean hasFirewall(String provider) {
        return providers.type(provider).can(Capability.FIREWALL);
    }

    /// The rules on record.
    public List<FirewallRule> recorded(String provider, Purpose purpose) {
        return rules(record.entries(provider).stream().filter(each -> each.purpose() == purpose));
    }

    /// The services of the cluster file whose ports were last opened; empty if they are not on record.
    public Set<String> fileServices() {
        return record.fileServices();
    }

    public void saveFileServices(Set<String> names) {
        record.saveFileServices(names);
    }

    /// The rules that the provider has; none if the cluster has no firewall of belt's there.
    public List<FirewallRule> present(String provider) throws InterruptedException {
        try (MachineProvider open = providers.open(provider)) {
            return present(open);
        }
    }

    /// The same, at a provider that is open.
    public static List<FirewallRule> present(MachineProvider provider) throws InterruptedException {
        return of(provider.firewall(List.of()), Kind.KEEP, Kind.REMOVE);
    }

    /// What {@link #set} would do. For a provider without machines, or one that cannot be asked now, the record answers.
    public RuleChange plan(String provider, Purpose purpose, List<FirewallRule> wanted)
            throws InterruptedException {
        List<Entry> before = record.entries(provider);
        List<FirewallRule> had = recorded(provider, purpose);
        if (!(wanted.isEmpty() && had.isEmpty()) && providers().contains(provider)) {
            try (MachineProvider open = providers.open(provider)) {
                return compare(open, before, purpose, wanted).change();
            } catch (BeltException.Unreachable | BeltException.MissingCredentials e) {
                out.detail(provider + ": " + e.getMessage());
            }
        }
        return new RuleChange(
                provider,
                purpose,
                wanted,
                without(wanted, had),
                stale(before, entries(before, purpose, wanted, wanted)));
    }

    /// Makes these the rules of a purpose.
    ///
    /// @return what it did
    public RuleChange set(String provider, Purpose purpose, List<FirewallRule> wanted)
            throws InterruptedException {
        try (MachineProvider open = providers.open(provider)) {
            return set(open, purpose, wanted);
        }
    }

    /// Carries out what {@link #plan} has found.
    public void apply(RuleChange change) throws InterruptedException {
        set(change.provider(), change.purpose(), change.wanted());
    }

    /// As {@link #set}, at a provider that is open.
    RuleChange set(MachineProvider provider, Purpose purpose, List<FirewallRule> wanted)
            throws InterruptedException {
        String name = provider.type().name();
        List<Entry> before = record.entries(name);
        Difference difference = compare(provider, before, purpose, wanted);
        if (!difference.plan().isEmpty()) {
            // on record first: after a crash, a rule that is not would count as the operator's
            record.save(
                    name,
                    Stream.concat(before.stream(), difference.after().stream()).distinct().toList(),
                    true);
            provider.apply(difference.plan());
        }
        record.save(name, difference.after(), false);
        return difference.change();
    }

    /// Whether the record has exactly these rules for a purpose, and the provider got them.
    public boolean isSet(String provider, Purpose purpose, List<FirewallRule> wanted) {
        return Set.copyOf(recorded(provider, purpose)).equals(Set.copyOf(wanted))
                && !record.isPending(provider);
    }

    /// Adds the rules on record where they are missing: a provider begins each new region with the usual ones.
    public void complete(MachineProvider provider) throws InterruptedException {
        String name = provider.type().name();
        if (provider.type().can(Capability.FIREWALL)) {
            new OperatorRanges(cluster, providers, this, out).complete(provider);
        }
        if (!record.entries(name).isEmpty()) {
            set(provider, Purpose.PUBLISHED, recorded(name, Purpose.PUBLISHED));
        }
    }

    /// Clears the record of a provider that has removed the cluster's firewall.
    public void forget(String provider) {
        record.save(provider, List.of(), false);
        new RangeRecord(cluster).save(provider, List.of());
    }

    /// @param plan for the provider
    /// @param after for the record
    /// @param change for the operator
    private record Difference(FirewallPlan plan, List<Entry> after, RuleChange change) {}

    private Difference compare(
            MachineProvider provider,
            List<Entry> before,
            Purpose purpose,
            List<FirewallRule> wanted)
            throws InterruptedException {
        String name = provider.type().name();
        List<FirewallRule> needed = rules(entries(before, purpose, wanted, wanted).stream());
        FirewallPlan found = provider.firewall(needed);
        List<FirewallRule> present = of(found, Kind.KEEP, Kind.REMOVE);
        if (present.isEmpty()) { // a firewall of only these rules would lock everybody out
            warnOfNoFirewall(name, purpose, wanted);
            return new Difference(
                    new FirewallPlan(List.of()),
                    List.of(),
                    new RuleChange(name, purpose, wanted, List.of(), List.of()));
        }
        List<FirewallRule> added =
                of(found, Kind.ADD).stream()
                        .filter(rule ->
                                has(needed, rule) && !isForClosedRange(rule, before, present))
                        .toList();
        List<Entry> after = entries(before, purpose, wanted, added);
        List<FirewallRule> unneeded = of(found, Kind.REMOVE);
        List<FirewallRule> removed =
                stale(before, after).stream()
                        .map(rule -> has(unneeded, rule) ? rule : widened(rule))
                        .filter(rule -> has(unneeded, rule))
                        .toList();
        var changes = new ArrayList<Change>();
        present.forEach(rule ->
                changes.add(new Change(has(removed, rule) ? Kind.REMOVE : Kind.KEEP, rule)));
        added.forEach(rule -> changes.add(new Change(Kind.ADD, rule)));
        return new Difference(
                new FirewallPlan(changes),
                after,
                new RuleChange(name, purpose, wanted, added, removed));
    }

    /// An outdated record must not reopen the monitor to a range that has been closed.
    private static boolean isForClosedRange(
            FirewallRule rule, List<Entry> recorded, List<FirewallRule> present) {
        return rule.from() instanceof FirewallRule.Source.Range(var cidr)
                && !ClusterRules.operators(present).contains(cidr)
                && recorded.stream()
                        .anyMatch(each ->
                                each.purpose() == Purpose.MONITOR && each.rule().equals(rule));
    }

    private void warnOfNoFirewall(String provider, Purpose purpose, List<FirewallRule> wanted) {
        if (!wanted.isEmpty()) {
            out.warnOnce(
                    "the cluster has no belt-managed firewall at "
                            + provider
                            + "; if you use your own, "
                            + new RuleChange(provider, purpose, wanted, wanted, List.of())
                                    .words()
                                    .text());
        }
    }

    /// The record with other rules for one purpose. Whose a rule is, is decided when it is first needed.
    private static List<Entry> entries(
            List<Entry> before,
            Purpose purpose,
            List<FirewallRule> wanted,
            List<FirewallRule> missing) {
        var after = new ArrayList<>(before);
        after.removeIf(each -> each.purpose() == purpose);
        for (FirewallRule rule : wanted) {
            boolean own =
                    before.stream()
                            .filter(each -> each.rule().admitsTheSame(rule))
                            .findFirst()
                            .map(Entry::own)
                            .orElseGet(() -> has(missing, rule));
            after.add(new Entry(purpose, rule, own));
        }
        return after;
    }

    private static List<FirewallRule> stale(List<Entry> before, List<Entry> after) {
        return without(rules(before.stream().filter(Entry::own)), rules(after.stream()));
    }

    /// The rule as a provider reports it that cannot tell kinds of ICMP apart.
    private static FirewallRule widened(FirewallRule rule) {
        return rule.protocol() == Protocol.ICMP
                ? new FirewallRule(Protocol.ICMP, 0, 0, rule.to(), rule.from(), rule.why())
                : rule;
    }

    private static List<FirewallRule> rules(Stream<Entry> entries) {
        return entries.map(Entry::rule).distinct().toList();
    }

    private static List<FirewallRule> of(FirewallPlan plan, Kind... kinds) {
        return plan.changes().stream()
                .filter(change -> List.of(kinds).contains(change.kind()))
                .map(Change::rule)
                .toList();
    }

    private static List<FirewallRule> without(List<FirewallRule> rules, List<FirewallRule> others) {
        return rules.stream().filter(rule -> !has(others, rule)).toList();
    }

    static boolean has(Collection<FirewallRule> rules, FirewallRule rule) {
        return rules.stream().anyMatch(rule::admitsTheSame);
    }
}
