package belt.cli.command.plan;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import belt.cli.command.CommandRunner;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Commands about plans.
///
/// @param runner makes a plan, and carries it out
/// @param parser finds the command that a command line names
public record PlanCommands(
        CommandRunner runner, Function<List<String>, Optional<PlannedCommand>> parser)
        implements Catalog {
    @Override
    public List<String> names() {
        return List.of("plan", "apply");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "plan" -> new PlanCommand(runner, parser);
            case "apply" -> new Apply(runner, parser);
            default -> null;
        };
    }
}
