package belt.cli.command.basic;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.manual.Shell;

/// `belt completion`.
final class Completion implements Command {
    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.BELT,
                        "completion",
                        "Generate a completion script for bash, zsh or fish")
                .target(Spec.Target.NONE)
                .arguments("bash|zsh|fish")
                .example(
                        "eval \"$(belt completion bash)\"",
                        "enable completion in the current bash session")
                .example("belt completion fish | source", "enable completion in fish")
                .note("The Debian package installs completion for all three shells.")
                .unrecorded();
    }

    @Override
    public int run(Call call) {
        Shell shell = Globals.choice(Shell.values(), call.arguments().getFirst());
        call.io().out().print(shell.script(call.tree()));
        return Exit.DONE;
    }
}
