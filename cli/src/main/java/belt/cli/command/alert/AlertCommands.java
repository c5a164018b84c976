package belt.cli.command.alert;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands about the cluster's problems and alerts.
public final class AlertCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of("alert ls", "alert test");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "alert ls" -> new AlertLs();
            case "alert test" -> new SendTestAlert();
            default -> null;
        };
    }
}
