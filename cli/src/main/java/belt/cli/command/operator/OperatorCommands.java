package belt.cli.command.operator;

import belt.cli.command.Catalog;
import belt.cli.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands about operators.
public final class OperatorCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of("operator create", "operator ls", "operator renew", "operator revoke");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "operator create" -> new OperatorCreate();
            case "operator ls" -> new OperatorLs();
            case "operator renew" -> new OperatorRenew();
            case "operator revoke" -> new OperatorRevoke();
            default -> null;
        };
    }
}
