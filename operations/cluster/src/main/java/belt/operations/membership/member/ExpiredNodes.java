package belt.operations.membership.member;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Deadline;
import belt.core.NameRanges;
import belt.model.Role;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Managers;
import belt.operations.access.api.Polling;
import belt.operations.access.certificate.CertificateInspector;
import belt.operations.access.certificate.CertificateStatus;
import belt.operations.membership.join.Joiner;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.provider.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Brings back nodes whose certificate has expired. Most recover by themselves. One that the leader refuses leaves and joins again on the
/// operator's authority, which keeps its id, labels, availability and volumes.
public record ExpiredNodes(
        CertificateInspector certificates,
        Apis apis,
        Joiner joiner,
        NodeChanges changes,
        Polling polling,
        Progress progress) {
    /// How long nodes get to recover by themselves once there is a leader. They try every five seconds.
    private static final Duration GRACE = Duration.ofSeconds(20);

    /// Ignores machines that do not answer or have a valid certificate.
    public void readmit(List<Machine> machines) throws InterruptedException {
        new LeftBehindWorkers(apis, polling, progress).readmit(machines);
        List<Machine> expired = expired(machines);
        if (expired.isEmpty()) {
            return;
        }
        String names = NameRanges.abbreviate(expired.stream().map(Machine::name).toList());
        progress.note("renewing expired node certificates: " + names);
        polling.require(
                "a leader can renew the expired certificates of " + names,
                CoreProblem.DEADLINE,
                () ->
                        apis.manager().client().nodes().list().stream()
                                .anyMatch(node -> node.leader() && node.ready()));
        Deadline.in(GRACE).await(Duration.ofSeconds(1), () -> expired(expired).isEmpty());
        for (Machine machine : expired) {
            if (!expired(List.of(machine)).isEmpty()) {
                rejoin(machine);
            }
        }
    }

    private List<Machine> expired(List<Machine> machines) throws InterruptedException {
        Set<String> names =
                certificates.ofNodes(machines).stream()
                        .filter(status -> !status.good())
                        .map(CertificateStatus::owner)
                        .collect(Collectors.toSet());
        return machines.stream().filter(machine -> names.contains(machine.name())).toList();
    }

    private void rejoin(Machine machine) throws InterruptedException {
        Apis.Reached manager = apis.manager();
        String id = apis.of(machine).system().node().id();
        List<NodeSummary> nodes = manager.client().nodes().list();
        NodeSummary node =
                nodes.stream().filter(each -> each.id().equals(id)).findFirst().orElse(null);
        if (node == null
                || node.ready()) { // a removed node stays out, and a connected one needs nothing
            return;
        }
        boolean asManager = node.role() == Role.MANAGER;
        progress.note(
                machine.name() + " is rejoining: the leader did not renew its expired certificate");
        // An expired manager still votes, and cannot tell the leader that it leaves.
        if (!Managers.of(apis.machineNodes(nodes)).vital(List.of(machine.name())).isEmpty()) {
            changes.setRole(id, false);
        }
        apis.of(machine).membership().leave(true);
        try {
            OutcomeSummary.require(
                    joiner.withAvailability(Map.of(machine.name(), node.availability()))
                            .join(apis.manager().machine(), List.of(machine), asManager, progress),
                    "did not join");
        } catch (BeltException e) {
            throw e.withRemedy("belt join " + (asManager ? "--manager " : "") + machine.name());
        }
    }
}
