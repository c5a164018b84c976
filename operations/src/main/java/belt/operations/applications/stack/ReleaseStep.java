package belt.operations.applications.stack;

import belt.model.ServiceSpec;
import belt.model.state.Release;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.relocation.Forecast;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.Optional;

/// Steps that record or restore a stack's releases.
public sealed interface ReleaseStep extends StackStep {
    /// Waits for its turn, and saves the release that the following steps replace.
    ///
    /// @param id identifies the deployment
    /// @param seen the state from which the plan was made
    record RecordRelease(
            String id,
            ReleaseState seen,
            List<Release.Prerequisite> prerequisites,
            List<ServiceSpec> skippedJobs,
            StackSpec stack,
            ProjectContext project)
            implements ReleaseStep, Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.migrations().awaitTurn(this);
        }
    }

    /// Saves the current release and its tags before the following steps remove services of a project.
    record SaveRelease() implements ReleaseStep, Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.releases().saveCurrent(run.manager());
        }
    }

    /// Has no effect if the plan removes only some of the stack's services.
    record ForgetReleases() implements ReleaseStep, Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.releases().beginRemoval(run.manager());
        }
    }

    /// Makes the previous release the current one, once the following steps have succeeded.
    record RestoreRelease(String stack, ReleaseState seen) implements ReleaseStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "stack", stack, Phrase.note("roll back to the previous release"));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.releases().beginRollback(run.manager(), seen);
        }

        @Override
        public String input() {
            return seen.stored().deployment();
        }
    }

    /// Creates a service of a release. The plan shows all its settings, because the operator has no file that does.
    record RestoreService(ServiceStep.CreateService creation) implements ReleaseStep {
        @Override
        public PlannedChange planned() {
            ServiceSpec spec = creation.spec();
            return creation.planned()
                    .with(SpecDiff.lines(ServiceSpec.ofImage(spec.name(), ""), spec));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            creation.execute(run);
        }

        @Override
        public Optional<ServiceSpec> deployed() {
            return creation.deployed();
        }

        @Override
        public void applyTo(Forecast forecast) {
            creation.applyTo(forecast);
        }
    }
}
