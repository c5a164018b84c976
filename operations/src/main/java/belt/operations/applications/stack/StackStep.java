package belt.operations.applications.stack;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.PortConfig;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.model.state.Release;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.bind.BindImage;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.relocation.VolumeGroup;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.service.JobStart;
import belt.operations.applications.service.ResourceKind;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.plan.Step;
import belt.spec.json.SpecCodec;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// One step of a {@link StackPlan}.
public sealed interface StackStep extends Step<StackRun> {
    /// The service that this step creates or updates.
    default Optional<ServiceSpec> deployed() {
        return Optional.empty();
    }

    /// What this step sends to the cluster, as text that is the same in every process; empty if the plan shows all of it.
    default String input() {
        return deployed().map(SpecCodec::planInput).orElse("");
    }

    /// Adds this step's effect on tasks and claims to a forecast.
    default void applyTo(Forecast forecast) {}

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

    record BuildImage(ServiceBuild build) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create("image", build.image(), Phrase.note(build.describe()));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.build(build);
        }
    }

    record ShipFiles(String path, String description, BindImage content) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create("bind", path, Phrase.note(description))
                    .binding(content.image().name());
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.ship(content);
        }
    }

    record CreateNetwork(NetworkSpec spec) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(
                    "network",
                    spec.name(),
                    Phrase.list(
                            spec.driver(),
                            spec.ranges().stream().map(NetworkSpec.Range::subnet).toList()));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            ClusterClient manager = run.manager();
            String id = manager.networks().create(spec);
            run.onFailure(() -> manager.networks().remove(id));
        }

        @Override
        public String input() {
            return SpecCodec.NETWORK.toJson(spec);
        }
    }

    /// An existing network that differs from the file: networks cannot be changed.
    ///
    /// @param differences `internal: true`, as the file has it
    record UnlikeNetwork(String name, List<String> differences) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep("network", name, "").with(List.of(Phrase.note(difference())));
        }

        @Override
        public void execute(StackRun run) {
            run.out().warn("network " + name + " was not updated: " + difference());
        }

        private String difference() {
            return "the file says "
                    + String.join(", ", differences)
                    + ", and a network does not change: remove the stack, or name another network";
        }
    }

    record CreateFile(FileSpec spec) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(spec.kind().toString(), spec.name(), "");
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            ClusterClient manager = run.manager();
            String id = manager.files().create(spec);
            run.onFailure(() -> manager.files().remove(SharedFile.Kind.of(spec.kind()), id));
        }

        @Override
        public String input() {
            return SpecCodec.file(spec.kind()).toJson(spec);
        }
    }

    record RelabelFile(SharedFile file, Map<String, String> labels) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(file.kind().word(), file.name(), Phrase.note("labels"));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.manager().files().change(file, spec -> spec.withLabels(labels));
        }

        @Override
        public String input() {
            return new TreeMap<>(labels).toString();
        }
    }

    record CreateService(ServiceSpec spec, Ownership ownership) implements StackStep {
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
            String id =
                    manager.services()
                            .create(
                                    ResourceKind.withFileIds(manager, run.complete(spec, "")),
                                    run.login(spec));
            run.onFailure(() -> manager.services().remove(id));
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
    record ReleasePorts(String id, String name, List<String> ports) implements StackStep {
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
            implements StackStep {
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
        public void execute(StackRun run) throws InterruptedException {
            ClusterClient manager = run.manager();
            ServiceSpec wanted = ResourceKind.withFileIds(manager, file);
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
            forecast.changeService(id, _ -> spec);
        }
    }

    record RerunJob(ServiceSummary job) implements StackStep {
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
            implements StackStep {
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
                if (dependency.required()) {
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
    }

    record RemoveService(String id, String name) implements StackStep {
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
            forecast.removeService(id);
        }
    }

    record RemoveFile(SharedFile file) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(file.kind().word(), file.name(), "").binding(file.id());
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.keepCreated(); // everything new is deployed by now
            run.manager().files().remove(file.kind(), file.id());
        }
    }

    /// Retries for a while, because tasks that are stopping still use their networks.
    record RemoveNetwork(String id, String name) implements StackStep {
        private static final Duration INTERVAL = Duration.ofMillis(200);
        private static final Duration TIMEOUT = Duration.ofMinutes(1);
        private static final Duration NOTICE_DELAY = Duration.ofSeconds(2);

        @Override
        public PlannedChange planned() {
            return PlannedChange.remove("network", name, "").binding(id);
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.keepCreated();
            Deadline deadline = Deadline.in(TIMEOUT);
            Deadline notice = Deadline.in(NOTICE_DELAY);
            while (true) {
                try {
                    run.manager().networks().remove(id);
                    return;
                } catch (BeltException.NotFound _) {
                    return; // already removed
                } catch (BeltException.InvalidInput
                        | BeltException.Conflict
                        | BeltException.MissingCredentials // 403: it has active endpoints
                        | BeltException.OperationFailed e) {
                    run.checkStop();
                    if (notice.passed()) {
                        notice = Deadline.in(TIMEOUT);
                        run.out()
                                .say(
                                        "network "
                                                + name
                                                + " is in use: waiting for its tasks to stop");
                    }
                    if (!deadline.pause(INTERVAL)) {
                        throw e;
                    }
                }
            }
        }
    }

    /// A volume that becomes claimed.
    record Claim(String volume, Phrase effect, VolumeGroup group) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create("claim", volume, effect);
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            var claims = new ClaimChanges(run.manager());
            if (claims.reserve(this)) {
                run.onFailure(() -> claims.release(volume));
            }
        }
    }

    record ReleaseClaim(ClaimSummary claim) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(
                    "claim",
                    claim.volume(),
                    Phrase.of(
                            "claim.release",
                            "the data stays on {0}, and tasks may start elsewhere",
                            claim.hostname()));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            new ClaimChanges(run.manager()).release(claim.volume());
        }

        @Override
        public void applyTo(Forecast forecast) {
            forecast.releaseClaim(claim.volume());
        }
    }

    record ReassignClaims(Relocation.Reassignment reassignment) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "claim",
                    String.join(", ", reassignment.volumes()),
                    Phrase.of(
                            "claim.reassign", "moves to {0} without its data", reassignment.to()));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.reassign(reassignment);
        }
    }

    /// States that a claim overrides a service's update order.
    record StopFirst(String service, String volume) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep(
                    "order",
                    service,
                    "stop-first instead of start-first: volume "
                            + volume
                            + " is claimed and does not allow overlap");
        }

        @Override
        public void execute(StackRun run) {}
    }

    /// Plans do not list these steps, which change none of the stack's objects.
    sealed interface Bookkeeping extends StackStep {
        @Override
        default PlannedChange planned() {
            return PlannedChange.keep("releases", "", "");
        }
    }

    /// Has nodes inspect the images of the services that the plan deploys.
    ///
    /// @param volumes the services that need the volumes of their images
    /// @param unconfirmed the services whose images may not exist
    /// @param notPulled the services whose images must already be on a node
    record InspectImages(Set<String> volumes, Set<String> unconfirmed, Set<String> notPulled)
            implements Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.inspectImages(this);
        }

        /// Applies the pull policy of a service to its one-off container.
        public InspectImages withOneOff(String service, String oneOff) {
            var all = new HashSet<>(notPulled);
            if (notPulled.contains(service)) {
                all.add(oneOff);
            }
            return new InspectImages(volumes, unconfirmed, all);
        }
    }

    /// Gives a deployed service the operator's current login for an image.
    record RefreshLogin(ServiceSummary service, String image) implements Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.images().logins().refresh(run.manager(), service, image);
        }
    }

    /// Starts the next interval of a service's periodic pull policy.
    record RecordImageCheck(String service, Duration interval) implements Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.images().recordCheck(run.manager(), service, interval);
        }
    }

    /// Saves the release that the following steps replace.
    ///
    /// @param seen the state from which the plan was made
    record RecordRelease(
            ReleaseState seen,
            List<Release.Prerequisite> prerequisites,
            List<ServiceSpec> skippedJobs)
            implements Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.releases().beginDeployment(run.manager(), this);
        }
    }

    /// Has no effect if the plan removes only some of the stack's services.
    record ForgetReleases() implements Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.releases().beginRemoval(run.manager());
        }
    }

    /// Makes the previous release the current one, once the following steps have succeeded.
    record RestoreRelease(String stack, ReleaseState seen) implements StackStep {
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
    record RestoreService(CreateService creation) implements StackStep {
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

    /// Something that stays as it is.
    record Keep(String kind, String name, String why) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep(kind, name, why);
        }

        @Override
        public void execute(StackRun run) {}
    }
}
