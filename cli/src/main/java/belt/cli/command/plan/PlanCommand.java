package belt.cli.command.plan;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.CommandRunner;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.PlanInputs;
import belt.cli.command.Spec;
import belt.core.BeltException;
import belt.operations.workspace.state.SecretWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// `belt plan`.
final class PlanCommand implements Command {
    private final Planner planner;
    private final Function<List<String>, Optional<PlannedCommand>> parser;
    private final Opt<String> save =
            Opt.text("--save", "FILE").help("save the plan to a file for belt apply");

    PlanCommand(CommandRunner runner, Function<List<String>, Optional<PlannedCommand>> parser) {
        this.parser = parser;
        this.planner = new Planner(runner);
    }

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.AUTOMATE,
                        "plan",
                        "Preview a command's changes, and optionally save the plan")
                .arguments("COMMAND…")
                .reach(Spec.Reach.FIRST_WORD)
                .options(save, Globals.CANARY, Globals.MAX_FAIL)
                .example("belt plan up demo.yaml", "same as belt up demo.yaml --plan")
                .example(
                        "belt plan --save big.plan resize 16gb 'mg[0:2]'",
                        "save a plan to review before running belt apply big.plan")
                .note("With --exit-code, the exit code is 3 if the plan contains changes.")
                .unrecorded();
    }

    @Override
    public int run(Call call) {
        List<String> words = call.arguments();
        // These options limit what the command changes, so they are saved with it.
        List<String> limited =
                PlannedCommand.withOptions(
                        call,
                        words.size() > 1 && words.getFirst().equals("belt")
                                ? words.subList(1, words.size())
                                : words,
                        Globals.NODES,
                        Globals.CANARY,
                        Globals.MAX_FAIL);
        var command = new ArrayList<String>();
        call.find(Globals.ENVIRONMENT)
                .ifPresent(name -> command.addAll(List.of(Globals.ENVIRONMENT.longName(), name)));
        command.addAll(limited);
        boolean kept = call.find(save).isPresent();
        if (kept && !SecretWords.redacted(command).equals(command)) {
            throw new BeltException.InvalidInput(
                    PlanProblem.SECRET, "cannot save the plan: the command line contains a secret");
        }
        Optional<PlannedCommand> planned = parser.apply(command);
        planned.ifPresent(each -> each.requireConsistentWith(call));
        String cluster =
                planned.filter(PlannedCommand::usesCurrentCluster)
                        .flatMap(_ -> call.find(Globals.CONTEXT).or(call.workspace()::active))
                        .orElse("");
        Path file = call.io().path(call.find(save).orElse(""));
        var inputs = new PlanInputs(file, kept);
        Planner.Result result =
                planner.plan(
                        PlannedCommand.withOptions(call, command, Globals.CONTEXT),
                        call,
                        "",
                        inputs);
        result.print(call.out());
        if (!result.made()) {
            return result.exit();
        }
        if (kept) {
            inputs.addSteps(result.content());
            new SavedPlan(
                            SavedPlan.FORMAT,
                            cluster,
                            command,
                            result.lines(),
                            SavedStep.of(result.content()),
                            inputs.seal())
                    .write(file);
            call.out().next("belt apply " + call.find(save).orElseThrow());
        }
        return call.has(Globals.EXIT_CODE) ? result.exit() : Exit.DONE;
    }
}
