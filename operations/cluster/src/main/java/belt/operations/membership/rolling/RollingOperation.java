package belt.operations.membership.rolling;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.Words;
import belt.operations.Progress;
import belt.operations.machines.machine.Rollout;
import belt.provider.Machine;
import java.util.List;
import java.util.function.Function;

/// Takes machines through a list of steps, one batch after the other, and stops after the first batch with too many failures:
/// the next could cost the quorum. Upgrades, resizes, restarts and replacements differ only in their steps, which come from
/// {@link MemberSteps} (check, drain, demote, restore) and {@link MachineSteps} (act, wait).
public final class RollingOperation {

    private final Rollout rollout;
    private final Progress progress;

    /// @param progress shows how many are left untouched
    public RollingOperation(Rollout rollout, Progress progress) {
        this.rollout = rollout;
        this.progress = progress;
    }

    /// Something that is done to a batch. The failure of a machine is recorded there; an exception ends the operation.
    @FunctionalInterface
    public interface Step {
        Step NOTHING = _ -> {};

        void run(Batch batch) throws InterruptedException;

        default Step onlyIf(boolean needed) {
            return needed ? this : NOTHING;
        }
    }

    /// @param batches what is planned for each machine, in the order of the work
    /// @return one outcome a machine that was tried
    public <T> List<Outcome<Machine>> run(
            List<List<T>> batches,
            Function<T, Machine> machine,
            Function<List<T>, List<Step>> steps)
            throws InterruptedException {
        List<Outcome<Machine>> outcomes =
                rollout.run(
                        batches,
                        each ->
                                run(
                                        new Batch(each.stream().map(machine).toList()),
                                        steps.apply(each)),
                        each -> each instanceof Outcome.Failed<Machine>);
        int untried = batches.stream().mapToInt(List::size).sum() - outcomes.size();
        if (untried > 0) {
            progress.note(Words.count(untried, "machine") + " left untouched");
        }
        return outcomes;
    }

    public static List<Outcome<Machine>> run(Batch batch, List<Step> steps)
            throws InterruptedException {
        try {
            for (Step step : steps) {
                if (!batch.isAbandoned()) {
                    step.run(batch);
                }
            }
        } catch (BeltException | InterruptedException e) {
            batch.abort();
            throw e;
        }
        return batch.outcomes();
    }
}
