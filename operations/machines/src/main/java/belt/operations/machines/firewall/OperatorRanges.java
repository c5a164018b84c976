package belt.operations.machines.firewall;

import belt.core.BeltException;
import belt.net.Cidr;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.ClusterRules;
import belt.provider.FirewallPlan;
import belt.provider.FirewallPlan.Change;
import belt.provider.FirewallPlan.Kind;
import belt.provider.FirewallRule;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.ProviderOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The operators' address ranges. The provider says which are open, and the folder only says whose they are. An outdated folder
/// therefore never reopens a range that was closed, and keeps one that it does not know.
public final class OperatorRanges {
    private static final int SSH = 22;

    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final KeptRules kept;
    private final Reporter out;
    private final RangeRecord record;

    public OperatorRanges(
            ClusterState cluster, ClusterProviders providers, KeptRules kept, Reporter out) {
        this.cluster = cluster;
        this.providers = providers;
        this.kept = kept;
        this.out = out;
        this.record = new RangeRecord(cluster);
    }

    /// The ranges in the folder, at all providers.
    public List<OperatorRange> recorded() {
        return record.list();
    }

    /// The ranges that were given in place of address detection. The owner's are the provider option `admin-cidr`.
    public List<String> fixed(String operator, String provider) {
        if (operator.equals(OperatorRange.OWNER)) {
            return Stream.of(
                            providers
                                    .options(provider)
                                    .getOrDefault(ProviderOptions.ADMIN_CIDR.key(), "")
                                    .split("[,\\s]+"))
                    .flatMap(word -> Cidr.find(word).stream())
                    .map(Cidr::toString)
                    .toList();
        }
        return record.list(provider).stream()
                .filter(range ->
                        range.operator().equals(operator)
                                && range.kind() == OperatorRange.Kind.FIXED)
                .map(OperatorRange::cidr)
                .toList();
    }

    /// The open ranges, once for each operator who has them; empty if the provider has no firewall for the cluster.
    Optional<List<OperatorRange>> findOpen(String provider) throws InterruptedException {
        List<FirewallRule> rules = kept.present(provider);
        return rules.isEmpty() ? Optional.empty() : Optional.of(assign(provider, rules));
    }

    private List<OperatorRange> assign(String provider, List<FirewallRule> rules) {
        var known = new ArrayList<>(record.list(provider));
        fixed(OperatorRange.OWNER, provider)
                .forEach(cidr ->
                        known.add(
                                new OperatorRange(
                                        OperatorRange.OWNER,
                                        provider,
                                        OperatorRange.Kind.FIXED,
                                        cidr)));
        List<FirewallRule> sites = kept.recorded(provider, Purpose.SITES);
        var open =
                new RangeRequest(
                        OperatorRange.UNASSIGNED,
                        Optional.of(ClusterRules.operators(rules)),
                        true,
                        Optional.of(ClusterRules.apiClients(rules)));
        List<String> admins = ClusterRules.admins(rules, sshPorts(provider));
        var assigned = new LinkedHashSet<OperatorRange>();
        for (OperatorRange range : open.ranges(provider)) {
            List<OperatorRange> holders = known.stream().filter(range::opensSame).toList();
            assigned.addAll(holders);
            // Adopting a range that reaches only the API would open SSH to it.
            boolean adoptable =
                    range.apiOnly()
                            ? !KeptRules.has(sites, ClusterRules.managerApi(range.cidr()))
                            : admins.contains(range.cidr());
            if (holders.isEmpty() && adoptable) {
                // A cluster that was never shared has only one admin.
                assigned.add(
                        cluster.isShared() || range.apiOnly()
                                ? range
                                : new OperatorRange(
                                        OperatorRange.OWNER, provider, range.kind(), range.cidr()));
            }
        }
        return List.copyOf(assigned);
    }

