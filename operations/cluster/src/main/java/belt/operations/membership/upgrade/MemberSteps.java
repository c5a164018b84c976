package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.NameRanges;
import belt.core.ShellWords;
import belt.core.StopRequest;
import belt.model.Role;
import belt.model.drain.Drain;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Managers;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.membership.member.Drainer;
import belt.operations.membership.member.NodeChanges;
import belt.operations.membership.rolling.Batch;
import belt.operations.membership.rolling.RollingOperation.Step;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The steps of rolling operations that take nodes out of the cluster's work, and put them back. Each leaves a label or a drain
/// in the cluster, so that any operator can finish what was interrupted.
///
/// @param progress shows how far each node is
public record MemberSteps(
        ClusterState cluster,
        Apis apis,
        NodeChanges nodes,
        Drainer drainer,
        Prompt prompt,
        Reporter out,
        StopRequest stop,
        Duration timeout,
        Progress progress) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration CONNECTIONS_INTERVAL = Duration.ofSeconds(3);
    private static final Duration CONNECTIONS_STALLED = Duration.ofSeconds(45);

    private NodeSummary current(NodeSummary node) throws InterruptedException {
        return apis.manager().client().nodes().require(node.id());
    }

    /// Waits for as long as nodes keep connecting to the managers. A leader change before that would interrupt them and cost each one
    /// a handshake during the election.
    private void awaitConnections(NodeSummary manager) throws InterruptedException {
        long fewest = Long.MAX_VALUE;
        Deadline stalled = Deadline.in(CONNECTIONS_STALLED);
        do {
            try {
                long connecting = apis.manager().client().sessions().connecting();
                if (connecting == 0) {
                    return;
                }
                if (fewest == Long.MAX_VALUE) {
                    progress.state(
                            manager.hostname(), "waiting for the nodes to connect to the managers");
                }
                if (connecting < fewest) {
                    fewest = connecting;
                    stalled = Deadline.in(CONNECTIONS_STALLED);
                }
            } catch (BeltException.Unreachable _) {
                // The leader is busy or being elected.
            }
            stop.check();
        } while (stalled.pause(CONNECTIONS_INTERVAL));
    }

    /// The state of the managers may have changed since the plan was made.
    Step requireQuorumWithout(NodeSummary manager) {
        return _ -> {
            awaitConnections(manager);
            Managers managers = Managers.of(MachineNodes.of(cluster, nodes.list()));
            var loss = managers.lossAfter(Set.of(managers.nameOf(manager)));
            if (loss.isPresent()) {
                throw new BeltException.Refused(
                                UpgradeProblem.QUORUM,
                                "manager "
                                        + manager.hostname()
                                        + " was not upgraded: "
                                        + loss.get())
                        .withRemedy("belt node ls");
            }
        };
    }

    /// Abandons the batch if the tasks cannot move.
    ///
    /// @param agreed what the operator was told of tasks and their data
    /// @param drained receives the drain, unless no node has to move its tasks
    Step drain(List<NodeSummary> moving, Relocation agreed, Consumer<Drainer.Started> drained) {
        return batch -> {
            if (moving.isEmpty()) {
                return;
            }
            moving.forEach(node -> progress.state(node.hostname(), "moving its tasks"));
            try {

                requireAsPlanned(moving, agreed);
                drained.accept(drainer.drain(Drain.Purpose.MAINTENANCE, moving));
                batch.onAbort(_ -> sayDrained(moving));
            } catch (BeltException e) {
                batch.machines(_ -> true)
                        .forEach(each ->
                                progress.failed(each.name(), String.valueOf(e.getMessage())));
                batch.abandon(e);
            }
        };
    }

    /// Looks again before a later batch: services may have been deployed since the operator saw the plan.
    ///
    /// @throws BeltException.Refused if tasks have no other place, or other data would stay behind than was agreed
    private void requireAsPlanned(List<NodeSummary> moving, Relocation agreed)
            throws InterruptedException {
        Relocation now =
                Forecast.of(apis.manager().client())
                        .inTurn(List.of(moving), NodeSummary::availabilityAfterDrain)
                        .result()
                        .beyond(agreed);
        Optional<BeltException> refusal = now.findRefusal();
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        now.findLoss()
                .ifPresent(loss -> {
                    if (!prompt.accepts(Risk.DATA_LOSS)) {
                        throw new BeltException.Refused(
                                        RequestProblem.RISK,
                                        "the risk data-loss was not accepted: " + loss)
                                .withDetail(
                                        "this risk arose after the command started; run it again");
                    }
                    out.warn(loss);
                });
    }

    /// Nodes that did not come back stay drained: running the command again continues them.
    Step undrain(List<NodeSummary> moved) {
        return batch -> {
            var ready = new ArrayList<NodeSummary>();
            boolean allSound = batch.machines(_ -> true).stream().allMatch(batch::isSound);
            for (NodeSummary node : moved) {
                if (allSound || isUsable(batch, node)) {
                    ready.add(node);
                }
            }
            Drainer.release(apis, ready);
            sayDrained(moved.stream().filter(node -> !ready.contains(node)).toList());
        };
    }

    /// The leader calls a restarting node ready for two minutes, so the API of one that has failed is asked too.
    private boolean isUsable(Batch batch, NodeSummary node) throws InterruptedException {
        String name = nameOf(node);
        List<Machine> machine =
                batch.machines(each -> each.name().equals(name)).stream()
                        .map(cluster.inventory()::latest)
                        .toList();
        return batch.findProblem(name).isEmpty()
                || (current(node).ready() && !apis.answering(machine).isEmpty());
    }

    private void sayDrained(List<NodeSummary> nodes) {
        List<String> names = nodes.stream().map(NodeSummary::hostname).toList();
        if (!names.isEmpty()) {
            out.warn(
                    NameRanges.summarize(names)
                            + (names.size() == 1 ? " is" : " are")
                            + " still drained: run the same command to continue, or run belt node upgrade "
                            + ShellWords.quote(NameRanges.of(names))
                            + " without options to accept tasks again");
        }
    }

    /// Demotes a manager, unless an interrupted run has done so.
    ///
    /// @param command continues the operation; the label's value
    Step demote(NodeSummary node, String command) {
        return batch -> {
            batch.onAbort(_ -> {
                if (mayBeWorker(node)) {
                    out.warn(
                            node.hostname()
                                    + " is a worker for now: "
                                    + command
                                    + " makes it a manager again");
                }
            });
            if (node.manager()) {
                progress.state(node.hostname(), "demoting");
                nodes.changeOperations(node.hostname(), state -> state.withUpgrade(command));
                nodes.setRole(node.id(), false);
            }
        };
    }

    private boolean mayBeWorker(NodeSummary node) throws InterruptedException {
        try {
            return current(node).role() == Role.WORKER;
        } catch (BeltException _) {
            return true;
        }
    }

    /// Makes a node a manager again, and waits until it has the log and answers the others. One that has failed and does not
    /// answer stays a worker, and ends the operation.
    Step promote(NodeSummary node) {
        return batch -> {
            if (!isUsable(batch, node)) {
                throw batch.findProblem(nameOf(node)).orElseThrow();
            }
            progress.state(node.hostname(), "promoting");
            nodes.setRole(node.id(), true);
            awaitReachable(node);
            // an interrupted run may have left the second
            nodes.changeOperations(
                    node.hostname(), state -> state.withUpgrade(null).withRestart(null));
            awaitConnections(node);
        };
    }

    private void awaitReachable(NodeSummary node) throws InterruptedException {
        Deadline deadline = Deadline.in(timeout);
        while (!isReachable(node)) {
            stop.check();
            if (!deadline.pause(POLL_INTERVAL)) {
                throw new BeltException.StillRunning(
                                OperateProblem.NOT_READY,
                                node.hostname()
                                        + " is a manager again, but the other managers cannot reach it yet")
                        .withRemedy("belt node ls");
            }
        }
    }

    private boolean isReachable(NodeSummary node) throws InterruptedException {
        try {
            NodeSummary now = current(node);
            return now.ready() && now.reachable();
        } catch (BeltException.Unreachable _) { // a new leader is being elected
            return false;
        }
    }

    /// The name of the node's machine.
    String nameOf(NodeSummary node) {
        return apis.machineNodes(List.of(node)).nameOf(node);
    }
}
