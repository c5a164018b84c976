package belt.cli.command.node;

import belt.cli.command.Call;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.operations.invocation.Risk;
import belt.operations.invocation.Risks;
import belt.operations.power.Managers;
import java.util.Optional;
import java.util.Set;

/// The effect of removing a manager: more than half of the remaining ones must answer, or the cluster has no quorum.
final class Quorum {
    private Quorum() {}

    /// Asks to accept the risk if the quorum would be lost; a plan only names it.
    static void check(Call call, ClusterClient client, NodeSummary leaving) {
        if (!leaving.manager()) {
            return;
        }
        var managers = new Managers(Optional.of(client.nodes()));
        if (managers.count() > 1) { // the cluster itself refuses to lose its last manager
            managers.toleranceAfter(Set.of(leaving.hostname())).ifPresent(call.out()::say);
            Optional<String> loss =
                    managers.lossAfter(Set.of(leaving.hostname()))
                            .map(what -> "without " + leaving.hostname() + " " + what);
            loss.ifPresent(what -> Risks.accept(call.invocation(), what, Risk.LOSE_QUORUM));
        } else {
            Risks.refused(
                    call.invocation(),
                    leaving.hostname()
                            + " is the last manager: belt node promote NODE makes another one first");
        }
    }
}
