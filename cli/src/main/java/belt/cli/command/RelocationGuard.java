package belt.cli.command;

import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.relocation.Relocation;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.plan.PlannedChange;
import java.util.function.Predicate;

/// Tells the operator what a change of nodes does to tasks and their data, before the change and in its plan.
public record RelocationGuard(Call call, Relocation relocation) {
    /// Names volumes and tasks. By itself for a command that asks for a risk anyway, or asks as little as Docker does.
    ///
    /// @throws belt.core.BeltException.Refused if a new spec excludes the node of a claim
    public void show() {
        relocation.requireNoConflict();
        for (PlannedChange each : relocation.planned()) {
            if (call.planning()) {
                call.out().plan(each);
            } else {
                call.out().warn(each.kind() + " " + each.name() + ": " + each.detail().text());
            }
        }
        relocation
                .alternatives()
                .forEach(command -> call.out().warn("to keep the data, move it first: " + command));
        if (!relocation.doubt().isEmpty()) {
            call.out().warnOnce(relocation.doubt());
        }
    }

    /// Names them, and asks for the risk `data-loss` if data stays behind.
    public void confirm() {
        show();
        ask();
    }

    /// The same for a command that waits until the tasks run elsewhere: it is refused if they cannot.
    public void confirmMove() {
        show();
        relocation
                .findRefusal()
                .ifPresent(refusal -> {
                    if (!call.planning()) {
                        throw refusal;
                    }
                    call.risks()
                            .refused(
                                    refusal.getMessage()
                                            + "; "
                                            + refusal.detail().orElseThrow()
                                            + " "
                                            + refusal.remedy().orElseThrow());
                });
        ask();
    }

    /// Only asks. The risk's name is enough without `-y`: some of these commands have no other question.
    public void ask() {
        if (call.planning() || !call.prompt().accepts(Risk.DATA_LOSS)) {
            relocation.findLoss().ifPresent(loss -> call.risks().accept(loss, Risk.DATA_LOSS));
        }
    }

    /// For changes of services, which ask for the risk only if a claimed volume would stay behind.
    public void confirmUpdate() {
        show();
        if (!relocation.reassignments().isEmpty()) {
            ask();
        }
    }

    /// Carries out the reassignments of claims that the operator has accepted.
    public void reassignClaims() throws InterruptedException {
        reassignClaims(_ -> true);
    }

    /// @param node selects the nodes that lose their claims, by name
    public void reassignClaims(Predicate<String> node) throws InterruptedException {
        new ApplicationsWiring(call.invocation())
                .claimReassigner()
                .run(
                        relocation.reassignments().stream()
                                .filter(each -> node.test(each.from()))
                                .toList());
    }
}
