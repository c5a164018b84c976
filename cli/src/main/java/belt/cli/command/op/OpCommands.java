package belt.cli.command.op;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import belt.cli.command.CommandRunner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands about operations in the cluster.
///
/// @param runner continues one
public record OpCommands(CommandRunner runner) implements Catalog {
    @Override
    public List<String> names() {
        return List.of("op ls", "op attach", "op cancel");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "op ls" -> new OpLs();
            case "op attach" -> new OpAttach(runner);
            case "op cancel" -> new OpCancel();
            default -> null;
        };
    }
}
