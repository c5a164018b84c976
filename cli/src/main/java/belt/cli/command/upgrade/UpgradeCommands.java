package belt.cli.command.upgrade;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands that bring the software of nodes to what it should be.
public final class UpgradeCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of("upgrade", "repair", "manager upgrade", "node upgrade");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "upgrade" -> new Upgrade(Upgrade.Spelling.CLUSTER);
            case "manager upgrade" -> new Upgrade(Upgrade.Spelling.MANAGERS);
            case "node upgrade" -> new Upgrade(Upgrade.Spelling.NODES);
            case "repair" -> new Repair();
            default -> null;
        };
    }
}
