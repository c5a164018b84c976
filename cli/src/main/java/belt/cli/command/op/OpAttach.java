package belt.cli.command.op;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.CommandRunner;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.cli.term.Interrupts;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.ShellWords;
import belt.model.UpdateStatus;
import belt.model.state.OperationRecord.State;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.api.LeaderOperations;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.tracking.ClusterOperation;
import belt.operations.membership.tracking.OperationProblem;
import belt.operations.membership.tracking.OperationRecords;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Risk;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `belt op attach`.
///
/// @param runner continues with an operation whose client has exited
record OpAttach(CommandRunner runner) implements Command {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofDays(7);

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.OBSERVE,
                        "op attach",
                        "Follow a running operation, or resume an interrupted one")
                .arguments("OPERATION")
                .example("belt op attach 3", "follow operation 3 from belt op ls")
                .example("belt op attach service/web", "follow the update of web until it finishes")
                .note(
                        "Press Ctrl-C to detach. If the operation was interrupted, belt prompts you and then"
                                + " resumes it on this computer, using the command shown by belt op ls.")
                .unplannable(
                        "it follows a running operation; add --plan to the command it would run");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Optional<ClusterOperation> create =
                new MembershipWiring(ClusterContext.of(call.invocation(), call.cluster()))
                        .openCreates()
                        .find(call.argument(0));
        if (create.isPresent()) {
            return resume(call, create.get()); // one that still runs holds the lock
        }
        String id = call.argument(0);
        Optional<LeaderOperations> kind = OpCommands.findKind(call, id);
        if (kind.isPresent()) {
            try (Progress progress = call.progress("op");
                    Interrupts.Scope scope = call.interrupts().watching("belt op attach " + id)) {
                scope.interruptible(true);
                kind.get().follow(id, progress);
            }
            call.out().result(Result.of("operation", id, State.DONE.word()));
            return Exit.DONE;
        }
        Apis apis = call.apis();
        var records = new OperationRecords(apis);
        ClusterOperation operation = records.require(call.argument(0), now(call));
        if (operation.seen() == null) {
            followManagers(call, apis, operation);
            call.out().result(Result.of("operation", operation.id(), State.DONE.word()));
            return Exit.DONE;
        }
        if (operation.state().active()) {
            operation = follow(call, records, operation);
        }
        if (operation.state() == State.FAILED) {
            throw new BeltException.OperationFailed(
                            OperationProblem.FAILED,
                            "'%s' started by %s failed: %s"
                                    .formatted(
                                            operation.command(),
                                            operation.who(),
                                            operation.progress()))
                    .withRemedy(operation.command());
        }
        if (operation.state() == State.INTERRUPTED) {
            return resume(call, operation);
        }
        call.out().result(Result.of("operation", operation.id(), operation.state().word()));
        return Exit.DONE;
    }

    /// @return as it was when nobody worked on it any more
    private static ClusterOperation follow(
            Call call, OperationRecords records, ClusterOperation first)
            throws InterruptedException {
        ClusterOperation seen = first;
        try (Interrupts.Scope scope = call.interrupts().watching("belt op ls")) {
            scope.interruptible(true);
            call.out().say(first.command() + ", by " + first.who());
            String line = "";
            Deadline deadline = Deadline.in(TIMEOUT);
            while (seen.state().active() && deadline.pause(INTERVAL)) {
                if (!seen.progress().equals(line) && !seen.progress().isEmpty()) {
                    line = seen.progress();
                    call.out().say(line);
                }
                seen = again(call, records, seen);
            }
        }
        call.out().say(seen.state().word());
        return seen;
    }

    /// The latest record; the one before while no manager answers, as during their own upgrade.
    private static ClusterOperation again(
            Call call, OperationRecords records, ClusterOperation before)
            throws InterruptedException {
        try {
            Optional<ClusterOperation> latest = records.find(before.id(), now(call));
            return latest.orElseThrow(() ->
                    new BeltException.NotFound(
                            OperationProblem.UNKNOWN,
                            "operation " + before.id() + " has ended and its record was removed"));
        } catch (BeltException.Unreachable _) {
            return before;
        }
    }

    private static void followManagers(Call call, Apis apis, ClusterOperation operation)
            throws InterruptedException {
        try (Progress progress = call.progress("op");
                Interrupts.Scope scope = call.interrupts().watching("belt op ls")) {
            scope.interruptible(true);
            if (operation.id().equals("ca")) {
                new AccessWiring(call.invocation()).caRotation().await(progress);
            } else {
                String service = operation.id().substring(operation.id().indexOf('/') + 1);
                boolean forwards = !isRollback(apis, service);
                new ApplicationsWiring(call.invocation())
                        .convergence()
                        .await(List.of(service), progress, false);
                if (forwards && isRollback(apis, service)) {
                    throw new BeltException.OperationFailed(
                                    OperationProblem.FAILED,
                                    "the update of " + service + " was rolled back")
                            .withRemedy("belt service ps " + service);
                }
            }
        }
    }

    private static boolean isRollback(Apis apis, String service) throws InterruptedException {
        return apis.manager()
                .client()
                .services()
                .require(service)
                .updateStatus()
                .filter(UpdateStatus::isRollback)
                .isPresent();
    }

    private int resume(Call call, ClusterOperation operation) {
        call.prompt()
                .confirm(
                        "%s was interrupted%s. Continue '%s' here?"
                                .formatted(
                                        operation.who().isEmpty() ? "A create" : operation.who(),
                                        operation.progress().isEmpty()
                                                ? ""
                                                : " at '" + operation.progress() + "'",
                                        operation.command()));
        List<String> words =
                ShellWords.split(
                        operation.command(),
                        () ->
                                new BeltException.InvalidInput(
                                        OperationProblem.UNKNOWN,
                                        "cannot parse the operation's command: "
                                                + operation.command()));
        var command = new ArrayList<>(words.subList(1, words.size()));
        call.find(Globals.CONTEXT)
                .ifPresent(
                        name -> command.addAll(List.of(Globals.CONTEXT.names().getFirst(), name)));
        String risks =
                String.join(",", call.get(Globals.ACCEPT_RISK).stream().map(Risk::word).toList());
        if (!risks.isEmpty()) {
            command.addAll(List.of(Globals.ACCEPT_RISK.longName(), risks));
        }
        var env = call.values().exported(Globals.INHERITED);
        env.put(Globals.YES.variable(), "true"); // asked above
        env.put(Globals.OUTPUT.variable(), call.get(Globals.OUTPUT));
        return runner.run(command, call.io().withEnv(env));
    }

    private static Instant now(Call call) {
        return call.io().clock().instant();
    }
}
