package belt.operations.applications.stack.plan;

import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.deploy.Expectation;
import belt.model.deploy.request.DeploymentStep;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.stack.HostAccessPlan;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.merge.Ownership;
import belt.operations.applications.stack.merge.PartialOwnership;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.applications.stack.merge.ServicePhrases;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Steps that change a stack's services or wait for them.
public sealed interface ServiceStep extends StackStep {
    record CreateService(ServiceSpec spec, Ownership ownership) implements ServiceStep {
        public CreateService(ServiceSpec spec) {
            this(spec, Ownership.WHOLE);
        }

        @Override
        public PlannedChange planned() {
            if (ownership instanceof PartialOwnership) {
                return PlannedChange.create(
                        "service",
                        spec.name(),
                        Phrase.list(
                                SpecDiff.program(spec),
                                ServicePhrases.replicas(spec),
                                PublishedPort.in(spec),
                                ServicePhrases.privatePorts(spec)));
            }
            Phrase program =
                    BackupSpecs.findVolume(spec)
                            .map(volume -> Phrase.of("service.backups", "backups of {0}", volume))
                            .orElse(
                                    Phrase.value(
                                            spec.labels()
                                                    .getOrDefault(
                                                            StackSpec.IMAGE_LABEL,
                                                            spec.program())));
            Phrase detail =
                    Phrase.list(
                            program,
                            ServicePhrases.mode(spec),
                            PublishedPort.in(spec),
                            ServicePhrases.privatePorts(spec));
            return HostAccessPlan.highlight(
                    PlannedChange.create("service", spec.name(), detail), spec);
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.CreateService(spec));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.send(new DeploymentStep.CreateService(run.withLogin(run.complete(spec, ""), spec)));
            run.noteCreated(spec);
        }

        @Override
        public Optional<ServiceSpec> deployed() {
            return Optional.of(spec);
        }
    }

    /// Frees ports of the routing mesh, such as `8080/tcp`, for another service.
    record ReleasePorts(String id, String name, List<String> ports) implements ServiceStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "service", name, Phrase.of("service.release-ports", "gives up {0}", ports));
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.ReleasePorts(new ServiceId(id), ports));
        }
    }

    /// @param spec the expected result
    /// @param differences the lines that the plan shows
    /// @param file is merged with the service as it is when the step runs
    record UpdateService(
            String id,
            ServiceSpec spec,
            List<Phrase> differences,
            ServiceSpec file,
            Ownership ownership)
            implements ServiceStep {
        /// The plan line for an unchanged spec, which resumes a paused update when it is sent again.
        public static final Phrase RESUME = Phrase.of("service.resume", "resume the paused update");

        @Override
        public PlannedChange planned() {
            if (ownership instanceof PartialOwnership) {
                return PlannedChange.update("service", spec.name(), Phrase.value(differences))
                        .binding(id);
            }
            return HostAccessPlan.highlight(
                    PlannedChange.update("service", spec.name(), "").with(differences).binding(id),
                    spec);
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.UpdateService(new ServiceId(id), spec));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.keepGuardsOf(spec);
            ServiceSpec live = run.live(id);
            BackupSpecs.findPasswordWarning(live, spec).ifPresent(run.out()::warnOnce);
            ServiceSpec merged =
                    Reconciler.reconcile(live, run.complete(file, live.image()), ownership).spec();
            run.send(
                    new DeploymentStep.UpdateService(
                            new ServiceId(id), run.withLogin(merged, spec)));
        }

        @Override
        public Optional<ServiceSpec> deployed() {
            return Optional.of(spec);
        }
    }

    /// Restarts a service if the deployment has replaced a dependency that has `restart: true`.
    ///
    /// @param before those dependencies, with their specs before the deployment
    record RestartDependent(String name, Map<Dependency, ServiceSpec> before)
            implements ServiceStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "service",
                    name,
                    Phrase.of("service.restart-dependent", "restart if a dependency is replaced"));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            before.forEach((dependency, spec) -> {
                run.send(new DeploymentStep.SkipUnlessReplaced(List.of(spec), 1));
                run.send(
                        new DeploymentStep.Await(
                                List.of(dependency.expectation(true)), dependency.required()));
            });
            run.send(new DeploymentStep.SkipUnlessReplaced(List.copyOf(before.values()), 2));
            run.send(new DeploymentStep.RestartService(run.idOf(name)));
            run.send(
                    new DeploymentStep.Await(
                            List.of(new Expectation(name, Expectation.Goal.UP, true)), true));
        }
    }

    record RerunJob(ServiceSummary job) implements ServiceStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "job", job.name(), Phrase.note("run again: its last run failed"));
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.RerunJob(new ServiceId(job.id())));
        }
    }

    /// @param changed whether the plan deploys the awaited service
    record Await(Dependency dependency, boolean changed) implements ServiceStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.of(PlannedChange.Action.WAIT, "wait", "", dependency.planned())
                    .binding(dependency.required());
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.send(
                    new DeploymentStep.Await(
                            List.of(dependency.expectation(changed)), dependency.required()));
        }
    }

    record RemoveService(String id, String name) implements ServiceStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove("service", name, "").binding(id);
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.RemoveService(new ServiceId(id)));
        }
    }
}
