package belt.operations.machines.firewall;

import belt.client.NodeSummary;
import belt.operations.access.api.MachineNodes;
import belt.operations.machines.firewall.RuleRecord.Entry;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Capability;
import belt.provider.ClusterRules;
import belt.provider.FirewallPlan;
import belt.provider.FirewallPlan.Kind;
import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Members;
import belt.provider.FirewallRule.Protocol;
import belt.provider.FirewallRule.Source;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.PortRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A cluster's firewall at one provider: the wanted rules, compared with the current ones.
public final class ClusterFirewall {

    private static final String PUBLISHED = "published";

    private final ClusterState cluster;
    private final KeptRules kept;
    private final SiteRules siteRules;
    private final MachineProvider provider;
    private final OperatorRanges ranges;
    private final RangeRequest request;
    private final Optional<List<PortRange>> published;
    private final Optional<List<NodeSummary>> nodes;

    /// @param provider opened
    /// @param request one operator's ranges; those of the others stay
    /// @param published ports that the operator opens to everybody; empty for those that are open now
    /// @param nodes the cluster's nodes; empty if unknown, then the present managers stay
    public ClusterFirewall(
            ClusterState cluster,
            KeptRules kept,
            SiteRules siteRules,
            MachineProvider provider,
            OperatorRanges ranges,
            RangeRequest request,
            Optional<List<PortRange>> published,
            Optional<List<NodeSummary>> nodes) {
        this.cluster = cluster;
        this.kept = kept;
        this.siteRules = siteRules;
        this.provider = provider;
        this.ranges = ranges;
        this.request = request;
        this.published = published;
        this.nodes = nodes;
    }

    /// What would change.
    ///
    /// @param rules the rules
    /// @param managers the machines that rules for managers hold for
    /// @param moves machines for which they start or stop holding
    /// @param admitted the ranges of all operators afterwards
    public record Plan(
            FirewallPlan rules,
            List<Machine> managers,
            List<FirewallChange> moves,
            List<OperatorRange> admitted) {
        public boolean isEmpty() {
            return rules.isEmpty() && moves.stream().allMatch(row -> row.kind() == Kind.KEEP);
        }

        public List<FirewallChange> rows() {
            var rows =
                    new ArrayList<>(
                            rules.changes().stream()
                                    .map(change -> FirewallChange.of(change, admitted))
                                    .toList());
            rows.addAll(moves);
            return rows;
        }
    }

    public MachineProvider provider() {
        return provider;
    }

    public Plan plan() throws InterruptedException {
        Optional<Set<String>> managers = managerNames();
        List<OperatorRange> admitted =
                ranges.after(provider, request, nodes.isPresent() || !cluster.isShared());
        FirewallPlan rules = provider.firewall(rules(admitted, published.orElse(List.of())));
        if (published.isEmpty()) {
            Set<PortRange> open = open(rules);
            rules = open.isEmpty() ? rules : provider.firewall(rules(admitted, open));
        }
        if (!provider.type().can(Capability.MANAGER_RULES)) {
            return new Plan(rules, List.of(), List.of(), admitted);
        }
        Set<String> now = provider.managers();
        var wanted = new ArrayList<Machine>();
        var moves = new ArrayList<FirewallChange>();
        for (Machine machine : own()) {
            boolean was = now.contains(machine.id());
            boolean is = managers.map(names -> names.contains(machine.name())).orElse(was);
            if (is) {
                wanted.add(machine);
            }
            if (is || was) {
                Kind kind = is && was ? Kind.KEEP : is ? Kind.ADD : Kind.REMOVE;
                moves.add(FirewallChange.manager(kind, machine.name()));
            }
        }
        return new Plan(rules, wanted, moves, admitted);
    }

    /// Managers first: access that a rule for all machines gave must not be lost before the rule for managers holds.
    public void apply(Plan plan) throws InterruptedException {
        boolean tellsManagers = provider.type().can(Capability.MANAGER_RULES);
        if (tellsManagers) {
            provider.managers(plan.managers());
        }
        new RangeRecord(cluster).add(provider.type().name(), plan.admitted());
        record(plan, true);
        provider.apply(plan.rules());
        record(plan);
        if (tellsManagers) {
            provider.managers(plan.managers()); // a group may have been made just now
        }
    }

