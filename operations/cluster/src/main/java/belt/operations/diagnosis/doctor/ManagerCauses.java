package belt.operations.diagnosis.doctor;

import belt.client.NodeSummary;
import belt.model.Reachability;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What is wrong with the managers as a group. Pure functions.
///
/// @param leaderless the examined managers that knew no leader, before the paths were probed and after
/// @param answering how many managers were examined
/// @param members how many managers the cluster has, as far as these know
record ManagerCauses(List<String> leaderless, int answering, int members) {
    /// A lost quorum is reported beside its cause: it stops the whole cluster. A single manager without a leader is
    /// reported only if nothing else explains it.
    ///
    /// @param others what else was found
    Optional<Finding> finding(List<Finding> others) {
        if (leaderless.isEmpty()) {
            return Optional.empty();
        }
        if (leaderless.size() == answering) {
            String evidence =
                    "no leader is known to %s; %d of the %d managers must reach each other on 2378/tcp"
                            .formatted(String.join(", ", leaderless), members / 2 + 1, members);
            return Optional.of(Finding.of(Cause.NO_QUORUM, leaderless, evidence));
        }
        List<String> unexplained =
                leaderless.stream()
                        .filter(name -> others.stream().noneMatch(each -> explains(each, name)))
                        .toList();
        return unexplained.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Finding.of(
                                Cause.RAFT_PORT_CLOSED,
                                unexplained,
                                "no leader is known to "
                                        + String.join(", ", unexplained)
                                        + ", although other managers have one: 2378/tcp is blocked"));
    }

    /// Members of the Raft group that the leader does not reach, and that no machine answers for.
    ///
    /// @param explained machines that answered as managers, were not asked, or have a finding already
    static List<Finding> gone(List<NodeSummary> nodes, Set<String> explained) {
        return nodes.stream()
                .filter(node ->
                        node.standing() instanceof NodeSummary.Standing(_, var reach)
                                && reach == Reachability.UNREACHABLE)
                .filter(node -> !explained.contains(node.hostname()))
                .map(node ->
                        Finding.of(
                                Cause.MANAGER_GONE,
                                List.of(node.hostname()),
                                "the leader cannot reach manager " + node.id()))
                .toList();
    }

    private static boolean explains(Finding finding, String manager) {
        return finding.nodes().contains(manager)
                && (finding.cause().compareTo(Cause.UNREACHABLE) <= 0
                        || Set.of(
                                        Cause.DISK_FULL,
                                        Cause.STORAGE_FAILS,
                                        Cause.CONNECTIONS_FAIL,
                                        Cause.RAFT_LOG_STALLED)
                                .contains(finding.cause()));
    }
}
