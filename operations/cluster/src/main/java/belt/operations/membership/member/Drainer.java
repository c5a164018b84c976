package belt.operations.membership.member;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.model.NodeId;
import belt.model.drain.Drain;
import belt.model.drain.DrainRequest;
import belt.operations.access.api.Apis;
import belt.operations.access.api.DnsWithdrawer;
import belt.operations.access.api.Polling;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.membership.tracking.OperationProblem;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Asks the leader for drains, and follows them. The leader decides when a node is drained, and when a drain has failed.
///
/// @param timeout how long a drain may last without progress
public record Drainer(
        Apis apis, DnsWithdrawer dns, Polling polling, Reporter out, Duration timeout) {
    private static final int NAME_LENGTH = 8;

    /// Returns when the nodes are empty and their tasks run elsewhere.
    ///
    /// @throws BeltException if the drain fails
    public Started drain(Drain.Purpose purpose, List<NodeSummary> nodes)
            throws InterruptedException {
        Started started = start(purpose, nodes, List.of());
        started.awaitEmpty();
        return started;
    }

    /// Repeats a request whose response is lost, and cancels the drain if it gives up.
    ///
    /// @throws BeltException.Refused if the managers have to be upgraded first
    public Started start(
            Drain.Purpose purpose, List<NodeSummary> nodes, List<Drain.Reassignment> reassignments)
            throws InterruptedException {
        // First, because tasks that wait for their volume are down from the drain on.
        boolean managesDns = dns.withdraw(nodes);
        var request =
                new DrainRequest(
                        RandomId.next().substring(0, NAME_LENGTH),
                        purpose,
                        nodes.stream().map(node -> new NodeId(node.id())).toList(),
                        timeout,
                        reassignments);
        var started = new Started(this, request.name(), managesDns);
        var mayHaveStarted = new AtomicBoolean();
        try {
            polling.require(
                    "the drain has started",
                    OperateProblem.NOT_READY,
                    () -> {
                        ClusterClient manager = apis.manager().client();
                        try {
                            manager.drains().start(request);
                            return true;
                        } catch (BeltException.Unreachable | BeltException.OperationFailed e) {
                            mayHaveStarted.set(true);
                            throw e;
                        }
                    });
        } catch (BeltException | InterruptedException e) {
            if (mayHaveStarted.get()) {
                started.cancel();
            }
            throw e;
        }
        return started;
    }

    /// Ends the maintenance of nodes, and restores their availability. It also works after Ctrl-C.
    public static void release(Apis apis, List<NodeSummary> nodes) throws InterruptedException {
        if (!nodes.isEmpty()) {
            apis.changeThroughElections(
                    "the availability of the drained nodes is restored",
                    manager ->
                            manager.drains().release(nodes.stream().map(NodeSummary::id).toList()));
        }
    }

    /// Waits for as long as the leader responds, because the leader keeps the deadline.
    Drain await(String name, Predicate<Drain> reached) throws InterruptedException {
        var responses = new AtomicLong();
        var latest = new AtomicReference<Drain>();
        boolean held =
                polling.whileAdvancing(responses::get)
                        .until(() -> {
                            Drain drain =
                                    apis.recentManager()
                                            .drains()
                                            .find(name)
                                            .orElseThrow(() -> unknown(name));
                            responses.incrementAndGet();
                            latest.set(drain);
                            return reached.test(drain);
                        });
        if (!held) {
            throw new BeltException.StillRunning(
                            OperateProblem.NOT_READY,
                            "no manager reported on "
                                    + Drain.operationId(name)
                                    + " in time; the drain continues in the cluster")
                    .withRemedy("belt op attach " + Drain.operationId(name));
        }
        return latest.get();
    }

    static BeltException unknown(String name) {
        return new BeltException.NotFound(
                        OperationProblem.UNKNOWN,
                        "there is no operation " + Drain.operationId(name))
                .withRemedy("belt op ls");
    }

    static BeltException problem(Drain.Failure failure) {
        return switch (failure.cause()) {
            case NO_ROOM ->
                    new BeltException.Refused(ServiceProblem.NO_ROOM, failure.message())
                            .withRemedy("belt service ps " + failure.service());
            case TIMEOUT ->
                    new BeltException.StillRunning(ServiceProblem.NO_ROOM, failure.message())
                            .withRemedy("belt service ls");
            case OTHER_DRAIN ->
                    new BeltException.StillRunning(ServiceProblem.NO_ROOM, failure.message())
                            .withRemedy("belt op ls");
            case INTERFERENCE ->
                    new BeltException.OperationFailed(OperationProblem.FAILED, failure.message())
                            .withRemedy("belt history");
        };
    }

    /// @throws BeltException if the drain has failed
    static void requireNoFailure(Drain drain) {
        if (!drain.failures().isEmpty()) {
            throw problem(drain.failures().getFirst());
        }
    }

    /// A drain that this command has asked for. Used by one thread.
    public static final class Started {
        private final Drainer drainer;
        private final String name;
        private final boolean managesDns;
        private boolean tasksWait;
        private int warnings;
        private String waiting = "";

        private Started(Drainer drainer, String name, boolean managesDns) {
            this.drainer = drainer;
            this.name = name;
            this.managesDns = managesDns;
        }

        boolean managesDns() {
            return managesDns;
        }

        /// Ctrl-C cancels the drain.
        ///
        /// @throws BeltException if the drain fails
        public void awaitEmpty() throws InterruptedException {
            Drain drain;
            try {
                drain = await(each -> each.state() == Drain.State.HELD || !each.state().isOpen());
            } catch (InterruptedException e) {
                cancel();
                throw e;
            }
            requireNoFailure(drain);
            tasksWait = drain.members().stream().anyMatch(member -> !member.displaced().isEmpty());
            for (Drain.Member member : drain.members()) {
                if (member.stage() != Drain.Stage.EMPTY) {
                    throw problem(
                            new Drain.Failure(
                                    Drain.Cause.INTERFERENCE,
                                    member.hostname() + " was returned to service during the drain",
                                    ""));
                }
            }
        }

        /// After the release of all nodes, waits until the tasks are back on their volumes.
        public void awaitReturn() throws InterruptedException {
            if (tasksWait) {
                requireNoFailure(await(each -> !each.state().isOpen()));
            }
        }

        Drain await(Predicate<Drain> reached) throws InterruptedException {
            return drainer.await(
                    name,
                    drain -> {
                        show(drain);
                        return reached.test(drain);
                    });
        }

        private void show(Drain drain) {
            drain.warnings().stream().skip(warnings).forEach(drainer.out::warn);
            warnings = drain.warnings().size();
            if (!drain.waiting().isEmpty() && !drain.waiting().equals(waiting)) {
                waiting = drain.waiting();
                drainer.out.say("waiting: " + waiting);
            }
        }

        /// For a command that is already ending, so a failure is only reported.
        void cancel() throws InterruptedException {
            try {
                drainer.apis.changeThroughElections(
                        "the drain is cancelled", manager -> manager.drains().cancel(name));
            } catch (BeltException e) {
                warnOfDrain(e.getMessage());
            } catch (InterruptedException e) {
                warnOfDrain("interrupted while cancelling it");
                throw e;
            }
        }

        private void warnOfDrain(@Nullable String reason) {
            drainer.out.warn(
                    "the drain continues in the cluster ("
                            + reason
                            + "): belt op cancel "
                            + Drain.operationId(name));
        }
    }
}
