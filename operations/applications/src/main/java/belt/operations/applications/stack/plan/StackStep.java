package belt.operations.applications.stack.plan;

import belt.model.ServiceSpec;
import belt.model.deploy.request.DeploymentStep;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackChecks;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.plan.Step;
import belt.spec.json.SpecCodec;
import java.util.List;
import java.util.Optional;

/// One step of a {@link StackPlan}. Most steps are grouped by what they change, as in {@link ServiceStep} and {@link ClaimStep}.
public interface StackStep extends Step<StackRun> {
    /// The service that this step creates or updates.
    default Optional<ServiceSpec> deployed() {
        return Optional.empty();
    }

    /// What this step sends to the cluster, as text that is the same in every process; empty if the plan shows all of it.
    default String input() {
        return deployed().map(SpecCodec::planInput).orElse("");
    }

    /// What the leader judges before anything is built or uploaded.
    default List<DeploymentStep> proposed() {
        return List.of();
    }

    /// Most steps are submitted as they were proposed.
    @Override
    default void execute(StackRun run) throws InterruptedException {
        proposed().forEach(run::send);
    }

    /// In a cluster that did not exist when the plan was made, looks up external objects and the digests of images. Changes nothing.
    record ResolveReferences(StackSpec stack) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep("stack", stack.name(), "");
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            StackChecks.requireExternal(stack, LiveStack.of(run.manager()));
            run.resolveImages(stack);
        }
    }

    /// Plans do not list these steps, which change none of the stack's objects.
    interface Bookkeeping extends StackStep {
        @Override
        default PlannedChange planned() {
            return PlannedChange.keep("releases", "", "");
        }
    }

    /// Something that stays as it is.
    record Keep(String kind, String name, String why) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep(kind, name, why);
        }
    }

    /// The names of the containers outside the cluster that are stopped before any task starts.
    default List<String> stoppedContainers() {
        return List.of();
    }
}
