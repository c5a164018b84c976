package belt.cli.command.compose;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands for Compose projects.
public final class ComposeCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of(
                "compose up",
                "compose down",
                "compose ps",
                "compose logs",
                "compose exec",
                "compose run",
                "compose stop",
                "compose start",
                "compose restart",
                "compose rm",
                "compose maintenance",
                "compose pull",
                "compose rollback",
                "compose config",
                "compose build",
                "compose cp",
                "compose kill",
                "compose top",
                "compose images",
                "compose port",
                "compose version");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "compose up" -> new ComposeUp();
            case "compose down" -> new ComposeDown();
            case "compose ps" -> new ComposePs();
            case "compose logs" -> new ComposeLogs();
            case "compose exec" -> new ComposeExec();
            case "compose run" -> new ComposeRun();
            case "compose stop" -> new ComposeStop();
            case "compose start" -> new ComposeStart();
            case "compose rm" -> new ComposeRm();
            case "compose restart" -> new ComposeRestart();
            case "compose maintenance" -> new ComposeMaintenance();
            case "compose pull" -> new ComposePull();
            case "compose rollback" -> new ComposeRollback();
            case "compose config" -> new ComposeConfig();
            case "compose build" -> new ComposeBuild();
            case "compose cp" -> new ComposeCp();
            case "compose images" -> new ComposeImages();
            case "compose port" -> new ComposePort();
            case "compose top" -> new ComposeTop();
            case "compose version" -> new ComposeVersion();
            case "compose kill" -> new ComposeKill();
            default -> null;
        };
    }
}
