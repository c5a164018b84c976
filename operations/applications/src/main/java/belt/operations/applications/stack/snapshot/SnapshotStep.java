package belt.operations.applications.stack.snapshot;

import belt.core.ByteSize;
import belt.model.deploy.request.DeploymentStep;
import belt.operations.applications.stack.plan.StackRun;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// Has the leader take a snapshot.
///
/// @param reasons the steps that put the volumes at risk, in their order
/// @param bytes an estimate; 0 if the size is unknown
record SnapshotStep(List<String> volumes, List<RiskyStep> reasons, long bytes)
        implements StackStep {
    @Override
    public PlannedChange planned() {
        return PlannedChange.create(
                SnapshotPlanner.KIND,
                String.join(", ", volumes),
                Phrase.note(
                        (bytes == 0 ? "" : new ByteSize(bytes) + ", ")
                                + "before "
                                + reasons.getFirst().describe()));
    }

    /// A build may have produced the image that the service already has.
    @Override
    public void execute(StackRun run) {
        if (reasons.stream()
                .anyMatch(each ->
                        each.isMigration()
                                || !RiskyStep.isSameImage(
                                        each.imageBefore(), run.imageOf(each.service())))) {
            run.send(new DeploymentStep.TakeSnapshot(volumes));
        }
    }
}
