package belt.operations.access.certificate;

import belt.client.ClusterClient;
import belt.client.ClusterSummary;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Deadline;
import belt.core.NameRanges;
import belt.model.NodeState;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.workspace.cluster.MissedMachines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Waits until working nodes have followed a rotation of the cluster's CA, as the docker CLI counts: each has a certificate
/// of the new CA and trusts no other.
public final class CaRotation {

    /// After the old CA is dropped, connected nodes are given up once none of them has followed for this long.
    private static final Duration STALLED = Duration.ofSeconds(45);

    /// The node list of a large cluster is downloaded less often.
    private static final Duration PAUSE_PER_NODE = Duration.ofMillis(5);

    private final Apis apis;
    private final Polling polling;

    /// @param apis finds a manager for every poll: the managers reconnect as well
    public CaRotation(Apis apis, Polling polling) {
        this.apis = apis;
        this.polling = polling;
    }

    /// @param progress shows how far each node is
    /// @return the new root certificate in PEM
    /// @throws BeltException.StillRunning after the invocation's timeout: the cluster continues
    /// @throws BeltException.PartlyFailed if the CA was replaced without some workers
    public String await(Progress progress) throws InterruptedException {
        var watch = new Watch(progress);
        if (!polling.until(watch::isOver)) {
            throw late(watch.behind);
        }
        var missed = new MissedMachines();
        watch.behind.forEach(node ->
                missed.add(
                        node.hostname(),
                        node.state() == NodeState.DOWN
                                ? "is down; start or remove it, or run belt repair NODE if it does not reconnect"
                                : "did not switch to the new CA"));
        missed.requireNone("the node CA was replaced, except on");
        return apis.manager().client().cluster().rootPem();
    }

    private final class Watch {
        private final Progress progress;
        private final Set<String> done = new HashSet<>();
        private final List<NodeSummary> behind = new ArrayList<>();
        private Deadline nextPoll = Deadline.in(Duration.ZERO);
        private Deadline stalled = Deadline.in(STALLED);
        private boolean started;

        Watch(Progress progress) {
            this.progress = progress;
        }

        boolean isOver() throws InterruptedException {
            if (!nextPoll.passed()) {
                return false;
            }
            ClusterClient client = apis.manager().client();
            ClusterSummary cluster = client.cluster().inspect();
            List<NodeSummary> nodes =
                    client.nodes().list().stream().filter(node -> !node.waits()).toList();
            nextPoll = Deadline.in(PAUSE_PER_NODE.multipliedBy(nodes.size()));
            if (!started) {
                started = true;
                progress.expect(nodes.size());
            }
            behind.clear();
            for (NodeSummary node : nodes) {
                if (!follows(node, cluster)) {
                    behind.add(node);
                    progress.state(node.hostname(), reason(node));
                } else if (cluster.rotatingCa()) {
                    progress.state(
                            node.hostname(), "has its new certificate, waiting for the others");
                } else if (done.add(node.id())) {
                    stalled = Deadline.in(STALLED);
                    progress.done(node.hostname(), "uses the new CA");
                }
            }
            return !cluster.rotatingCa()
                    && behind.stream()
                            .allMatch(node ->
                                    !node.manager()
                                            && (node.state() == NodeState.DOWN
                                                    || stalled.passed()));
        }
    }

    /// Whether a node has a certificate of the new CA and trusts no other.
    public static boolean follows(NodeSummary node, ClusterSummary cluster) {
        return node.description().tls().equals(cluster.tls());
    }

    private static String reason(NodeSummary node) {
        return node.state() == NodeState.DOWN
                ? "is down"
                        + (node.manager() ? ": the rotation waits until it is back or removed" : "")
                : "renewing its certificate";
    }

    private static BeltException late(List<NodeSummary> behind) {
        String names = NameRanges.abbreviate(behind.stream().map(NodeSummary::hostname).toList());
        var late =
                new BeltException.StillRunning(
                                CoreProblem.DEADLINE,
                                behind.isEmpty()
                                        ? "the CA rotation has not finished"
                                        : "the CA rotation is waiting for " + names)
                        .withDetail(
                                "the rotation continues in the background, and both CAs are valid until it finishes."
                                        + " Remove a permanently lost node with belt node rm");
        return behind.stream()
                .filter(node -> node.state() == NodeState.DOWN)
                .findFirst()
                .map(node -> late.withRemedy("belt doctor " + node.hostname()))
                .orElse(late);
    }
}
