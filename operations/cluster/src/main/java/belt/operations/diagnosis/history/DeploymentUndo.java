package belt.operations.diagnosis.history;

import belt.client.ClusterClient;
import belt.client.HistoryEntry;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.Deployment;
import belt.model.Edit;
import belt.model.ServiceSpec;
import belt.model.state.Release;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.release.RollbackPlanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Undoes a change of a deployment by rolling back its stack.
public record DeploymentUndo(HistoryEntry entry, Deployment deployment) {
    /// @param numbered whether the operator has named the change; otherwise an undo after a rollback goes further back
    /// @throws BeltException.Conflict if the rollback would also revert later changes
    public RollbackPlanner.Rollback plan(
            ClusterClient client, List<HistoryEntry> history, boolean numbered) {
        String stack = deployment.stack();
        if (numbered && deployment.rollback()) {
            throw new BeltException.Refused(
                            HistoryProblem.IRREVERSIBLE,
                            "change %d is a rollback of stack %s, and the release that it replaced is not kept"
                                    .formatted(entry.number(), stack))
                    .withRemedy(
                            RollbackPlanner.deployCommand(
                                    stack,
                                    LiveStack.of(client).of(stack).services().stream()
                                            .map(ServiceSummary::spec)));
        }
        RollbackPlanner.Rollback rollback = RollbackPlanner.plan(client, stack);
        if (!deployment.rollback()
                && (!rollback.deployment().equals(deployment.id())
                        || revertsLaterChanges(rollback, history))) {
            throw new BeltException.Conflict(
                            HistoryProblem.CHANGED_SINCE,
                            "stack " + stack + " was changed since change " + entry.number())
                    .withDetail("undo the later change first, or roll back the stack as it is now")
                    .withRemedy("belt stack rollback --plan " + stack);
        }
        return rollback;
    }

    private boolean revertsLaterChanges(
            RollbackPlanner.Rollback rollback, List<HistoryEntry> history) {
        var edits = new HashMap<String, List<Edit.OfService>>();
        for (HistoryEntry later : history) {
            if (later.number() > entry.number()
                    && later.deployment().isEmpty()
                    && later.edit() instanceof Edit.OfService edit) {
                edits.computeIfAbsent(later.name(), _ -> new ArrayList<>()).add(edit);
            }
        }
        return rollback.plan().planned().stream()
                .filter(step -> step.changes() && step.kind().equals("service"))
                .flatMap(step -> Stream.ofNullable(edits.get(step.name())))
                .anyMatch(all ->
                        !withoutRestarts(all.getFirst().before())
                                .equals(withoutRestarts(all.getLast().after())));
    }

    private static Optional<ServiceSpec> withoutRestarts(@Nullable ServiceSpec spec) {
        return Optional.ofNullable(spec).map(each -> Release.normalize(each, Map.of()));
    }
}
