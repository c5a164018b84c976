package belt.cli.command.provider;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import belt.cli.command.CommandRunner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands about providers.
///
/// @param runner runs the commands of the self-test
public record ProviderCommands(CommandRunner runner) implements Catalog {
    @Override
    public List<String> names() {
        return List.of("provider ls", "provider check");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "provider ls" -> new ProviderLs();
            case "provider check" -> new ProviderCheck(runner);
            default -> null;
        };
    }
}
