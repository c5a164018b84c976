package belt.cli.command.volume;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands about claimed volumes.
public final class VolumeCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of(
                "volume ls",
                "volume move",
                "volume backup",
                "volume snapshots",
                "volume restore",
                "volume rm");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "volume ls" -> new VolumeLs();
            case "volume move" -> new MoveCommand();
            case "volume backup" -> new VolumeBackup();
            case "volume snapshots" -> new VolumeSnapshots();
            case "volume restore" -> new RestoreCommand();
            case "volume rm" -> new VolumeRm();
            default -> null;
        };
    }
}
