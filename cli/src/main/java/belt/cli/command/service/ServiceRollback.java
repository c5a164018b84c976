package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.ServiceGuard;
import belt.cli.command.Spec;
import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.Dialect;
import belt.model.ServiceSpec;
import belt.model.UpdateStatus;
import belt.operations.applications.stack.StackProblem;
import belt.operations.workspace.plan.PlannedChange;

/// `belt service rollback`, and the work of `belt service update --rollback`.
final class ServiceRollback implements Command {
    private final Opt<Boolean> detach = ServiceChange.detach();

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "service rollback",
                        "Revert the last change to a service")
                .arguments("SERVICE")
                .options(detach)
                .example(
                        "belt service rollback web",
                        "restore the previous spec and wait for the tasks")
                .example("belt service rollback --plan web", "preview the changes")
                .note(
                        "A second rollback reverts the first one. To restore an earlier release of a whole project, run belt compose rollback.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        return rollBack(call, call.has(detach), true);
    }

    /// @param requireChange whether a rollback that restores nothing is refused for a service of a Compose project
    static int rollBack(Call call, boolean detach, boolean requireChange)
            throws InterruptedException {
        ClusterClient client = call.apis().manager().client();
        ServiceSummary seen = ServiceNames.require(client, call.argument(0));
        if (seen.previousSpec().isEmpty()) {
            return refuse(call, seen);
        }
        ServiceSpec restored = seen.previousSpec().orElseThrow().restoredOver(seen.spec());
        boolean inProject = seen.spec().dialect() == Dialect.COMPOSE;
        return new ServiceChange(call, client, seen, restored, ServiceGuard.forRollback(call))
                .run(
                        detach,
                        () -> {
                            if (restored.equals(seen.spec())) {
                                reportNoChange(call, seen, inProject && requireChange);
                            }

                            explainScope(call, seen);
                        },
                        writer -> writer.services().rollback(seen));
    }

    private static int refuse(Call call, ServiceSummary seen) throws InterruptedException {
        String message = "service " + seen.name() + " does not have a previous spec";
        return Execution.of(call, PlannedChange.keep("service", seen.name(), "was not updated yet"))
                .namingCluster()
                .noting(() -> call.risks().refused(message))
                .run(() -> {
                    throw new BeltException.InvalidInput(ClientProblem.REFUSED, message)
                            .withDetail(
                                    "it was never updated, or its last update was rolled back automatically")
                            .withRemedy("belt service ps " + seen.name());
                });
    }

    private static void reportNoChange(Call call, ServiceSummary seen, boolean refuse) {
        String message = "the previous spec of " + seen.name() + " is the same as its current one";
        if (refuse) {
            throw new BeltException.Refused(StackProblem.CANNOT_RESTORE, message)
                    .withDetail(
                            "restarting, stopping or starting a service replaces its previous spec")
                    .withRemedy("belt compose rollback -p " + seen.labels().get(StackLabel.NAME));
        }
        call.out().warn(message);
    }

    private static void explainScope(Call call, ServiceSummary seen) {
        if (seen.updateStatus().filter(UpdateStatus::isRollback).isPresent()) {
            call.out().say("this reverts the previous rollback of " + seen.name());
        }
        String stack = seen.labels().get(StackLabel.NAME);
        if (stack != null) {
            String command =
                    seen.spec().dialect() == Dialect.COMPOSE
                            ? "belt compose rollback -p "
                            : "belt stack rollback ";
            call.out()
                    .say(
                            "this affects only "
                                    + seen.name()
                                    + "; to restore the previous release, run "
                                    + Call.style(call.values(), call.io())
                                            .recommended(command + stack));
        }
    }
}