    /// All ranges after a request.
    ///
    /// @param current whether the folder knows the other operators' latest ranges. If not, a detected address is only added, because
    ///     someone else may share the previous one by now
    List<OperatorRange> after(MachineProvider provider, RangeRequest request, boolean current)
            throws InterruptedException {
        String name = provider.type().name();
        List<OperatorRange> wanted = request.ranges(name);
        var all = new ArrayList<>(assign(name, KeptRules.present(provider)));
        all.removeIf(range ->
                request.replaces(range)
                        && (current
                                || !request.detected()
                                || range.kind() != OperatorRange.Kind.DETECTED));
        all.removeIf(range ->
                range.operator().equals(OperatorRange.UNASSIGNED)
                        && wanted.stream().anyMatch(range::opensSame));
        all.addAll(wanted);
        return all.stream().distinct().toList();
    }

    /// Opens the requested ranges and changes nothing else, so it is safe without the cluster's lease.
    ///
    /// @return the rules that were missing
    public List<FirewallRule> open(MachineProvider provider, RangeRequest request)
            throws InterruptedException {
        return open(provider, request.ranges(provider.type().name()));
    }

    private List<FirewallRule> open(MachineProvider provider, List<OperatorRange> ranges)
            throws InterruptedException {
        List<FirewallRule> present = ranges.isEmpty() ? List.of() : KeptRules.present(provider);
        if (present.isEmpty()) {
            return List.of();
        }
        String name = provider.type().name();
        List<FirewallRule> wanted = rules(ranges);
        var plan =
                new FirewallPlan(
                        provider.firewall(wanted).changes().stream()
                                .filter(change ->
                                        change.kind() != Kind.ADD
                                                || KeptRules.has(wanted, change.rule()))
                                .map(change ->
                                        change.kind() == Kind.REMOVE
                                                ? new Change(Kind.KEEP, change.rule())
                                                : change)
                                .toList());
        record.add(name, ranges);
        if (!plan.isEmpty()) {
            provider.apply(plan);
        }
        return wanted.stream().filter(rule -> !KeptRules.has(present, rule)).toList();
    }

    /// Removes these rules and changes nothing else.
    public void remove(MachineProvider provider, List<FirewallRule> rules)
            throws InterruptedException {
        var plan =
                new FirewallPlan(
                        KeptRules.present(provider).stream()
                                .map(rule ->
                                        new Change(
                                                KeptRules.has(rules, rule)
                                                        ? Kind.REMOVE
                                                        : Kind.KEEP,
                                                rule))
                                .toList());
        if (!plan.isEmpty()) {
            provider.apply(plan);
        }
    }

    /// Closes these operators' ranges, except those that another operator has too.
    ///
    /// @throws BeltException.PartlyFailed naming the providers where they stay open
    public void close(Set<String> operators) throws InterruptedException {
        var failures = new LinkedHashMap<String, List<String>>();
        for (String name :
                recorded().stream()
                        .filter(range -> operators.contains(range.operator()))
                        .map(OperatorRange::provider)
                        .distinct()
                        .toList()) {
            try (MachineProvider provider = providers.open(name)) {
                close(provider, operators);
            } catch (BeltException e) {
                failures.computeIfAbsent(String.valueOf(e.getMessage()), _ -> new ArrayList<>())
                        .add(name);
            }
        }
        if (!failures.isEmpty()) {
            throw new BeltException.PartlyFailed(
                    FirewallProblem.STILL_OPEN,
                    "the firewall still allows the addresses of " + String.join(", ", operators),
                    failures);
        }
    }

    private void close(MachineProvider provider, Set<String> operators)
            throws InterruptedException {
        String name = provider.type().name();
        List<OperatorRange> remaining =
                assign(name, KeptRules.present(provider)).stream()
                        .filter(range -> !operators.contains(range.operator()))
                        .toList();
        List<OperatorRange> closing =
                record.list(name).stream()
                        .filter(range -> operators.contains(range.operator()))
                        .toList();
        var needed = new ArrayList<>(rules(remaining));
        needed.addAll(kept.recorded(name, Purpose.SITES));
        remove(
                provider,
                rules(closing).stream().filter(rule -> !KeptRules.has(needed, rule)).toList());
        List<FirewallRule> monitor = kept.recorded(name, Purpose.MONITOR);
        if (!monitor.isEmpty()) {
            kept.set(provider, Purpose.MONITOR, monitorFor(remaining, monitor));
        }
        record.save(name, remaining);
        remaining.stream()
                .filter(range -> closing.stream().anyMatch(range::opensSame))
                .forEach(range ->
                        out.warn(
                                range.cidr()
                                        + " stays open at "
                                        + name
                                        + " for "
                                        + range.operator()));
    }

