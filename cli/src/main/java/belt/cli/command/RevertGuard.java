package belt.cli.command;

import belt.client.ClusterClient;
import belt.model.Dialect;
import belt.model.ServiceSpec;
import belt.operations.applications.service.ForeignWriters;
import belt.operations.applications.stack.RollbackChecks;
import belt.operations.workspace.invocation.Risk;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The refusals and risks of returning one service to an earlier state, for every command that can do so.
public final class RevertGuard {
    private RevertGuard() {}

    /// @param current null if the service is recreated
    /// @param restored null if the service is removed
    public static void confirm(
            Call call,
            ClusterClient client,
            @Nullable ServiceSpec current,
            @Nullable ServiceSpec restored)
            throws InterruptedException {
        if (restored != null) {
            // Docker does not stop for the data of services outside Compose projects.
            boolean guardsData = current != null && current.dialect() == Dialect.COMPOSE;
            new ForeignWriters(client, call.out()).check(List.of(restored));
            RollbackChecks.checkService(
                    client,
                    current,
                    restored,
                    (text, risk) -> {
                        if (guardsData || risk != Risk.DATA_LOSS) {
                            call.risks().acceptByName(text, risk);
                        } else {
                            call.out().warn(text);
                        }
                    });
        }
        RollbackChecks.checkRoutes(
                client,
                current == null ? List.of() : List.of(current),
                restored == null ? List.of() : List.of(restored),
                call.risks()::acceptByName);
        if (restored != null) {
            ExposureGuard.confirmPorts(call, client, restored);
        }
    }
}
