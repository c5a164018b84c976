package belt.cli.command.history;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Neighbors;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.ServiceGuard;
import belt.cli.command.Spec;
import belt.cli.command.node.Quorum;
import belt.cli.command.stack.RollbackRun;
import belt.client.ClusterClient;
import belt.client.HistoryEntry;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.Deployment;
import belt.model.Edit;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.model.ServiceSpec;
import belt.model.route.Route;
import belt.operations.access.api.Apis;
import belt.operations.applications.relocation.Forecast;
import belt.operations.diagnosis.history.DeploymentUndo;
import belt.operations.diagnosis.history.Undo;
import belt.operations.diagnosis.history.UndoGuard;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// `belt undo`.
final class UndoCommand implements Command {
    private final Opt<Boolean> only =
            Opt.flag("--only").help("undo only this change instead of the whole deployment");
    private final RollbackRun rollback = new RollbackRun();

    @Override
    public Spec spec() {
        return rollback.addTo(
                        Spec.of(Spec.Group.OBSERVE, "undo", "Revert a change to the cluster")
                                .options(only))
                .arguments("[CHANGE]")
                .example("belt undo", "revert the latest change after confirmation")
                .example("belt undo --plan 12", "preview reverting change 12 from belt history")
                .note(
                        "You cannot undo a change if the object was modified after that change (exit code 6). Removed"
                                + " nodes, secrets and configs cannot be restored (exit code 10). To undo another operator's"
                                + " change with -y, specify its number. Undoing a deployment is equivalent to belt stack rollback.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        long number = call.arguments().isEmpty() ? 0 : number(call.argument(0));
        Apis apis = call.apis();
        ClusterClient client = apis.manager().client();
        List<HistoryEntry> history = client.system().history();
        Undo undo = Undo.of(history, number);
        HistoryEntry entry = undo.entry();
        var undoGuard = new UndoGuard(apis, call.prompt(), call.io().clock(), entry);
        Optional<Deployment> deployment = entry.deployment();
        Neighbors neighbors = Neighbors.of(call);
        deployment.ifPresent(each -> neighbors.refuse(each.stack()));
        if (!List.of("node", "cluster").contains(entry.kind())) {
            neighbors.refuse(entry.name());
        }
        if (deployment.isPresent() && !call.has(only)) {
            undoGuard.check(number != 0);
            return rollback.run(
                    call,
                    new DeploymentUndo(entry, deployment.get()).plan(client, history, number != 0));
        }
        PlannedChange plan = undo.plan(client);
        undoGuard.check(number != 0);
        var guard = ServiceGuard.forUndo(call);
        return Execution.of(call, plan)
                .binding(undo.entry().number())
                .showing(call.out()::applied)
                .guarded(() -> confirmRisks(call, client, undo.entry()))
                .guarded(() -> confirmRevert(client, guard, undo.entry(), history))
                .asking(
                        "Undo change %d, '%s' by %s?"
                                .formatted(
                                        undo.entry().number(),
                                        undo.entry().command(),
                                        undo.entry().author()))
                .run(() -> {
                    undo.run(guard.accepting(client));
                    guard.reassignClaims();
                    call.out().say("change " + undo.entry().number() + " was reverted");
                    call.out().next("belt history");
                });
    }

    private static void confirmRevert(
            ClusterClient client,
            ServiceGuard guard,
            HistoryEntry entry,
            List<HistoryEntry> history)
            throws InterruptedException {
        if (entry.edit() instanceof Edit.OfService edit) {
            List<Route> removedSince =
                    history.stream()
                            .filter(each -> each.number() > entry.number())
                            .flatMap(each ->
                                    each.edit() instanceof Edit.OfService later
                                            ? Stream.ofNullable(later.before())
                                            : Stream.<ServiceSpec>empty())
                            .filter(spec -> !spec.name().equals(entry.name()))
                            .flatMap(spec -> spec.routes().stream())
                            .filter(Route::isProtected)
                            .toList();
            guard.expecting(removedSince).confirm(client, edit.after(), edit.before());
        }
    }

    /// The former spec of a node may drain or demote it.
    private static void confirmRisks(Call call, ClusterClient client, HistoryEntry entry) {
        NodeSpec before = entry.edit() instanceof Edit.OfNode edit ? edit.before() : null;
        if (before == null) {
            return;
        }
        NodeSummary node = client.nodes().require(entry.id());
        if (before.role() == Role.WORKER) {
            Quorum.check(call, client, List.of(node));
        }
        new RelocationGuard(call, Forecast.of(client).change(node, before).result()).confirm();
    }

    private static long number(String text) {
        if (!text.matches("[1-9]\\d{0,17}")) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE, "invalid change number '" + text + "'")
                    .withRemedy("belt history");
        }
        return Long.parseLong(text);
    }
}
