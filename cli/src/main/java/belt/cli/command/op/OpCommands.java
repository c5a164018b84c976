package belt.cli.command.op;

import belt.cli.command.Call;
import belt.cli.command.Catalog;
import belt.cli.command.Command;
import belt.cli.command.CommandRunner;
import belt.operations.access.api.LeaderOperations;
import belt.operations.membership.MembershipWiring;
import belt.operations.workspace.cluster.ClusterContext;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Commands about operations in the cluster.
///
/// @param runner continues one
public record OpCommands(CommandRunner runner) implements Catalog {
    @Override
    public List<String> names() {
        return List.of("op ls", "op attach", "op cancel");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "op ls" -> new OpLs();
            case "op attach" -> new OpAttach(runner);
            case "op cancel" -> new OpCancel();
            default -> null;
        };
    }

    static List<LeaderOperations> ofLeader(Call call) {
        return new MembershipWiring(ClusterContext.of(call.invocation(), call.cluster()))
                .leaderOperations();
    }

    static Optional<LeaderOperations> findKind(Call call, String id) {
        return ofLeader(call).stream().filter(each -> id.startsWith(each.kind() + "/")).findFirst();
    }
}
