package belt.cli.command.machine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.LockedRun;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.firewall.ClusterFirewall;
import belt.operations.machines.firewall.FirewallChange;
import belt.operations.machines.machine.AddressRange;
import belt.operations.machines.machine.OperatorAddress;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risk;
import belt.provider.Capability;
import belt.provider.MachineProvider;
import belt.provider.PortRange;
import belt.provider.ProviderType;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// `belt firewall plan` and `belt firewall apply`.
final class Firewall implements Command {
    private static final String NONE = "none";

    private final boolean apply;
    private final Opt<List<String>> adminCidr =
            Opt.commaList("--admin-cidr", "RANGE")
                    .help(
                            "from where SSH and the API are reached (the address that machines see you by)");
    private final Opt<List<String>> publish =
            Opt.commaList("--publish", "PORT")
                    .help(
                            "ports that you open to everybody, as 80, 53/udp or 8000-8099, or none (those that are open now)");

    /// @param apply whether it is carried out
    Firewall(boolean apply) {
        this.apply = apply;
    }

    @Override
    public Spec spec() {
        return (apply
                        ? Spec.of(
                                Spec.Group.MACHINES,
                                "firewall apply",
                                "Set the cluster's firewall at its provider")
                        : Spec.of(
                                Spec.Group.MACHINES,
                                "firewall plan",
                                "Show the cluster's firewall at its provider, and what would change"))
                .options(adminCidr, publish)
                .example(
                        "belt firewall " + (apply ? "apply" : "plan"), "for where you are just now")
                .example(
                        "belt firewall "
                                + (apply ? "apply" : "plan")
                                + " --admin-cidr 203.0.113.7,2001:db8:7::/64 --publish 80,53/udp",
                        "for these addresses, and two ports open to everybody")
                .note(
                        "Members reach each other on 7946, 7947, 4789/udp, 51820/udp and by ICMP, and managers on 2376 and 2377; managers"
                                + " reach each other on 2378. From your address: SSH and 2376. The rules of belt up, belt monitor and of several sites"
                                + " stay. All else is kept out. Your address"
                                + " is what a machine sees over SSH, else what BELT_ADDRESS_URL answers"
                                + " (https://checkip.amazonaws.com; none asks nobody). What firewall apply --admin-cidr says is"
                                + " remembered until belt cluster update admin-cidr= forgets it.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        List<PortRange> ports = ports(call);
        List<ProviderType> types = types(clusterContext);
        refreshAddresses(call, clusterContext);
        Optional<List<NodeSummary>> nodes = nodes(call, clusterContext);
        var providers = new ArrayList<MachineProvider>();
        try {
            var parts = new ArrayList<Part>();
            for (ProviderType type : types) {
                List<String> ranges = ranges(call, clusterContext, type, types.size() > 1);
                providers.add(clusterContext.providers().open(type.name()));
                var firewall =
                        new MachinesWiring(clusterContext)
                                .firewall(
                                        providers.getLast(),
                                        ranges,
                                        call.values().given(publish)
                                                ? Optional.of(ports)
                                                : Optional.empty(),
                                        nodes);
                parts.add(new Part(type, ranges, firewall, firewall.plan()));
            }
            call.out().list(view(parts.size() > 1), parts.stream().flatMap(Part::rows).toList());
            boolean changes = parts.stream().anyMatch(part -> !part.plan().isEmpty());
            if (!apply || !call.access().writes()) {
                call.out().pending(changes);
                return Exit.DONE;
            }
            for (Part part : parts) {
                apply(call, clusterContext, part);
            }
            if (!changes) {
                call.out().say("nothing to do");
            }
            return Exit.DONE;
        } finally {
            providers.forEach(MachineProvider::close);
        }
    }

    /// The plan at one provider.
    ///
    /// @param ranges the operator's addresses
    private record Part(
            ProviderType type,
            List<String> ranges,
            ClusterFirewall firewall,
            ClusterFirewall.Plan plan) {
        Stream<Row> rows() {
            return plan.rows().stream().map(change -> new Row(type.name(), change));
        }
    }

    private record Row(String provider, FirewallChange change) {}

    private void apply(Call call, ClusterContext clusterContext, Part part)
            throws InterruptedException {
        if (part.plan().isEmpty()) {
            part.firewall().record();
        } else {
            call.prompt()
                    .confirm(
                            "Set these rules for all machines of "
                                    + clusterContext.cluster().name()
                                    + " at "
                                    + part.type().name()
                                    + "?",
                            Risk.LOSE_ACCESS);
            LockedRun.of(call, clusterContext, "firewall apply")
                    .run(() -> part.firewall().apply(part.plan()));
        }
        remember(call, clusterContext, part.type(), part.ranges());
    }

    /// Rules between sites name the managers' addresses, which a start at the provider's console changes.
    private void refreshAddresses(Call call, ClusterContext clusterContext)
            throws InterruptedException {
        if (apply
                && call.access().writes()
                && new MachinesWiring(clusterContext).siteRules().exist()) {
            LockedRun.toPlan(call, clusterContext, "firewall apply")
                    .run(() -> new WorkspaceWiring(clusterContext).listing().refreshed(true));
        }
    }

    private void remember(
            Call call, ClusterContext clusterContext, ProviderType type, List<String> ranges)
            throws InterruptedException {
        if (call.values().given(adminCidr)) {
            LockedRun.of(call, clusterContext, "firewall apply")
                    .run(() ->
                            new MachinesWiring(clusterContext)
                                    .operatorAddress()
                                    .remember(type, ranges));
        }
    }

    /// The providers of the cluster's machines that have a firewall.
    private static List<ProviderType> types(ClusterContext clusterContext) {
        var names = new LinkedHashSet<String>();
        names.add(clusterContext.providers().defaultType().name());
        clusterContext
                .cluster()
                .inventory()
                .machines()
                .forEach(machine -> names.add(machine.provider()));
        List<ProviderType> types =
                names.stream()
                        .map(name -> Providers.require(name, clusterContext.environment()))
                        .filter(type -> type.can(Capability.FIREWALL))
                        .toList();
        if (types.isEmpty()) {
            throw Capability.FIREWALL.missing(clusterContext.providers().defaultType());
        }
        return types;
    }

    private List<String> ranges(
            Call call, ClusterContext clusterContext, ProviderType type, boolean several)
            throws InterruptedException {
        if (call.values().given(adminCidr)) {
            return call.get(adminCidr).stream().map(AddressRange::written).toList();
        }
        OperatorAddress.Seen seen =
                new MachinesWiring(clusterContext)
                        .operatorAddress()
                        .find(type, clusterContext.providers().options(type.name()));
        if (seen.ranges().isEmpty()) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE,
                            "--admin-cidr is needed: nobody could log in without, and nobody could tell your address")
                    .withDetail(seen.by())
                    .withRemedy(
                            "belt firewall "
                                    + (apply ? "apply" : "plan")
                                    + " --admin-cidr YOUR-ADDRESS");
        }
        call.out()
                .say(
                        (several ? "for " + type.name() + " " : "")
                                + "you are at "
                                + OperatorAddress.words(seen));
        return seen.ranges();
    }

    /// The cluster's nodes; empty if there is no cluster yet, or none of it answers.
    private static Optional<List<NodeSummary>> nodes(Call call, ClusterContext clusterContext)
            throws InterruptedException {
        boolean none = !Files.exists(clusterContext.cluster().folder().resolve("certs"));
        if (none || clusterContext.cluster().inventory().machines().isEmpty()) {
            return Optional.empty();
        }
        try {
            Apis apis = new AccessWiring(clusterContext).apis();
            return Optional.of(apis.manager().client().nodes().list());
        } catch (BeltException e) {
            call.out()
                    .say(
                            "which machines are managers stays as it is at the provider: "
                                    + e.getMessage());
            return Optional.empty();
        }
    }

    private List<PortRange> ports(Call call) {
        List<String> words = call.get(publish);
        return words.equals(List.of(NONE))
                ? List.of()
                : words.stream().map(Firewall::port).toList();
    }

    private static PortRange port(String text) {
        return PortRange.find(text)
                .orElseThrow(() ->
                        new BeltException.InvalidInput(
                                        RequestProblem.BAD_VALUE,
                                        "--publish: '" + text + "' is no port and not " + NONE)
                                .withDetail("such as 80, 53/udp or 8000-8099/tcp"));
    }

    /// @param several whether the rows are of several providers
    private static View<Row> view(boolean several) {
        View<Row> view =
                View.<Row>of(
                                "rule",
                                row ->
                                        row.change().port()
                                                + " to "
                                                + row.change().to()
                                                + " from "
                                                + row.change().from())
                        .column(
                                "CHANGE",
                                row -> row.change().kind().name().toLowerCase(Locale.ROOT))
                        .tinted(row ->
                                switch (row.change().kind()) {
                                    case ADD -> Tint.GOOD;
                                    case KEEP -> Tint.PLAIN;
                                    case REMOVE -> Tint.BAD;
                                })
                        .column("PORT", row -> row.change().port())
                        .column("TO", row -> row.change().to())
                        .column("FROM", row -> row.change().from())
                        .column("FOR", row -> row.change().why())
                        .unsorted();
        return several
                ? view.column("PROVIDER", Row::provider)
                : view.wide("PROVIDER", Row::provider);
    }
}
