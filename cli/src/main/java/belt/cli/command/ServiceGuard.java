package belt.cli.command;

import belt.client.ClusterClient;
import belt.model.ServiceSpec;
import belt.model.preview.Finding;
import belt.model.preview.Proposal;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.deploy.PortsInUse;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.service.ForeignWriters;
import belt.operations.applications.stack.MetadataAccess;
import belt.operations.applications.stack.RollbackChecks;
import belt.operations.applications.stack.RouteExposure;
import belt.operations.workspace.invocation.Risk;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The refusals and risks of every command that changes single services. The leader judges the change. What needs the provider, or an
/// answer from the nodes, is checked here. Used once, by one thread.
public final class ServiceGuard {
    /// @param current null if the service is created
    /// @param wanted null if it is removed
    public record Change(@Nullable ServiceSpec current, @Nullable ServiceSpec wanted) {
        private boolean changesPorts() {
            return wanted != null
                    && (current == null
                            || !current.ports().equals(wanted.ports())
                            || !current.privatePorts().equals(wanted.privatePorts())
                            || current.hasRoutes() != wanted.hasRoutes());
        }
    }

    private final Call call;
    private final Proposal.Intent intent;
    private final boolean rollsBack;
    private final Set<String> accepted = new TreeSet<>();
    private Relocation relocation = Relocation.NONE;

    private ServiceGuard(Call call, Proposal.Intent intent, boolean rollsBack) {
        this.call = call;
        this.rollsBack = rollsBack;
        this.intent = intent;
    }

    public static ServiceGuard forChange(Call call) {
        return new ServiceGuard(call, Proposal.Intent.CHANGE, false);
    }

    /// For a return to the previous spec that the leader has stored.
    public static ServiceGuard forRollback(Call call) {
        return new ServiceGuard(call, Proposal.Intent.REVERT, true);
    }

    /// For a return to a state from the history.
    public static ServiceGuard forUndo(Call call) {
        return new ServiceGuard(call, Proposal.Intent.REVERT, false);
    }

    public void confirm(
            ClusterClient manager, @Nullable ServiceSpec current, @Nullable ServiceSpec wanted)
            throws InterruptedException {
        confirm(manager, List.of(new Change(current, wanted)));
    }

    /// Asks for each risk; a plan names them.
    ///
    /// @throws belt.core.BeltException if the cluster would refuse one of the changes
    public void confirm(ClusterClient manager, List<Change> changes) throws InterruptedException {
        boolean reverts = intent == Proposal.Intent.REVERT;
        List<ServiceSpec> wanted =
                changes.stream().flatMap(each -> Stream.ofNullable(each.wanted())).toList();
        new ForeignWriters(manager, call.out()).check(wanted);
        Forecast forecast = Forecast.of(manager).judging(intent);
        for (Change change : changes) {
            ServiceSpec next = change.wanted();
            if (next == null) {
                forecast.removeService(Objects.requireNonNull(change.current()).name());
                continue;
            }
            if (reverts) {
                RollbackChecks.checkService(
                        manager, change.current(), next, call.risks()::acceptByName);
            }
            if (change.current() == null) {
                forecast.addService(next);
            } else if (rollsBack) {
                forecast.rollBack(next);
            } else {
                forecast.changeService(next);
            }
        }
        relocation = forecast.result();
        var guard = new RelocationGuard(call, relocation);
        relocation.requireNoConflict();
        relocation.preview().findings().forEach(this::confirm);
        RouteExposure.confirmEntrances(
                MetadataAccess.opened(call.apis(), wanted, List.of()), call.risks());
        if (changes.stream().anyMatch(Change::changesPorts)) {
            PortsInUse.check(manager, wanted, List.of());
            new ApplicationsWiring(call.invocation()).confirmInheritedPorts(wanted, call.risks());
        }
        if (reverts) {
            guard.confirm();
        } else {
            guard.confirmUpdate();
        }
    }

    private void confirm(Finding finding) {
        if (finding.kind() == Finding.Kind.WARNING) {
            call.out().warn(finding.text());
        } else {
            call.risks()
                    .acceptByName(finding.text(), Risk.parseList(finding.kind().risk()).getFirst());
            accepted.add(finding.kind().risk());
        }
    }

    /// The client for the writes. The leader judges them again, and refuses a risk that has arisen since.
    public ClusterClient accepting(ClusterClient manager) {
        Stream.of(Risk.values())
                .filter(call.prompt()::accepts)
                .map(Risk::word)
                .forEach(accepted::add);
        return manager.accepting(accepted);
    }

    /// Call this after the writes.
    public void reassignClaims() throws InterruptedException {
        new RelocationGuard(call, relocation).reassignClaims();
    }
}
