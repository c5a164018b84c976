package belt.cli.command.service;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands about services.
public final class ServiceCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of(
                "service create",
                "service ls",
                "service ps",
                "service inspect",
                "service scale",
                "service update",
                "service rollback",
                "service rm",
                "rebalance",
                "why",
                "top",
                "service logs",
                "logs");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "service create" -> new ServiceCreate();
            case "service ls" -> new ServiceLs();
            case "service ps" -> new ServicePs();
            case "service inspect" -> new ServiceInspect();
            case "service scale" -> new ServiceScale();
            case "service update" -> new ServiceUpdate();
            case "service rollback" -> new ServiceRollback();
            case "rebalance" -> new Rebalance();
            case "why" -> new Why();
            case "top" -> new Top();
            case "service rm" -> new ServiceRm();
            case "logs", "service logs" -> new Logs(name);
            default -> null;
        };
    }
}
