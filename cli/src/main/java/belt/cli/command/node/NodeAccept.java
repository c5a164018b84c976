package belt.cli.command.node;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.WaitingNode;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Deadline;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.machines.MachinesWiring;
import belt.operations.membership.join.JoinProblem;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// `belt node accept`: accepts machines that came with a manager's ticket. Shows their identity first: the source
/// address has to be the address that the provider reports for that machine.
final class NodeAccept implements Command {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /// @param node the waiting node
    /// @param machine the machine of that name on record; empty if there is none
    private record Candidate(WaitingNode node, Optional<Machine> machine) {
        boolean known() {
            return machine.filter(each ->
                            Stream.concat(
                                            each.addresses().stream(),
                                            Stream.of(
                                                    each.network().clusterAddress(),
                                                    each.network().publicAddress()))
                                    .filter(own -> !own.isEmpty())
                                    .anyMatch(own ->
                                            own.equals(node.from()) || own.equals(node.address())))
                    .isPresent();
        }

        String verdict() {
            if (machine.isEmpty()) {
                return "no machine of that name";
            }
            return known() ? "yes" : "no: it is at " + String.join(", ", machine.get().addresses());
        }
    }

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.NODES,
                        "node accept",
                        "Approve machines that are waiting to join as managers")
                .arguments("NODE…")
                .example(
                        "belt node accept 'mg[1:3]'",
                        "approve three machines after reviewing their source addresses")
                .note(
                        "Machines created with belt create --join manager need approval before they join. They are"
                                + " admitted and promoted one at a time.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        Apis apis = call.apis();
        ClusterClient client = apis.manager().client();
        List<Candidate> candidates = candidates(call, client);
        if (candidates.isEmpty()) {
            call.out().expectResults();
            return Exit.DONE;
        }
        if (call.access().writes() || !call.out().structured()) {
            call.out().list(view(), candidates);
        }
        requireKnown(candidates);
        List<String> names = candidates.stream().map(each -> each.node().name()).toList();
        return Execution.of(call, candidates, NodeAccept::planned)
                .asking(
                        "Accept "
                                + String.join(", ", names)
                                + " as "
                                + (names.size() == 1 ? "a manager" : "managers")
                                + " of "
                                + call.cluster().name()
                                + "?")
                .run(() -> {
                    try (Progress progress = call.progress("accept")) {
                        prepare(clusterContext, client, progress, candidates);
                        progress.expect(candidates.size());
                        for (Candidate each : candidates) {
                            call.interrupts().check();
                            client.membership().accept(each.node().id());
                            await(call, client, each.node());
                            progress.done(each.node().name(), "is a manager");
                        }
                    }
                });
    }

    private static List<Candidate> candidates(Call call, ClusterClient client) {
        List<WaitingNode> waiting = client.membership().waiting();
        List<Machine> machines = call.cluster().inventory().machines();
        var found = new ArrayList<Candidate>();
        for (String name : call.names(call.arguments())) {
            Optional<WaitingNode> who =
                    waiting.stream()
                            .filter(each -> each.name().equals(name) || each.id().equals(name))
                            .findFirst();
            if (who.isEmpty()) {
                NodeSummary node = NodeNames.require(client, name);
                String member = "Node " + node.hostname() + " is already a member.";
                if (call.out().structured()) {
                    call.out().say(member);
                } else {
                    call.out().line(member);
                }
                continue;
            }
            found.add(
                    new Candidate(
                            who.get(),
                            machines.stream()
                                    .filter(each -> each.name().equals(who.get().name()))
                                    .findFirst()));
        }
        return found;
    }

    private static PlannedChange planned(Candidate candidate) {
        var node = candidate.node();
        return PlannedChange.create(
                        "manager",
                        node.name(),
                        Phrase.of(
                                "manager.accept",
                                "{0}, from {1}, key {2}",
                                node.address(),
                                node.from(),
                                shortKey(candidate)))
                .binding(node.key());
    }

    private static String shortKey(Candidate candidate) {
        String key = candidate.node().key();
        return key.substring(0, Math.min(16, key.length()));
    }

    private static View<Candidate> view() {
        return View.<Candidate>of("node", each -> each.node().name())
                .column("NAME", each -> each.node().name())
                .column("ADDRESS", each -> each.node().address())
                .column("CAME FROM", each -> each.node().from())
                .column("MACHINE OF THE CLUSTER", Candidate::verdict)
                .column("KEY", NodeAccept::shortKey)
                .wide("ID", each -> each.node().id())
                .wide("SINCE", each -> each.node().since());
    }

    private static void requireKnown(List<Candidate> candidates) {
        for (Candidate each : candidates) {
            if (!each.known()) {
                throw new BeltException.Refused(
                                JoinProblem.OTHER_ADDRESS,
                                each.node().name()
                                        + " connected from "
                                        + each.node().from()
                                        + ", which is not an address of that machine")
                        .withRemedy("belt node rm " + each.node().name());
            }
        }
    }

    /// A manager serves the API and needs a certificate for it that only the operator can issue. Provisioning over SSH
    /// installs it, and checks the rest of the machine.
    private static void prepare(
            ClusterContext clusterContext,
            ClusterClient client,
            Progress progress,
            List<Candidate> candidates)
            throws InterruptedException {
        List<Machine> machines =
                candidates.stream().flatMap(each -> each.machine().stream()).toList();
        progress.expect(machines.size());
        new MachinesWiring(clusterContext).managerRules().add(machines, client);
        new MachineHostKeys(clusterContext.cluster()).pin(machines);
        OutcomeSummary.require(
                new MachinesWiring(clusterContext).provisioning(progress).provision(machines),
                "could not be provisioned");
    }

    private static void await(Call call, ClusterClient client, WaitingNode node)
            throws InterruptedException {
        boolean in =
                Deadline.in(call.get(Globals.TIMEOUT))
                        .await(
                                POLL_INTERVAL,
                                () -> {
                                    call.interrupts().check();
                                    NodeSummary now = client.nodes().require(node.id());
                                    return now.ready() && now.manager();
                                });
        if (!in) {
            throw new BeltException.StillRunning(
                            CoreProblem.DEADLINE,
                            node.name()
                                    + " was accepted but is still not a manager after "
                                    + call.get(Globals.TIMEOUT).toSeconds()
                                    + " s")
                    .withRemedy("belt node ls");
        }
    }
}
