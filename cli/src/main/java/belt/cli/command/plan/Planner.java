package belt.cli.command.plan;

import belt.cli.command.Call;
import belt.cli.command.CommandRunner;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.PlanInputs;
import belt.cli.output.Out;
import belt.cli.term.Io;
import belt.operations.workspace.plan.PlanContent;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// Asks a command for its plan.
///
/// @param runner runs it
record Planner(CommandRunner runner) {
    /// What a command would do.
    ///
    /// @param exit its exit code: {@link Exit#CHANGES} if it would change something
    /// @param lines all that it prints
    record Result(int exit, PlanContent content, List<String> lines) {
        /// Prints it as the command did, or its changes for a program.
        void print(Out out) {
            if (out.structured()) {
                out.expectResults();
                content.changes().forEach(out::plan);
            } else {
                lines.forEach(out::remark);
                out.pending(content.changes());
            }
        }

        boolean made() {
            return exit == Exit.DONE || exit == Exit.CHANGES;
        }
    }

    Result plan(List<String> words, Call call, String cluster, PlanInputs inputs) {
        Io io = call.io();
        var text = new ByteArrayOutputStream();
        Map<String, String> env = environment(call, cluster);
        env.put(Globals.PLAN.variable(), "true");
        env.put(Globals.EXIT_CODE.variable(), "true");
        env.put(Globals.OUTPUT.variable(), "table");
        Io planning =
                io.withEnv(env).withOutput(new PrintStream(text, false, StandardCharsets.UTF_8));
        int exit = inputs.collect(() -> runner.run(words, planning));
        if (exit == Exit.DONE || exit == Exit.CHANGES) {
            inputs.addNamedFiles(words, io);
        }
        return new Result(
                exit, inputs.content(), text.toString(StandardCharsets.UTF_8).lines().toList());
    }

    /// The cluster stays the one that the plan was made for.
    static Map<String, String> environment(Call call, String cluster) {
        var env = call.values().exported(Globals.INHERITED);
        if (!cluster.isEmpty()) {
            env.put(Globals.CONTEXT.variable(), cluster);
        }
        return env;
    }
}
