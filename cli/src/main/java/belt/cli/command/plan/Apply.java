package belt.cli.command.plan;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.CommandRunner;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.PlanInputs;
import belt.cli.command.Spec;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.operations.workspace.invocation.Risk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// `belt apply`.
final class Apply implements Command {
    private static final int SHOWN = 10;

    private final CommandRunner runner;

    Apply(CommandRunner runner) {
        this.runner = runner;
    }

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.AUTOMATE, "apply", "Carry out a saved plan, if it still holds")
                .arguments("FILE")
                .example("belt apply big.plan", "as belt plan --save big.plan COMMAND showed it")
                .note(
                        "Asks nothing, except for named risks. Exit code 6 if the command would do something else now: then nothing"
                                + " is done.")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Path file = call.io().path(call.argument(0));
        SavedPlan plan = SavedPlan.read(file);
        var inputs = new PlanInputs(file);
        requireItsCluster(call, plan);
        Planner.Result now =
                new Planner(runner).plan(plan.words(), call.io(), plan.cluster(), inputs);
        if (!now.made()) {
            return now.exit();
        }
        if (now.exit() == Exit.DONE) {
            call.out().say("nothing to do");
            call.out().expectResults();
            return Exit.DONE;
        }
        requireSame(plan, now.lines(), call.argument(0));
        requireSameInputs(call, plan, inputs);
        return Execution.planned(call, List::of)
                .noting(() -> now.print(call.out()))
                .exit(() -> {
                    Map<String, String> env = Planner.environment(call.io(), plan.cluster());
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
                    return runner.run(plan.words(), call.io().withEnv(env));
                });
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
                    .withDetail("to carry it out there, give --context " + plan.cluster())
                    .withRemedy("belt plan " + ShellWords.join(plan.words()));
        }
    }

    private static void requireSameInputs(Call call, SavedPlan plan, PlanInputs inputs) {
        String file = call.argument(0);
        if (plan.inputs().isEmpty()) {
            if (!inputs.isEmpty()) {
                call.out()
                        .warn(
                                file
                                        + " was saved by an older belt: only its lines are compared, not the files");
            }
        } else if (!inputs.match(plan.inputs())) {
            throw outdated(plan, file)
                    .withDetail(
                            "the lines are the same, but a file, a variable or an image that it uses has changed");
        }
    }

    private static BeltException outdated(SavedPlan plan, String file) {
        return new BeltException.Conflict(
                        PlanProblem.OUTDATED,
                        "'" + plan.command() + "' would do something else now than in " + file)
                .withRemedy("belt plan --save " + file + " " + ShellWords.join(plan.words()));
    }

    private static void requireSame(SavedPlan plan, List<String> now, String file) {
        // releases differ in how they align
        if (words(now).equals(words(plan.lines()))) {
            return;
        }
        var more = new ArrayList<>(now);
        plan.lines().forEach(more::remove);
        var fewer = new ArrayList<>(plan.lines());
        now.forEach(fewer::remove);

        var lines = new ArrayList<String>();
        more.stream().limit(SHOWN).forEach(line -> lines.add("now:  " + line));
        fewer.stream().limit(SHOWN).forEach(line -> lines.add("then: " + line));
        throw outdated(plan, file).withDetail(String.join("\n", lines));
    }

    private static List<String> words(List<String> lines) {
        return lines.stream().map(line -> line.strip().replaceAll(" +", " ")).toList();
    }
}
