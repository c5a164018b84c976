package belt.cli.command.op;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Neighbors;
import belt.cli.command.ServiceGuard;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.model.UpdateStatus;
import belt.operations.access.api.Apis;
import belt.operations.access.api.LeaderOperations;
import belt.operations.applications.deploy.DeploymentOperations;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.member.OperationDrains;
import belt.operations.membership.tracking.ClusterOperation;
import belt.operations.membership.tracking.OperationProblem;
import belt.operations.membership.tracking.OperationRecords;
import belt.operations.membership.upgrade.InterruptedUpgrades;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.Optional;

/// `belt op cancel`.
final class OpCancel implements Command {
    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.OBSERVE,
                        "op cancel",
                        "Cancel an operation after its current step")
                .arguments("OPERATION")
                .example("belt op cancel 3", "cancel operation 3 from belt op ls")
                .example("belt op cancel service/web", "roll back the update of web")
                .note(
                        "The command that runs the operation stops as if you had pressed Ctrl-C,"
                                + " even if it is running on another computer. If that command has already exited, the nodes it drained are reactivated."
                                + " Canceling a drain restores the availability of its nodes. Completed changes are not reverted, except that a service update is rolled back.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String id = call.argument(0);
        if (new MembershipWiring(ClusterContext.of(call.invocation(), call.cluster()))
                .openCreates()
                .find(id)
                .isPresent()) {
            throw new BeltException.Refused(
                            OperationProblem.NOT_CANCELLABLE,
                            "operation " + id + " creates machines: to cancel it, roll it back")
                    .withRemedy("belt rollback " + id);
        }
        Optional<LeaderOperations> kind = OpCommands.findKind(call, id);
        if (kind.isPresent()) {
            Neighbors neighbors = Neighbors.of(call);
            if (kind.get() instanceof DeploymentOperations deployments
                    && !neighbors.projects().isEmpty()) {
                neighbors.refuse(deployments.stack(id));
            }
            String effect = kind.get().effectOfCancel(id);
            return Execution.of(call, PlannedChange.update("operation", id, Phrase.note(effect)))
                    .run(() -> {
                        call.prompt().confirm("Cancel " + id + " (" + effect + ")?");
                        kind.get().cancel(id);
                        call.out().result(Result.of("operation", id, "cancelled"));
                        call.out().next("belt op attach " + id);
                    });
        }
        Apis apis = call.apis();
        var records = new OperationRecords(apis);
        ClusterOperation operation = records.require(call.argument(0), call.io().clock().instant());
        if (operation.id().equals("ca")) {
            throw new BeltException.Refused(
                            OperationProblem.NOT_CANCELLABLE,
                            "a CA rotation cannot be canceled: some nodes already trust the new CA")
                    .withRemedy("belt op attach ca");
        }
        if (call.planning() && operation.seen() == null) {
            ClusterClient client = apis.manager().client();
            Optional<ServiceSummary> service = client.services().find(serviceOf(operation));

            if (service.isPresent()) {
                var _ = confirmRollback(call, client, service.get());
            }
        }
        return Execution.of(call, planned(operation))
                .run(() -> {
                    cancel(call, apis, records, operation);
                    call.out().result(Result.of("operation", operation.id(), "cancelled"));
                });
    }

    private static void cancel(
            Call call, Apis apis, OperationRecords records, ClusterOperation operation)
            throws InterruptedException {
        if (operation.seen() == null) {
            String service = serviceOf(operation);
            call.prompt().confirm("Roll back the update of " + service + "?");
            ClusterClient client = apis.manager().client();
            ServiceSummary seen = client.services().require(service);
            ServiceGuard guard = confirmRollback(call, client, seen);
            guard.accepting(client).services().rollback(seen);
            guard.reassignClaims();
            call.out().next("belt op attach " + operation.id());
        } else if (operation.state().active()) {
            records.cancel(operation);
            // Its command may have been killed less than a minute ago.
            cancelLeadersWork(call, apis, operation, records.list(call.io().clock().instant()));
            call.out().say("operation " + operation.id() + " will stop after its current step");
            call.out().next("belt op attach " + operation.id());
        } else {
            List<ClusterOperation> all = records.list(call.io().clock().instant());
            cancelLeadersWork(call, apis, operation, all);
            boolean others =
                    all.stream().anyMatch(each -> each.seen() != null && each.state().active());
            if (!others) { // theirs may be drained as well
                InterruptedUpgrades.release(apis).forEach(call.out()::say);
            }
            records.remove(operation);
            call.out().say("operation " + operation.id() + " was removed");
        }
    }

    private static void cancelLeadersWork(
            Call call, Apis apis, ClusterOperation operation, List<ClusterOperation> all)
            throws InterruptedException {
        new OperationDrains(apis)
                .cancel(operation, all)
                .forEach(id -> call.out().say(id + " was cancelled"));
        new MembershipWiring(ClusterContext.of(call.invocation(), call.cluster()))
                .upgradeOperations()
                .cancelFor(operation, all)
                .forEach(id -> call.out().say(id + " was cancelled"));
    }

    private static ServiceGuard confirmRollback(
            Call call, ClusterClient client, ServiceSummary service) throws InterruptedException {
        if (service.updateStatus().filter(UpdateStatus::isRotation).isPresent()) {
            throw new BeltException.Refused(
                            OperationProblem.NOT_CANCELLABLE,
                            "the update of "
                                    + service.name()
                                    + " rotates a stored secret, whose earlier value is not kept")
                    .withDetail("nothing was changed; set the secret to a working value")
                    .withRemedy("belt secret set -p " + service.spec().project() + " NAME");
        }
        var guard = ServiceGuard.forRollback(call);
        ServiceSpec previous = service.previousSpec().orElse(null);
        if (previous != null) { // otherwise the leader refuses
            guard.confirm(client, service.spec(), previous.restoredOver(service.spec()));
        }
        return guard;
    }

    private static PlannedChange planned(ClusterOperation operation) {
        if (operation.seen() == null) {
            String kind = operation.id().replaceFirst(" .*", "");
            return PlannedChange.update(
                    kind,
                    operation.id().substring(kind.length()).strip(),
                    Phrase.note("roll its update back"));
        }
        return operation.state().active()
                ? PlannedChange.update(
                        "operation", operation.id(), Phrase.note("end after its step"))
                : PlannedChange.remove("operation", operation.id(), "");
    }

    private static String serviceOf(ClusterOperation update) {
        return update.id().substring(update.id().indexOf('/') + 1);
    }
}
