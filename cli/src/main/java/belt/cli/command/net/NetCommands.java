package belt.cli.command.net;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands about the cluster's networks.
public final class NetCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of("net explain", "port-forward");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "net explain" -> new NetExplain();
            case "port-forward" -> new PortForward();
            default -> null;
        };
    }
}
