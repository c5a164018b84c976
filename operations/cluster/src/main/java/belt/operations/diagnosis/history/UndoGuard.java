package belt.operations.diagnosis.history;

import belt.client.HistoryEntry;
import belt.core.BeltException;
import belt.model.TypedResource;
import belt.model.drain.Drain;
import belt.operations.access.api.Apis;
import belt.operations.membership.member.NodeReplacement;
import belt.operations.membership.tracking.OperationRecords;
import belt.operations.workspace.invocation.Prompt;
import belt.pki.CertificateRejected;
import belt.pki.Operator;
import java.time.InstantSource;

/// Keeps an undo off the work of others: the latest change need not be the one that the operator has in mind.
public final class UndoGuard {

    private final Apis apis;
    private final Prompt prompt;
    private final InstantSource clock;
    private final HistoryEntry entry;

    /// @param entry the change
    public UndoGuard(Apis apis, Prompt prompt, InstantSource clock, HistoryEntry entry) {
        this.apis = apis;
        this.prompt = prompt;
        this.clock = clock;
        this.entry = entry;
    }

    /// @param numbered whether the operator has named the change
    /// @throws BeltException.Refused if a running command made it, or if it is somebody else's and would be undone unseen
    public void check(boolean numbered) throws InterruptedException {
        if (!numbered && prompt.yes() && !isOwn()) {
            throw new BeltException.Refused(
                            HistoryProblem.NOT_YOURS,
                            "the latest change is not yours: " + described())
                    .withRemedy("belt undo " + entry.number());
        }
        boolean marked = entry.kind().equals("node") && isMarked();
        // a node is marked at once, while the record of its operation may come later
        if (numbered ? marked && isRunning() : marked || isRunning()) {
            throw new BeltException.Refused(
                            HistoryProblem.IN_PROGRESS,
                            described() + ", belongs to an operation that has not finished")
                    .withRemedy("belt op ls");
        }
    }

    private String described() {
        return "change %d, '%s' by %s".formatted(entry.number(), entry.command(), entry.author());
    }

    private boolean isOwn() {
        try {
            return Operator.of(apis.credentials().certificate()).name().equals(entry.author());
        } catch (CertificateRejected _) {
            return false;
        }
    }

    private boolean isMarked() throws InterruptedException {
        return NodeReplacement.isWorkedOn(apis.manager().client().nodes().require(entry.id()));
    }

    private boolean isRunning() throws InterruptedException {
        return isDraining()
                || new OperationRecords(apis)
                        .list(clock.instant()).stream()
                                .filter(each -> each.state().active() && !each.who().isEmpty())
                                .anyMatch(
                                        each -> name(each.command()).equals(name(entry.command())));
    }

    private boolean isDraining() throws InterruptedException {
        return apis.manager().client().drains().list().stream()
                .map(TypedResource::value)
                .anyMatch(drain ->
                        drain.state() == Drain.State.DRAINING
                                && drain.command().equals(entry.command()));
    }

    /// `belt up`, `belt node drain`: the history and an operation write options differently.
    private static String name(String command) {
        return command.replaceFirst("(?s)^(belt (node |manager )?\\S+).*", "$1");
    }
}
