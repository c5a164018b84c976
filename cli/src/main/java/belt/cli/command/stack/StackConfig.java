package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.operations.applications.compose.Compose;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `belt stack config`.
public final class StackConfig implements Command {
    private final ComposeOptions compose = new ComposeOptions();

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "stack config",
                        "Print merged Compose files with variables resolved")
                .target(Spec.Target.NONE)
                .options(compose.files, compose.variables)
                .example("belt stack config -c compose.yaml", "print the file in the long syntax")
                .example(
                        "belt stack config -c compose.yaml -c prod.yaml",
                        "merge in an override file")
                .note(
                        "This command does not need a cluster. The output includes any passwords that are set in variables.")
                .unrecorded();
    }

    @Override
    public int run(Call call) {
        print(call, compose.read(call), "yaml");
        return Exit.DONE;
    }

    /// @param format applies unless `--output` is given
    public static void print(Call call, Compose compose, String format) {
        var content = compose.content().members();
        call.out().document(call.out().structured() ? content : escaped(content), format);
    }

    /// With `$$` for each dollar sign, so that the output is a compose file of the same meaning.
    private static Map<String, @Nullable Object> escaped(Map<?, ?> mapping) {
        var all = new LinkedHashMap<String, @Nullable Object>();
        mapping.forEach((key, value) -> all.put(String.valueOf(key), escapedValue(value)));
        return all;
    }

    private static @Nullable Object escapedValue(@Nullable Object value) {
        return switch (value) {
            case String text -> text.replace("$", "$$");
            case Map<?, ?> mapping -> escaped(mapping);
            case List<?> list -> list.stream().map(StackConfig::escapedValue).toList();
            case null, default -> value;
        };
    }
}
