package belt.cli.command;

import belt.client.ClusterClient;
import belt.model.ServiceSpec;
import belt.model.preview.Background;
import belt.model.preview.Proposal;
import belt.model.route.Route;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.deploy.Consent;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.stack.release.RollbackChecks;
import belt.operations.workspace.invocation.Risk;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The refusals and risks of every command that changes single services. The leader judges the change. What needs the provider, or the
/// content of images, is checked here. Used once, by one thread.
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
    private final Consent consent;
    private Background background = Background.NONE;
    private Relocation relocation = Relocation.NONE;

    private ServiceGuard(Call call, Proposal.Intent intent, boolean rollsBack) {
        this.call = call;
        this.rollsBack = rollsBack;
        this.intent = intent;
        this.consent = new ApplicationsWiring(call.invocation()).consent();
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

    /// @param routes protected routes that the cluster no longer has, and whose requests a restored route must not receive
    public ServiceGuard expecting(List<Route> routes) {
        background = Background.expecting(routes);
        return this;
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
        Forecast forecast =
                Forecast.of(manager).judging(intent, background).asDryRun(call.planning());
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
        consent.confirm(relocation.findings());
        if (changes.stream().anyMatch(Change::changesPorts)) {

            new ApplicationsWiring(call.invocation()).confirmInheritedPorts(wanted, call.risks());
        }
        if (reverts) {
            guard.confirm();
        } else {
            guard.confirmUpdate();
        }
    }

    /// Judges a restart or start with the deployed specs, which has no risks.
    ///
    /// @param restarted the specs that it will store
    public static RelocationGuard checkRestart(
            Call call, ClusterClient manager, List<ServiceSpec> restarted) {
        Forecast forecast =
                Forecast.of(manager)
                        .judging(Proposal.Intent.CHANGE, Background.NONE)
                        .asDryRun(call.planning());
        restarted.forEach(forecast::changeService);
        Relocation relocation = forecast.result();
        Consent.requireNoRefusal(relocation.findings(), call.out());
        return new RelocationGuard(call, relocation);
    }

    /// The client for the writes. The leader judges them again, and refuses a risk that has arisen since.
    public ClusterClient accepting(ClusterClient manager) {
        var accepted = new TreeSet<>(consent.riskNames());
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
