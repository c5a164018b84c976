package belt.cli.command.basic;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.manual.Shell;
import belt.operations.up.schema.EditorSchemas;
import java.util.List;

/// `belt completion`.
final class Completion implements Command {
    private static final List<String> TARGETS =
            List.of("bash", "zsh", "fish", "belt.yaml", "x-belt");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.BELT,
                        "completion",
                        "Generate shell completion, or a JSON Schema for editors")
                .target(Spec.Target.NONE)
                .arguments(String.join("|", TARGETS))
                .example(
                        "eval \"$(belt completion bash)\"",
                        "enable completion in the current bash session")
                .example("belt completion fish | source", "enable completion in fish")
                .example(
                        "belt completion belt.yaml > belt.schema.json",
                        "write or refresh the schema")
                .note(
                        "The Debian package installs completion for all three shells. To set up an editor, see belt help belt.yaml.")
                .unrecorded();
    }

    @Override
    public int run(Call call) {
        String target = call.argument(0);
        if (!TARGETS.contains(target)) {
            throw Globals.notAmong(target, TARGETS);
        }
        String text =
                switch (target) {
                    case "belt.yaml" -> EditorSchemas.clusterFile();
                    case "x-belt" -> EditorSchemas.composeFile();
                    default -> Globals.choice(Shell.values(), target).script(call.tree());
                };
        call.io().out().print(text);
        return Exit.DONE;
    }
}
