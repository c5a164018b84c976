package belt.cli.command.compat.gateway;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands that classic Swarm had.
public final class GatewayCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of("manage", "swarm list");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "manage" -> new Manage();
            case "swarm list" -> new SwarmList();
            default -> null;
        };
    }
}
