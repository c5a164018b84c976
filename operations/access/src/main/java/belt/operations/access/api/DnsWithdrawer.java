package belt.operations.access.api;

import belt.client.NodeSummary;
import belt.client.ResourceClient;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Durations;
import belt.core.NameRanges;
import belt.core.RandomId;
import belt.core.StopRequest;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.dns.DnsSettings;
import belt.model.dns.DnsStatus;
import belt.model.dns.DnsWithdrawal;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Takes nodes out of DNS before they stop, and waits until visitors no longer have their addresses cached. If the nodes keep their
/// addresses, a failure is only a warning: DNS must not block repairs.
public record DnsWithdrawer(Apis apis, Reporter out, StopRequest stop, Risks risks) {
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(45);

    /// For a change to reach the other name servers, and for requests that started just before the TTL ended.
    private static final Duration MAX_MARGIN = Duration.ofSeconds(10);

    /// Returns without waiting if none of the nodes is published.
    ///
    /// @return false if there was nothing to ask for: no node is up, or the cluster does not manage DNS
    public boolean withdraw(Collection<NodeSummary> nodes) throws InterruptedException {
        List<NodeSummary> running =
                nodes.stream().filter(node -> node.state() != NodeState.DOWN).toList();
        Optional<DnsSettings> settings = running.isEmpty() ? Optional.empty() : findSettings();
        if (settings.isEmpty()) {
            return false;
        }
        String names = NameRanges.summarize(running.stream().map(NodeSummary::hostname).toList());
        DnsWithdrawal.Answer answer = ask(RandomId.next(), running, false);
        if (!answer.problem().isEmpty()) {
            out.warn("DNS may still send visitors to " + names + ": " + answer.problem());
        }
        awaitCaches(names, answer, settings.get());
        return true;
    }

    /// Deletes the records that lead to machines whose addresses are about to be given up, even if no other node can replace them.
    ///
    /// @param managed whether the cluster is known to manage DNS, so that its silence is a failure
    /// @param onFailure gets a sentence about the records that may remain; if it throws, the nodes are published again
    public void release(List<String> machines, boolean managed, Consumer<String> onFailure)
            throws InterruptedException {
        release(machines, managed, true, onFailure, onFailure);
    }

    /// As {@link #release}, where nobody can consent. The records of a removed `dns` section are only reported, because no retry would
    /// ever delete them.
    public void releaseUnattended(List<String> machines, Consumer<String> onFailure)
            throws InterruptedException {
        release(machines, true, true, onFailure, out::warn);
    }

    private void release(
            List<String> machines,
            boolean managed,
            boolean awaitsCaches,
            Consumer<String> onFailure,
            Consumer<String> onAbandoned)
            throws InterruptedException {
        if (machines.isEmpty() || (!apis.hasCredentials() && apis.findOwnNode().isEmpty())) {
            return;
        }
        String names = NameRanges.summarize(machines);
        String risk = risk(names);
        Optional<DnsSettings> settings = Optional.empty();
        Set<NodeId> published = Set.of();
        List<NodeSummary> nodes;
        ResourceClient resources;
        try {
            Optional<Apis.Reached> manager =
                    managed ? Optional.of(apis.manager()) : apis.findLikelyManager();
            if (manager.isEmpty()) {
                return;
            }
            resources = manager.get().client().resources();
            settings = resources.find(DnsSettings.KIND, DnsSettings.NAME);
            if (settings.isEmpty()) {
                published =
                        resources
                                .find(DnsStatus.KIND, DnsStatus.NAME)
                                .map(DnsStatus::publishedNodes)
                                .orElse(Set.of());
                if (published.isEmpty()) {
                    return;
                }
            }
            nodes = nodesOf(machines);
        } catch (BeltException e) {
            if (managed || settings.isPresent()) {
                onFailure.accept(risk + e.getMessage());
            }
            return;
        }
        if (nodes.isEmpty()) {
            return;
        }
        if (settings.isEmpty()) {
            if (nodes.stream().map(node -> new NodeId(node.id())).anyMatch(published::contains)) {
                onAbandoned.accept(
                        risk
                                + "belt wrote them before the dns section was removed; delete them yourself, or deploy that section again");
            }
            return;
        }
        String request = RandomId.next();
        DnsWithdrawal.Answer answer = ask(request, nodes, true);
        if (!answer.problem().isEmpty()) {
            try {
                onFailure.accept(risk + answer.problem());
            } catch (BeltException refusal) {
                cancel(resources, request);
                throw refusal;
            }
        }
        if (awaitsCaches) {
            awaitCaches(names, answer, settings.get());
        }
    }

    /// Prepares a stop. EC2 takes a stopped instance's public address away, while other providers keep it for the machine.
    public void withdrawStopping(List<Machine> machines) throws InterruptedException {
        List<String> names = machines.stream().map(Machine::name).toList();
        if (machines.stream().anyMatch(DnsWithdrawer::losesAddress)) {
            release(names, false, this::confirm);
        } else {
            withdrawMachines(names);
        }
    }

