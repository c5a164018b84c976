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
import belt.model.dns.DnsWithdrawal;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Takes nodes out of DNS before they stop, and waits until visitors no longer have their addresses cached. A failure is only a warning:
/// DNS must not block work on the cluster.
public record DnsWithdrawer(Apis apis, Reporter out, StopRequest stop) {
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
        DnsWithdrawal.Answer answer =
                ask(running.stream().map(node -> new NodeId(node.id())).toList());
        if (!answer.problem().isEmpty()) {
            out.warn("DNS may still send visitors to " + names + ": " + answer.problem());
        }
        if (answer.cachedFor().isPositive()) {
            Duration wait =
                    answer.cachedFor()
                            .plus(Collections.min(List.of(settings.get().ttl(), MAX_MARGIN)));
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
        return true;
    }

    /// The same for the nodes of these machines.
    public void withdrawMachines(List<String> names) throws InterruptedException {
        if (!names.isEmpty() && findSettings().isPresent()) {
            MachineNodes nodes = apis.machineNodes(apis.recentManager(), names);
            withdraw(names.stream().flatMap(name -> nodes.findOfMachine(name).stream()).toList());
        }
    }

    private Optional<DnsSettings> findSettings() throws InterruptedException {
        try {
            return apis.manager().client().resources().find(DnsSettings.KIND, DnsSettings.NAME);
        } catch (BeltException e) {
            out.detail("cannot read the DNS settings: " + e.getMessage());
            return Optional.empty();
        }
    }

    private DnsWithdrawal.Answer ask(List<NodeId> nodes) throws InterruptedException {
        String name = RandomId.next();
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
                    resources.put(DnsWithdrawal.KIND, name, new DnsWithdrawal(nodes, null));
                    sent = true;
                }
                Optional<DnsWithdrawal> request = resources.find(DnsWithdrawal.KIND, name);
                // The leader removes a request whose nodes are all down.
                DnsWithdrawal.Answer answer =
                        request.isEmpty()
                                ? new DnsWithdrawal.Answer(Duration.ZERO, "", false)
                                : request.get().answer();
                if (answer != null) {
                    return answer;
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
