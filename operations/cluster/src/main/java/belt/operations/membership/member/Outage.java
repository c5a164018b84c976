package belt.operations.membership.member;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Managers;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// What becomes of tasks and their data when machines are stopped or taken away. That is possible in a cluster that does not answer, so the
/// result may be that it is unknown.
public final class Outage {

    private final Apis apis;
    private final Managers managers;
    private final Set<String> machines;

    /// @param machines their names
    public Outage(Apis apis, Managers managers, Set<String> machines) {
        this.apis = apis;
        this.managers = managers;
        this.machines = machines;
    }

    /// The warning that the quorum without these machines is unknown; empty if it is known.
    public Optional<String> quorumDoubt() {
        return managers.doubtAbout(machines);
    }

    /// They stay down.
    public Relocation ofStop() throws InterruptedException {
        return forecast(each -> each.stop(managers.nodesOf(machines)));
    }

    /// They come back, but perhaps only after the leader has given their tasks to others.
    public Relocation ofRestart() throws InterruptedException {
        List<List<NodeSummary>> groups =
                managers.inTurn(managers.nodesOf(machines), managers::nameOf);
        return forecast(each -> each.inTurn(groups, NodeSummary::availability));
    }

    /// They leave the cluster.
    public Relocation ofRemoval() throws InterruptedException {
        return forecast(each -> each.remove(managers.nodesOf(machines)));
    }

    /// They are deleted with their disks.
    public Relocation ofDeletion() throws InterruptedException {
        return forecast(each -> each.delete(managers.nodesOf(machines)));
    }

    private Relocation forecast(UnaryOperator<Forecast> change) throws InterruptedException {
        List<String> unknown = machines.stream().filter(managers.members()::contains).toList();
        if (!unknown.isEmpty()) {
            return Relocation.unknown(unknown, "the managers are not responding or have no leader");
        }
        if (managers.nodesOf(machines).isEmpty()) {
            return Relocation.NONE;
        }
        try {
            return change.apply(Forecast.of(apis.manager().client())).resultOrDoubt();
        } catch (BeltException e) {
            return Relocation.unknown(machines, String.valueOf(e.getMessage()));
        }
    }
}
