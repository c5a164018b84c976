package belt.cli.command.plan;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.CommandRunner;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.PlanInputs;
import belt.cli.command.PlanReview;
import belt.cli.command.Spec;
import belt.cli.command.UnusedOptions;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.operations.workspace.invocation.Risk;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;

/// `belt apply`.
final class Apply implements Command {
    private final CommandRunner runner;
    private final Function<List<String>, Optional<PlannedCommand>> parser;

    Apply(CommandRunner runner, Function<List<String>, Optional<PlannedCommand>> parser) {
        this.runner = runner;
        this.parser = parser;
    }

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.AUTOMATE, "apply", "Apply a saved plan if it is still up to date")
                .arguments("FILE")
                .example(
                        "belt apply big.plan",
                        "apply a plan from belt plan --save big.plan COMMAND")
                .note(
                        "This command prompts only for risks that require --accept-risk. If"
                                + " the plan is out of date, the command changes nothing and exits with code 6.")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Path file = call.io().path(call.argument(0));
        UnusedOptions.rejectLimits(call);
        SavedPlan plan = SavedPlan.read(file);
        var check = new PlanCheck(plan, call.argument(0));
        check.requireSteps();
        var inputs = new PlanInputs(file, true);
        Optional<PlannedCommand> planned = parser.apply(plan.words());
        planned.ifPresent(each -> each.requireConsistentWith(call));
        requireItsCluster(call, plan);
        Optional<Spec> command = planned.map(PlannedCommand::spec);
        boolean inOneRun = !call.planning() && command.filter(Spec::executesItsPlan).isPresent();
        return inOneRun ? applyInOneRun(call, check, inputs) : checkThenRun(call, check, inputs);
    }

    /// The command plans once, and the steps that pass the check are the ones that it executes.
    private int applyInOneRun(Call call, PlanCheck check, PlanInputs inputs) {
        var first = new AtomicBoolean(true);
        PlanReview review =
                execution -> {
                    if (!first.getAndSet(false)) {
                        if (execution.changes()) {
                            throw check.exceeded(execution.content());
                        }
                        return true;
                    }
                    if (!execution.changes()) {
                        nothingToDo(call);
                        return false;
                    }
                    execution.inputs().forEach(PlanInputs::add);
                    inputs.addNamedFiles(check.saved().words(), call.io());
                    check.require(execution.content(), inputs);

                    requireUnchanged(check, inputs, execution);
                    return true;
                };
        return inputs.collect(() -> runReviewed(call, check.saved(), review));
    }

    /// For commands whose plan only describes their work. They read their inputs a second time, so
    /// those are checked again.
    private int checkThenRun(Call call, PlanCheck check, PlanInputs inputs)
            throws InterruptedException {
        SavedPlan plan = check.saved();
        Planner.Result now =
                new Planner(runner).plan(words(call, plan), call, plan.cluster(), inputs);
        if (!now.made()) {
            return now.exit();
        }
        if (now.exit() == Exit.DONE) {
            nothingToDo(call);
            return Exit.DONE;
        }
        check.require(now.content(), inputs);
        PlanReview review =
                execution -> {
                    requireUnchanged(check, inputs, execution);
                    return true;
                };
        return Execution.planned(call, List::of)
                .noting(() -> now.print(call.out()))
                .exit(() -> runReviewed(call, plan, review));
    }

    private static void requireUnchanged(PlanCheck check, PlanInputs inputs, Execution execution) {
        if (!inputs.stillHold(execution.inputs())) {
            throw check.changedInputs();
        }
    }

    private static void nothingToDo(Call call) {
        call.out().say("nothing to do");
        call.out().expectResults();
    }

    private int runReviewed(Call call, SavedPlan plan, PlanReview review) {
        Map<String, String> env = Planner.environment(call, plan.cluster());
        env.put(Globals.YES.variable(), "true");
        env.put(Globals.OUTPUT.variable(), call.get(Globals.OUTPUT));
        if (call.given(Globals.QUIET)) {
            env.put(Globals.QUIET.variable(), "true");
        }
        if (call.given(Globals.ACCEPT_RISK)) {
            env.put(
                    Globals.ACCEPT_RISK.variable(),
                    call.get(Globals.ACCEPT_RISK).stream()
                            .map(Risk::word)
                            .collect(Collectors.joining(",")));
        }
        return ScopedValue.where(PlanReview.CURRENT, review)
                .call(() -> runner.run(words(call, plan), call.io().withEnv(env)));
    }

    private static List<String> words(Call call, SavedPlan plan) {
        return PlannedCommand.withOptions(call, plan.words(), Globals.CONTEXT, Globals.NODES);
    }

    private static void requireItsCluster(Call call, SavedPlan plan) {
        String meant =
                call.find(Globals.CONTEXT).or(call.workspace()::active).orElse(plan.cluster());
        if (!plan.cluster().isEmpty() && !meant.equals(plan.cluster())) {
            throw new BeltException.Conflict(
                            PlanProblem.OUTDATED,
                            call.argument(0)
                                    + " is a plan for cluster "
                                    + plan.cluster()
                                    + ", not for "
                                    + meant)
                    .withDetail("to apply it to that cluster, add --context " + plan.cluster())
                    .withRemedy("belt plan " + ShellWords.join(plan.words()));
        }
    }
}
