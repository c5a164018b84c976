package belt.cli.command.power;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import belt.operations.membership.rolling.PowerChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands that stop, start and resize machines.
public final class PowerCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of("start", "stop", "restart", "resize");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "start" -> new Power(PowerChange.START);
            case "stop" -> new Power(PowerChange.STOP);
            case "restart" -> new Power(PowerChange.RESTART);
            case "resize" -> new Resize();
            default -> null;
        };
    }
}