    /// Prepares a kill, which does not wait for visitors. Only the records of addresses that it gives up are deleted.
    public void withdrawKilled(List<Machine> machines) throws InterruptedException {
        release(
                machines.stream().filter(DnsWithdrawer::losesAddress).map(Machine::name).toList(),
                false,
                false,
                this::confirm,
                this::confirm);
    }

    /// Asks before a stop gives up addresses whose records nobody can delete.
    public void releaseWithoutLeader(List<Machine> machines) {
        List<String> names =
                machines.stream().filter(DnsWithdrawer::losesAddress).map(Machine::name).toList();
        if (!names.isEmpty()) {
            confirm(risk(NameRanges.summarize(names)) + "the cluster has no leader");
        }
    }

    private static String risk(String names) {
        return "DNS records may keep pointing to the addresses of "
                + names
                + ", whose next owner could get certificates for your hostnames: ";
    }

    private void confirm(String loss) {
        risks.acceptByName(loss, Risk.EXPOSE);
    }

    /// Whether a stop takes this machine's public address away.
    private static boolean losesAddress(Machine machine) {
        return machine.provider().equals("aws") && machine.state() != MachineState.STOPPED;
    }

    private void cancel(ResourceClient resources, String request) {
        try {
            resources.remove(DnsWithdrawal.KIND, request);
        } catch (BeltException e) {
            out.detail("the withdrawal from DNS ends when it expires: " + e.getMessage());
        }
    }

    private void awaitCaches(String names, DnsWithdrawal.Answer answer, DnsSettings settings)
            throws InterruptedException {
        if (answer.cachedFor().isPositive()) {
            Duration wait =
                    answer.cachedFor().plus(Collections.min(List.of(settings.ttl(), MAX_MARGIN)));
            out.say(
                    "withdrew "
                            + names
                            + " from DNS; waiting "
                            + wait.toSeconds()
                            + " s for cached records to expire");
            Deadline expiry = Deadline.in(wait);
            while (expiry.pause(INTERVAL)) {
                stop.check();
            }
        }
    }

    /// As {@link #withdraw}, for the nodes of these machines.
    public void withdrawMachines(List<String> names) throws InterruptedException {
        if (!names.isEmpty() && findSettings().isPresent()) {
            withdraw(nodesOf(names));
        }
    }

    private List<NodeSummary> nodesOf(List<String> machines) throws InterruptedException {
        MachineNodes nodes = apis.machineNodes(apis.recentManager(), machines);
        return machines.stream().flatMap(name -> nodes.findOfMachine(name).stream()).toList();
    }

    private Optional<DnsSettings> findSettings() throws InterruptedException {
        try {
            return apis.manager().client().resources().find(DnsSettings.KIND, DnsSettings.NAME);
        } catch (BeltException e) {
            out.detail("cannot read the DNS settings: " + e.getMessage());
            return Optional.empty();
        }
    }

    private DnsWithdrawal.Answer ask(String name, List<NodeSummary> nodes, boolean release)
            throws InterruptedException {
        List<NodeId> ids = nodes.stream().map(node -> new NodeId(node.id())).toList();
        String problem =
                "the DNS service did not confirm the change within "
                        + Durations.text(ANSWER_TIMEOUT);
        Deadline deadline = Deadline.in(ANSWER_TIMEOUT);
        boolean sent = false;
        do {
            stop.check();
            try {
                ResourceClient resources = apis.manager().client().resources();
                if (!sent) {
                    resources.put(DnsWithdrawal.KIND, name, new DnsWithdrawal(ids, null, release));
                    sent = true;
                }
                Optional<DnsWithdrawal> request = resources.find(DnsWithdrawal.KIND, name);
                // The leader removes a request whose nodes are all down.
                DnsWithdrawal.Answer answer =
                        request.isEmpty()
                                ? new DnsWithdrawal.Answer(Duration.ZERO, "", false)
                                : request.get().answer();
                if (answer != null) {
                    // An older leader drops the field that it does not know.
                    boolean tooOld =
                            release
                                    && !answer.problem().isEmpty()
                                    && !request.orElseThrow().release();
                    return tooOld
                            ? new DnsWithdrawal.Answer(
                                    answer.cachedFor(),
                                    answer.problem()
                                            + "; to let the leader delete the last records, run belt upgrade first",
                                    false)
                            : answer;
                }
            } catch (BeltException e) {
                problem = String.valueOf(e.getMessage());
                if (!(e instanceof BeltException.Unreachable)) {
                    break;
                }
            }
        } while (deadline.pause(INTERVAL));
        return new DnsWithdrawal.Answer(Duration.ZERO, problem, false);
    }
}
