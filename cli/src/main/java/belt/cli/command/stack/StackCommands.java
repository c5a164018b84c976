package belt.cli.command.stack;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands about stacks.
public final class StackCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of(
                "stack deploy",
                "stack ls",
                "stack services",
                "stack ps",
                "stack rollback",
                "stack maintenance",
                "stack rm",
                "stack config");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "stack deploy" -> new StackDeploy();
            case "stack ls" -> new StackLs();
            case "stack services" -> new StackServices();
            case "stack ps" -> new StackPs();
            case "stack rollback" -> new StackRollback();
            case "stack maintenance" -> new StackMaintenance();
            case "stack rm" -> new StackRm();
            case "stack config" -> new StackConfig();
            default -> null;
        };
    }
}