    /// Warns about open ranges that a revoked operator may still use.
    public void warnOfUnassigned() throws InterruptedException {
        for (String name : kept.providers()) {
            try {
                warnOfUnassigned(findOpen(name).orElse(List.of()));
            } catch (BeltException e) {
                out.detail(name + ": " + e.getMessage());
            }
        }
    }

    /// The same for these ranges.
    public void warnOfUnassigned(List<OperatorRange> open) {
        for (OperatorRange range : open) {
            if (range.operator().equals(OperatorRange.UNASSIGNED)) {
                out.warn(
                        "%s stays open at %s because its operator is unknown; to close all such ranges, run: belt firewall apply --operator @unassigned --admin-cidr none --api-cidr none"
                                .formatted(range.cidr(), range.provider()));
            }
        }
    }

    /// Gives a new provider or region the ranges that are open elsewhere. The ranges that a firewall was created with are the caller's.
    void complete(MachineProvider provider) throws InterruptedException {
        String name = provider.type().name();
        List<OperatorRange> recorded = record.list(name);
        if (recorded.isEmpty() && machines(name).findAny().isEmpty()) {
            List<OperatorRange> inherited = inherited(name);
            record.add(
                    name,
                    new RangeRequest(
                                    OperatorRange.operatorOf(cluster),
                                    Optional.of(
                                            ClusterRules.operators(KeptRules.present(provider))),
                                    true,
                                    Optional.empty())
                            .ranges(name));
            open(provider, inherited);
        } else if (recorded.stream().anyMatch(OperatorRange::apiOnly)) {
            open(
                    provider,
                    assign(name, KeptRules.present(provider)).stream()
                            .filter(OperatorRange::apiOnly)
                            .toList());
        }
    }

    private List<OperatorRange> inherited(String provider) throws InterruptedException {
        var inherited = new ArrayList<OperatorRange>();
        for (String other : recorded().stream().map(OperatorRange::provider).distinct().toList()) {
            try {
                findOpen(other).orElse(List.of()).stream()
                        .filter(range -> !range.operator().equals(OperatorRange.UNASSIGNED))
                        .forEach(range ->
                                inherited.add(
                                        new OperatorRange(
                                                range.operator(),
                                                provider,
                                                range.kind(),
                                                range.cidr())));
            } catch (BeltException e) {
                out.unfinished(
                        "ranges at " + provider,
                        "the operators' ranges were not copied from "
                                + other
                                + " to "
                                + provider
                                + ": "
                                + e.getMessage());
            }
        }
        return inherited;
    }

    List<FirewallRule> rules(List<OperatorRange> ranges) {
        return ranges.stream()
                .flatMap(range -> range.rules(sshPorts(range.provider())).stream())
                .distinct()
                .toList();
    }

    /// The monitor's rules, with these ranges in place of the previous ones.
    static List<FirewallRule> monitorFor(List<OperatorRange> ranges, List<FirewallRule> rules) {
        List<String> admins =
                ranges.stream().filter(range -> !range.apiOnly()).map(OperatorRange::cidr).toList();
        return rules.stream()
                .flatMap(rule ->
                        rule.from() instanceof FirewallRule.Source.Range
                                ? ClusterRules.monitor(admins, rule.fromPort(), false).stream()
                                : Stream.of(rule))
                .distinct()
                .toList();
    }

    List<Integer> sshPorts(String provider) {
        List<Integer> ports =
                machines(provider).map(machine -> machine.ssh().port()).distinct().toList();
        return ports.isEmpty() ? List.of(SSH) : ports;
    }

    private Stream<Machine> machines(String provider) {
        return cluster.inventory().machines().stream()
                .filter(machine -> machine.provider().equals(provider));
    }
}
