package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;

/// `belt stack config`.
final class StackConfig implements Command {
    private final ComposeOptions compose = new ComposeOptions();

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "stack config",
                        "Print compose files as one, with variables filled in")
                .options(compose.files, compose.variables)
                .example("belt stack config -c compose.yaml", "in the long form")
                .example("belt stack config -c compose.yaml -c prod.yaml", "the second laid over")
                .note("Asks no cluster. Passwords in variables are printed too.")
                .unrecorded();
    }

    @Override
    public int run(Call call) {
        var content = compose.read(call).content().members();
        call.out().document(content, "yaml");
        return Exit.DONE;
    }
}
