package belt.cli.command.cluster;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands about clusters.
public final class ClusterCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of(
                "use",
                "cluster new",
                "cluster ls",
                "cluster config",
                "cluster update",
                "cluster autoscale",
                "cluster rotate-keys",
                "cluster backup",
                "cluster restore",
                "cluster resume",
                "cluster rm");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "use" -> new Use();
            case "cluster new" -> new ClusterNew();
            case "cluster ls" -> new ClusterLs();
            case "cluster config" -> new ClusterConfigCommand();
            case "cluster update" -> new ClusterUpdate();
            case "cluster autoscale" -> new Autoscale();
            case "cluster rotate-keys" -> new RotateKeys();
            case "cluster backup" -> new BackupCommand();
            case "cluster restore" -> new RestoreCommand();
            case "cluster resume" -> new ClusterResume();
            case "cluster rm" -> new ClusterRm();
            default -> null;
        };
    }
}
