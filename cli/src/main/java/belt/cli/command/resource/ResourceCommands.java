package belt.cli.command.resource;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import belt.operations.applications.service.ResourceKind;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// `belt secret`, `belt config` and `belt network`, each with the same four verbs, and the commands for stored secrets.
public final class ResourceCommands implements Catalog {
    private static final List<String> NAMES =
            List.of(
                    "secret set",
                    "secret import",
                    "secret create",
                    "secret ls",
                    "secret inspect",
                    "secret rm",
                    "config create",
                    "config ls",
                    "config inspect",
                    "config rm",
                    "network create",
                    "network ls",
                    "network inspect",
                    "network rm");

    @Override
    public List<String> names() {
        return NAMES;
    }

    @Override
    public @Nullable Command find(String name) {
        if (!NAMES.contains(name)) {
            return null;
        }
        String[] words = name.split(" ", 2);
        ResourceKind kind = ResourceKind.valueOf(words[0].toUpperCase(Locale.ROOT));
        return switch (words[1]) {
            case "set" -> new SecretSet();
            case "import" -> new SecretImport();
            case "ls" -> new ResourceLs(kind);
            case "inspect" -> new ResourceInspect(kind);
            case "rm" -> new ResourceRm(kind);
            default -> kind.file().<Command>map(FileCreate::new).orElseGet(NetworkCreate::new);
        };
    }
}
