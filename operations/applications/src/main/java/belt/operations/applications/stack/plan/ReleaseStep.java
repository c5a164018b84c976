package belt.operations.applications.stack.plan;

import belt.client.ClusterClient;
import belt.core.RandomId;
import belt.model.Dialect;
import belt.model.ServiceSpec;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.request.DeploymentStep;
import belt.model.setting.RunState;
import belt.model.state.Release;
import belt.model.state.ReturnPoint;
import belt.model.state.StackReleases;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.ProjectContext;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.TagRecorder;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Steps that record or restore a stack's releases.
public sealed interface ReleaseStep extends StackStep {
    /// Saves the release that the following steps replace.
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
            StackPlan plan = run.plan();
            List<String> changed = seen.changedBy(plan);
            if (changed.isEmpty() && plan.removed().isEmpty() && plan.hasOnlyOneOffs()) {
                return;
            }
            run.beginAs(DeploymentKind.DEPLOYMENT, seen.basis(), migrations(plan));
            if (!changed.isEmpty()) {
                run.storeReleases(
                        seen.begin(
                                changed,
                                plan.services().map(spec -> run.complete(spec, "")).toList(),
                                this,
                                project.checkout().read()));
                run.sendLast(new DeploymentStep.FinishRelease(id));
            } else if (!seen.stored().finished()
                    && plan.services().noneMatch(ReleaseState::isOneOff)) {
                // Repeating a failed deployment can succeed without changing a service.
                run.sendLast(new DeploymentStep.FinishRelease(seen.stored().deployment()));
            }
        }

        /// The jobs that another service waits for. A project's job also counts if the new files no longer define it as one.
        private List<String> migrations(StackPlan plan) {
            Set<String> removed = plan.removed();
            return Stream.concat(stack.services().values().stream(), seen.current().specs())
                    .filter(spec ->
                            spec.job()
                                    && !ReleaseState.isOneOff(spec)
                                    && BackupSpecs.findVolume(spec).isEmpty())
                    .filter(spec ->
                            stack.isAwaitedJob(spec.name())
                                    || (spec.dialect().has(Dialect.Rule.JOBS_FROM_DEPENDENCIES)
                                            && removed.contains(spec.name())))
                    .map(ServiceSpec::name)
                    .distinct()
                    .toList();
        }
    }

    /// Saves the current release and its tags before the following steps remove services of a project.
    record SaveRelease() implements ReleaseStep, Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            ClusterClient manager = run.manager();
            ReleaseState state =
                    ReleaseState.read(
                            manager,
                            run.plan().stack(),
                            new LiveStack(
                                    manager.networks().list(),
                                    List.of(),
                                    manager.services().list()));
            if (!state.changedBy(run.plan()).isEmpty()) {
                new TagRecorder(manager).remember(state.current().specs().toList());
                new ReleaseExpiry(manager, run.out()).run();
                run.beginAs(DeploymentKind.REMOVAL, state.basis(), List.of());
                run.storeReleases(
                        state.stored()
                                .withCurrentSaved(state.latest())
                                .withRemembered(state.remembered())
                                .withDeployment(RandomId.next()));
            }
        }
    }

    /// Has no effect if the plan removes only some of the stack's services.
    record ForgetReleases() implements ReleaseStep, Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            Set<String> removed = run.plan().removed();
            if (run.manager().services().list().stream()
                    .filter(service -> LiveStack.belongs(service.labels(), run.plan().stack()))
                    .allMatch(service -> removed.contains(service.name()))) {
                run.beginAs(DeploymentKind.REMOVAL, null, List.of());
                run.send(new DeploymentStep.StoreReleases(null));
            }
        }
    }

    /// Stops a running adoption, or undoes an unfinished one.
    record UndoAdoption() implements ReleaseStep, Bookkeeping {
        @Override
        public void execute(StackRun run) {
            run.beginAs(DeploymentKind.REMOVAL, null, List.of());
            run.send(new DeploymentStep.UndoAdoption());
        }
    }

    /// Makes a release the current one, once the following steps have succeeded. Until then it stays stored, so repeating a failed
    /// rollback completes it.
    record RestoreRelease(String id, String stack, ReleaseState seen, Release target)
            implements ReleaseStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "stack",
                    stack,
                    seen.stored().findPrevious().filter(target::equals).isPresent()
                            ? Phrase.note("roll back to the previous release")
                            : Phrase.of(
                                    "stack.restore-release",
                                    "roll back to release {0}",
                                    target.number()));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            StackReleases begun = seen.stored().rollingBack(id, target);
            run.beginAs(DeploymentKind.ROLLBACK, seen.basis(), List.of());
            run.send(new DeploymentStep.StoreReleases(begun));
            run.sendLast(
                    new DeploymentStep.StoreReleases(
                            begun.rolledBack(target).withRemembered(seen.remembered())));
        }

        @Override
        public String input() {
            return seen.stored().deployment();
        }
    }

    /// Stops the stack and returns its volumes to their snapshots. The plan has a {@link ShowVolume} for each.
    record ReturnData(DeploymentStep.ReturnData request) implements ReleaseStep, Bookkeeping {
        @Override
        public void execute(StackRun run) {
            run.send(request);
        }
    }

    record ShowVolume(ReturnPoint.Part part) implements ReleaseStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                            "volume",
                            part.volume().name(),
                            Phrase.of(
                                    "volume.return",
                                    "return to the snapshot of {0} on {1}, and discard later writes",
                                    part.taken().truncatedTo(ChronoUnit.SECONDS).toString(),
                                    part.volume().hostname()))
                    .binding(part.volume().copy());
        }
    }

    /// Gives a stopped service its earlier spec before a later step starts it. If that start is rolled back automatically, the service is
    /// stopped again, instead of running the newer code on the returned data.
    record UpdateStopped(ServiceStep.UpdateService update) implements ReleaseStep, Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            new ServiceStep.UpdateService(
                            update.id(),
                            update.spec(),
                            update.differences(),
                            update.file().withRunState(RunState.INITIAL.stop(null)),
                            update.ownership())
                    .execute(run);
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
        public List<DeploymentStep> proposed() {
            return creation.proposed();
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            creation.execute(run);
        }

        @Override
        public Optional<ServiceSpec> deployed() {
            return creation.deployed();
        }
    }
}
