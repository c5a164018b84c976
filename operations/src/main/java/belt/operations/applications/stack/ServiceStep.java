package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.ContainerReuse;
import belt.model.PortConfig;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.model.placement.HostGroups;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.service.JobStart;
import belt.operations.applications.service.ResourceKind;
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
        public void execute(StackRun run) throws InterruptedException {
            ClusterClient manager = run.manager();
            ServiceSpec placed =
                    run.findFirstNode(spec)
                            .map(node ->
                                    spec.withSettings(spec.settings().withFirstNode(node.id())))
                            .orElse(spec);
            String id =
                    manager.services()
                            .create(
                                    ResourceKind.withFileIds(manager, run.complete(placed, "")),
                                    run.login(spec));
            run.onFailure(() -> manager.services().remove(id));
            run.noteCreated(spec);
        }

        @Override
        public Optional<ServiceSpec> deployed() {
            return Optional.of(spec);
        }

        @Override
        public void applyTo(Forecast forecast) {
            forecast.addService(spec);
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
        public void execute(StackRun run) throws InterruptedException {
            run.manager()
                    .services()
                    .change(
                            id,
                            spec ->
                                    spec.withPorts(
                                            spec.ports().stream().filter(this::stays).toList()));
        }

        private boolean stays(PortConfig port) {
            return port.mode() == PublishMode.HOST || !ports.contains(PublishedPort.of(port).key());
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

        /// The plan line for an unchanged service that is stopped or has exited.
        public static final Phrase START = Phrase.of("service.start", "start again");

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
        public void execute(StackRun run) throws InterruptedException {
            run.migrations().awaitEnd(spec);
            ClusterClient manager = run.manager();
            if (HostGroups.mayFormGroup(spec)) {
                var _ = run.findFirstNode(spec); // warns if data keeps its group apart
            }
            ServiceSpec wanted = ResourceKind.withFileIds(manager, file);
            run.keepGuardsOf(spec);
            manager.services()
                    .change(
                            id,
                            live -> {
                                BackupSpecs.findPasswordWarning(live, spec)
                                        .ifPresent(run.out()::warnOnce);
                                return Reconciler.reconcile(
                                                live, run.complete(wanted, live.image()), ownership)
                                        .spec();
                            },
                            run.login(spec));
        }

        @Override
        public Optional<ServiceSpec> deployed() {
            return Optional.of(spec);
        }

        @Override
        public void applyTo(Forecast forecast) {
            forecast.changeService(spec);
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
            run.keepCreated();
            boolean replaced = false;
            for (var each : before.entrySet()) {
                ServiceSpec now = run.manager().services().require(each.getKey().service()).spec();
                if (!ContainerReuse.isSameDefinition(each.getValue(), now)) {
                    new Await(each.getKey(), true, List.of(name)).execute(run);
                    replaced = true;
                }
            }
            if (replaced) {
                run.manager().services().change(name, ServiceSpec::restarted);
                run.await(new Dependency(name, Dependency.Condition.SERVICE_UP, true), true);
            }
        }
    }

    record RerunJob(ServiceSummary job) implements ServiceStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "job", job.name(), Phrase.note("run again: its last run failed"));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            ClusterClient manager = run.manager();
            // another command may have started it since the plan was made
            if (JobStart.hasFailed(manager, manager.services().require(job.id()))) {
                JobStart.start(manager, job);
            }
        }
    }

    /// @param changed whether the plan deploys the awaited service
    /// @param remaining the services that the plan deploys afterwards; the first one needs the dependency
    record Await(Dependency dependency, boolean changed, List<String> remaining)
            implements ServiceStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.of(PlannedChange.Action.WAIT, "wait", "", dependency.planned())
                    .binding(dependency.required());
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.keepCreated(); // a service that fails stays, with its logs
            try {
                run.await(dependency, changed);
            } catch (BeltException.OperationFailed | BeltException.StillRunning e) {
                if (dependency.required()
                        && !(e instanceof BeltException.OperationFailed && canSkip(run))) {
                    throw e.withDetail(
                            e.detail().map(detail -> detail + "\n").orElse("")
                                    + "not deployed: "
                                    + String.join(", ", remaining));
                }
                run.out()
                        .warn(
                                remaining.getFirst()
                                        + " continues without "
                                        + dependency.service()
                                        + ": "
                                        + e.getMessage());
            }
        }

        /// A plain dependency only orders the start, so the loss of its node does not block updates of existing services. It still blocks
        /// jobs, which may have only one attempt.
        private boolean canSkip(StackRun run) throws InterruptedException {
            return !changed
                    && (dependency.condition() == Dependency.Condition.SERVICE_STARTED
                            || dependency.condition() == Dependency.Condition.SERVICE_UP)
                    && run.isNodeDown(dependency.service())
                    && run.manager().services().list().stream()
                            .filter(each -> !each.isJob())
                            .map(ServiceSummary::name)
                            .toList()
                            .containsAll(remaining);
        }
    }

    record RemoveService(String id, String name) implements ServiceStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove("service", name, "").binding(id);
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.manager().services().remove(id);
        }

        @Override
        public void applyTo(Forecast forecast) {
            forecast.removeService(name);
        }
    }
}