    /// Records whose the rules are, if the plan changes none.
    public void record(Plan plan) {
        new RangeRecord(cluster).save(provider.type().name(), plan.admitted());
        record(plan, false);
    }

    private void record(Plan plan, boolean pending) {
        new RuleRecord(cluster).save(provider.type().name(), kept(plan.admitted()), pending);
        managerNames().ifPresent(siteRules::remember);
    }

    /// The rules that belt needs by itself. One that `published` names too is the operator's from now on.
    private List<Entry> kept(List<OperatorRange> admitted) {
        String name = provider.type().name();
        List<Entry> before = new RuleRecord(cluster).entries(name);
        MachineNodes all = MachineNodes.of(cluster, nodes.orElse(List.of()));
        Set<String> members = all.byName().keySet();
        var entries = new ArrayList<Entry>();
        for (Purpose purpose : Purpose.values()) {
            List<FirewallRule> rules =
                    switch (purpose) {
                        case PUBLISHED -> kept.recorded(name, purpose);
                        case SITES -> siteRules.wanted(name, members, SiteRules.managers(all));
                        case MONITOR ->
                                OperatorRanges.monitorFor(admitted, kept.recorded(name, purpose));
                    };
            List<FirewallRule> theirs =
                    published
                            .map(ports -> ClusterRules.published(ports, PUBLISHED))
                            .orElseGet(() ->
                                    before.stream()
                                            .filter(each -> !each.own())
                                            .map(Entry::rule)
                                            .toList());
            rules.forEach(
                    rule -> entries.add(new Entry(purpose, rule, !KeptRules.has(theirs, rule))));
        }
        return entries;
    }

    private List<Machine> own() {
        return cluster.inventory().machines().stream()
                .filter(machine -> machine.provider().equals(provider.type().name()))
                .toList();
    }

    private List<FirewallRule> rules(List<OperatorRange> admitted, Collection<PortRange> ports) {
        var rules = new ArrayList<>(ranges.rules(admitted));
        rules.addAll(ClusterRules.of(List.of(), List.of(), List.of()));
        if (own().stream().anyMatch(ClusterSites.of(cluster)::isExposed)) {
            rules.add(ClusterRules.publicTunnels());
        }
        var more = new ArrayList<>(ClusterRules.published(ports, PUBLISHED));
        kept(admitted).forEach(entry -> more.add(entry.rule()));
        for (FirewallRule rule : more) {
            if (!KeptRules.has(rules, rule)) {
                rules.add(rule);
            }
        }
        return rules;
    }

    /// Ports that the operator has opened to everybody, and that are none of belt's own.
    private Set<PortRange> open(FirewallPlan plan) {
        List<FirewallRule> belts =
                new RuleRecord(cluster)
                        .entries(provider.type().name()).stream()
                                .filter(Entry::own)
                                .map(Entry::rule)
                                .toList();
        var open = new LinkedHashSet<PortRange>();
        for (FirewallPlan.Change change : plan.changes()) {
            FirewallRule rule = change.rule();
            if (change.kind() == Kind.REMOVE
                    && rule.from() instanceof Source.Range range
                    && range.isEverybody()
                    && rule.to() == Members.ALL
                    && rule.protocol() != Protocol.ICMP
                    && !KeptRules.has(belts, rule)) {
                open.add(new PortRange(rule.protocol(), rule.fromPort(), rule.toPort()));
            }
        }
        open.removeIf(this::exposesNodes);
        return open;
    }

    /// A single TCP port of beltd's may be open on purpose, for nodes that belt did not make; not so the API.
    private boolean exposesNodes(PortRange range) {
        boolean single = range.protocol() == Protocol.TCP && range.first() == range.last();
        return ranges.sshPorts(provider.type().name()).stream()
                        .anyMatch(port -> range.covers(Protocol.TCP, port))
                || (single ? range.first() == ClusterRules.API : ClusterRules.isBelts(range));
    }

    private Optional<Set<String>> managerNames() {
        return nodes.map(all -> SiteRules.managers(MachineNodes.of(cluster, all)));
    }
}
