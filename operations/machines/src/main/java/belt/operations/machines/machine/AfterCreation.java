package belt.operations.machines.machine;

import belt.core.BeltException;
import belt.core.Durations;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Finish;
import belt.operations.machines.creation.Item;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The end of a create: finishes the machines, or removes them all again.
public final class AfterCreation {

    private final ClusterState cluster;
    private final CreationOperations creations;
    private final MachineRemover remover;
    private final Environment environment;
    private final Prompt prompt;
    private final Reporter out;
    private final Progress progress;

    /// @param progress shows it
    public AfterCreation(
            ClusterState cluster,
            CreationOperations creations,
            MachineRemover remover,
            Environment environment,
            Prompt prompt,
            Reporter out,
            Progress progress) {
        this.cluster = cluster;
        this.creations = creations;
        this.remover = remover;
        this.environment = environment;
        this.prompt = prompt;
        this.out = out;
        this.progress = progress;
    }

    /// What happens to machines when some of a creation failed.
    ///
    /// @param what happens to those that did not fail
    /// @param keepFailed how long failed ones are kept, whatever happens to the others; null if not requested
    public record Policy(OnFailure what, @Nullable Duration keepFailed) {
        /// Everything stays, for `belt resume`.
        public static final Policy KEEP = new Policy(OnFailure.KEEP, null);
    }

    /// Brings the created machines to the goal, and closes the creation if nothing is left to do.
    ///
    /// @param finish how
    /// @throws BeltException if some machines were not made or did not reach the goal
    public void go(CreationOperations.Made made, Policy policy, Finish finish)
            throws InterruptedException {
        var ends = new ArrayList<>(made.outcomes());
        boolean pointless = !made.complete() && policy.what() == OnFailure.ROLLBACK;
        if (!pointless) {
            List<Machine> machines = OutcomeSummary.values(made.outcomes());
            new MachineHostKeys(cluster).pin(machines);
            finish(made, machines, finish)
                    .forEach(end -> {
                        ends.removeIf(each -> each.node().equals(end.node()));
                        ends.add(end);
                    });
        }
        if (ends.stream().anyMatch(end -> end instanceof Outcome.Failed<Machine>)) {
            failed(made, ends, policy, finish);
        }
        OutcomeSummary.remember(cluster, ends);
        OutcomeSummary.require(
                ends, pointless || finish.goal().isMade() ? "were not created" : "are not ready");
        made.endIfAllAre(finish.goal());
    }

    private List<Outcome<Machine>> finish(
            CreationOperations.Made made, List<Machine> machines, Finish finish)
            throws InterruptedException {
        var left = new ArrayList<Machine>();
        for (Machine machine : machines) {
            if (isAtGoal(made, machine, finish)) {
                progress.done(machine.name(), finish.goal().isMade() ? "created" : "is ready");
            } else {
                left.add(machine);
            }
        }
        return left.isEmpty() ? List.of() : finish.run(left, made.log());
    }

    private static boolean isAtGoal(CreationOperations.Made made, Machine machine, Finish finish) {
        Optional<Item> item = made.creation().flatMap(each -> each.find(machine.name()));
        return item.filter(each -> each.stage().isAtLeast(finish.goal())).isPresent();
    }

    /// Rolls back the creation if that was requested; the caller reports the failure itself.
    private void failed(
            CreationOperations.Made made, List<Outcome<Machine>> ends, Policy policy, Finish finish)
            throws InterruptedException {
        Optional<Creation> open = made.creation();
        if (open.isEmpty()) {
            return; // all of them existed before
        }
        Creation creation = open.get();
        Set<String> kept =
                policy.keepFailed() == null ? Set.of() : keep(creation, policy.keepFailed());
        long good = OutcomeSummary.values(ends).size();
        boolean undo =
                switch (policy.what()) {
                    case ROLLBACK -> true;
                    case KEEP -> false;
                    case ASK -> wantsRollback(ends.size() - good, good);
                };
        if (undo) {
            creations.rollback(creation, kept);
            remover.forgetIfEmpty();
            out.say("the new machines were removed" + but(kept));
        } else {
            out.say(
                    good
                            + " of "
                            + ends.size()
                            + " machines are "
                            + (finish.goal().isMade() ? "created" : "ready")
                            + ": belt resume continues with the others, belt rollback removes all of them, and belt resume --plan "
                            + creation.operation()
                            + " shows their progress");
        }
    }

    /// Keeps machines that exist but did not reach the goal.
    private Set<String> keep(Creation creation, Duration time) throws InterruptedException {
        Set<String> stuck =
                creation.items().stream()
                        .filter(item -> item.failure() != null && !item.id().isEmpty())
                        .map(Item::name)
                        .collect(Collectors.toSet());
        if (!stuck.isEmpty()) {
            Instant until =
                    environment.clock().instant().plus(time).truncatedTo(ChronoUnit.SECONDS);
            List<Machine> machines =
                    cluster.inventory().machines().stream()
                            .filter(machine -> stuck.contains(machine.name()))
                            .toList();
            creations.keep(creation, machines, until);
            out.say(
                    String.join(", ", stuck.stream().sorted().toList())
                            + (stuck.size() == 1 ? " is" : " are")
                            + " kept for "
                            + Durations.text(time)
                            + ": investigate with belt ssh, and clean up afterward with belt gc");
        }
        return stuck;
    }

    private static String but(Set<String> kept) {
        return kept.isEmpty()
                ? ""
                : ", except for " + String.join(", ", kept.stream().sorted().toList());
    }

    private boolean wantsRollback(long bad, long good) {
        return environment.terminal().interactive()
                && prompt.ask(bad + " machines failed. Remove the other " + good + " as well?");
    }
}
