package belt.cli.command;

import belt.core.Deadline;
import belt.operations.access.AccessWiring;
import belt.operations.applications.deploy.Deployment;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlanContent;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A command's changes and the doing of them. This is where a plan and a run part: a plan prints the changes and what the run
/// will ask for; a run shows them, asks, locks the cluster's state and works. What comes before the work is done in the order in
/// which it is given. Used once, by the command's thread.
public final class Execution {
    /// A part of a command.
    @FunctionalInterface
    public interface Step {
        void run() throws InterruptedException;
    }

    /// A part that decides the exit code.
    @FunctionalInterface
    public interface Work {
        int run() throws InterruptedException;
    }

    /// Finds changes.
    @FunctionalInterface
    public interface Planning {
        List<PlannedChange> changes() throws InterruptedException;
    }

    private final Call call;
    private final Planning planning;
    private final List<Step> inPlan = new ArrayList<>();
    private final List<Object> inputs = new ArrayList<>();
    private final List<PlannedChange> consequences = new ArrayList<>();
    private final List<Phrase> terms = new ArrayList<>();

    /// In the order in which they were given; one that does not hold ends the command.
    private final List<Deadline.Condition> beforeWork = new ArrayList<>();

    private @Nullable LockedRun locked;
    private boolean namesCluster;
    private boolean summarizes;

    private Execution(Call call, Planning planning) {
        this.call = call;
        this.planning = planning;
    }

    public static Execution of(Call call, PlannedChange change) {
        return of(call, List.of(change));
    }

    public static Execution of(Call call, List<PlannedChange> changes) {
        return new Execution(call, () -> changes);
    }

    /// A change for each of some things.
    public static <T> Execution of(
            Call call, Collection<T> things, Function<T, PlannedChange> change) {
        return new Execution(call, () -> things.stream().map(change).toList());
    }

    /// For a run that finds its changes by itself, once it has the lock.
    public static Execution planned(Call call, Planning planning) {
        return new Execution(call, planning);
    }

    /// A saved plan holds only while this value stays the same: what the work will send, or the objects that it read.
    ///
    /// @param value of JSON: texts, numbers, lists, maps, objects
    public Execution binding(Object value) {
        inputs.add(value);
        return noting(() -> PlanInputs.add(value));
    }

    /// Names the cluster before the changes, as every deployment does. The line goes to standard error, so it is not part of a
    /// saved plan.
    public Execution namingCluster() {
        namesCluster = true;
        return this;
    }

    /// A line at the end of the plan, such as its cost.
    public Execution remarking(Phrase term) {
        terms.add(term);
        return this;
    }

    /// Adds what happens to tasks and volumes to the plan.
    ///
    /// @param confirmation the guard's method that shows it and asks
    public Execution guarded(RelocationGuard guard, Consumer<RelocationGuard> confirmation) {
        consequences.addAll(guard.relocation().planned());
        return guarded(() -> confirmation.accept(guard));
    }

    /// Adds the questions of a deployment: its images are inspected, and then its risks and its effect on data are confirmed.
    ///
    /// @param confirmation as in {@link #guarded(RelocationGuard, Consumer)}
    public Execution deploying(Deployment deployment, Consumer<RelocationGuard> confirmation) {
        return preparing(deployment::prepare)
                .guarded(deployment::confirmRisks)
                .guarded(new RelocationGuard(call, deployment.relocation()), confirmation);
    }

    public Execution deploying(Deployment deployment) {
        return deploying(deployment, RelocationGuard::confirmUpdate);
    }

    public boolean changes() throws InterruptedException {
        return planning.changes().stream().anyMatch(PlannedChange::changes);
    }

    /// The values given to {@link #binding}.
    public List<Object> inputs() {
        return List.copyOf(inputs);
    }

    public PlanContent content() throws InterruptedException {
        return new PlanContent(
                Stream.concat(planning.changes().stream(), consequences.stream()).toList(), terms);
    }

    /// What only a plan says, below its changes.
    public Execution noting(Step step) {
        inPlan.add(step);
        return this;
    }

    /// A run shows its changes too, by one of {@link belt.cli.output.Out}'s ways.
    public Execution showing(Consumer<PlannedChange> how) {
        return checking(() -> planning.changes().forEach(how));
    }

    /// Both a plan and a run show the changes in the short form for deployments.
    public Execution summarizing() {
        summarizes = true;
        return preparing(() -> call.out().announceSummary(planning.changes()));
    }

    /// A run that changes nothing does only this.
    public Execution unlessUnchanged(Step instead) {
        noting(() -> {
            if (call.out().structured()) {
                call.out().expectResults();
            }
        });
        beforeWork.add(() -> {
            boolean changes = changes();
            if (!changes) {
                instead.run();
            }
            return changes;
        });
        return this;
    }

    /// Asks for risks or refuses, by {@link belt.operations.workspace.invocation.Risks}, which a plan only names.
    public Execution guarded(Step guard) {
        return noting(guard).checking(guard);
    }

    /// What only a run does before its work.
    public Execution checking(Step check) {
        return preparing(() -> {
            endSnapshot();
            check.run();
        });
    }

    /// As {@link #checking}, for a step that asks nothing and may therefore use the state that the plan has read.
    public Execution preparing(Step check) {
        beforeWork.add(() -> {
            check.run();
            return true;
        });
        return this;
    }

    /// An ordinary question, which `-y` answers.
    public Execution asking(String question) {
        return checking(() -> call.prompt().confirm(question));
    }

    /// The work holds the lock of the cluster's state, and Ctrl-C ends it between two steps.
    ///
    /// @param name what others are told who find it locked
    public Execution locking(ClusterContext cluster, String name) {
        locked = LockedRun.of(call, cluster, name).continuedBy(call.again());
        return this;
    }

    /// @return the exit code
    public int run(Step work) throws InterruptedException {
        return exit(() -> {
            work.run();
            return Exit.DONE;
        });
    }

    /// As {@link #run}, with the work's own exit code.
    public int exit(Work work) throws InterruptedException {

        UnusedOptions.rejectLimits(call);
        if (call.spec().target().usesCurrentCluster()) {
            // Some plans are made without looking at the cluster.
            call.find(Globals.CONTEXT).ifPresent(call.workspace()::require);
        }
        if (namesCluster) {
            call.findClusterName().ifPresent(name -> call.out().say("cluster: " + name));
        }
        if (call.planning()) {
            if (summarizes) {
                call.out().planSummary(planning.changes());
            } else {
                call.out().byRange(planning.changes(), true);
            }
            for (Step step : inPlan) {
                step.run();
            }
            terms.forEach(call.out()::term);
            return Exit.DONE;
        }
        if (PlanReview.CURRENT.isBound()) {
            endSnapshot();
            if (!PlanReview.CURRENT.get().approves(this)) {
                return Exit.DONE;
            }
        }
        for (Deadline.Condition each : beforeWork) {
            if (!each.holds()) {
                return Exit.DONE;
            }
        }
        endSnapshot();
        return locked == null ? work.run() : locked.get(work::run);
    }

    /// Any time may pass at a question.
    private void endSnapshot() {
        new AccessWiring(call.invocation()).snapshot().end();
    }
}
