package belt.model;

import belt.core.ClaimLabel;
import belt.core.Secret;
import belt.core.StackLabel;
import belt.model.image.ImageName;
import belt.model.route.Route;
import belt.model.route.Routing;
import belt.model.scale.Autoscale;
import belt.model.schedule.Schedule;
import belt.model.setting.BackupSettings;
import belt.model.setting.Claims;
import belt.model.setting.RunState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// What the user wants to run.
///
/// @param name unique, case-insensitively
/// @param settings routes, claims, schedule, scaling, backup and labels
/// @param task the template of its tasks
/// @param mode the number of tasks
/// @param update how updates roll out; null = default
/// @param rollback how rollbacks roll out; null = default
/// @param endpoint ports and name resolution; null = unspecified
/// @param registryAuth credentials with which nodes pull the image, as clients send them in `X-Registry-Auth`; null =
///     none. Never shown, and a change does not replace tasks
/// @param storedDialect null for the default; see {@link #dialect}
public record ServiceSpec(
        String name,
        ServiceSettings settings,
        TaskSpec task,
        ServiceMode mode,
        @Nullable UpdateConfig update,
        @Nullable UpdateConfig rollback,
        @Nullable EndpointSpec endpoint,
        @Nullable Secret registryAuth,
        @Nullable Dialect storedDialect) {
    /// Marks the job of a `belt compose run`, or of a command that opens a backup repository.
    public static final String ONE_OFF_LABEL = "belt.compose.run";

    public ServiceSpec {

        storedDialect = StoredDialect.of(storedDialect, task.container());
    }

    /// A service whose image needs no credentials.
    public ServiceSpec(
            String name,
            Map<String, String> labels,
            TaskSpec task,
            ServiceMode mode,
            @Nullable UpdateConfig update,
            @Nullable UpdateConfig rollback,
            @Nullable EndpointSpec endpoint) {
        this(name, new ServiceSettings(labels), task, mode, update, rollback, endpoint, null, null);
    }

    /// One replica of an image, with default settings.
    public static ServiceSpec ofImage(String name, String image) {
        return new ServiceSpec(
                name,
                Map.of(),
                TaskSpec.of(ContainerSpec.builder().image(image).build()),
                new ServiceMode.Replicated(1),
                null,
                null,
                new EndpointSpec(EndpointMode.VIP, List.of()));
    }

    /// One replica of a plain process, with default settings.
    public static ServiceSpec ofProcess(String name, List<String> command) {
        return ofImage(name, "")
                .changeTask(task -> task.withRuntime(TaskRuntime.EXEC))
                .withCommand(command);
    }

    /// The dialect in which the service was deployed. Changing it does not replace tasks.
    public Dialect dialect() {
        return storedDialect == null ? Dialect.STACK : storedDialect;
    }

    public ServiceSpec withDialect(Dialect other) {
        return new ServiceSpec(
                name, settings, task, mode, update, rollback, endpoint, registryAuth, other);
    }

    public ContainerSpec container() {
        return task.container();
    }

    /// Whether its tasks are plain processes.
    public boolean exec() {
        return task.runtime() == TaskRuntime.EXEC;
    }

    /// Empty for plain processes.
    public String image() {
        return container().image();
    }

    /// The arguments of a container's entry point, or the whole command of a process.
    public List<String> command() {
        return exec() ? container().command() : container().args();
    }

    /// The image, or the command of plain processes.
    public String program() {
        return exec() ? String.join(" ", command()) : image();
    }

    public List<String> env() {
        return container().env();
    }

    public List<String> constraints() {
        return task.placement().constraints();
    }

    /// Whether it keeps one task running on every node; false for a global job.
    public boolean global() {
        return mode instanceof ServiceMode.Global;
    }

    public boolean job() {
        return mode.isJob();
    }

    public List<PortConfig> ports() {
        return endpoint == null ? List.of() : endpoint.ports();
    }

    public EndpointMode endpointMode() {
        return endpoint == null ? EndpointMode.VIP : endpoint.mode();
    }

    public ServiceSpec withName(String other) {
        return new ServiceSpec(
                other, settings, task, mode, update, rollback, endpoint, registryAuth, dialect());
    }

    /// The labels that the API shows, including those that encode the settings.
    public Map<String, String> labels() {
        return settings.toMap();
    }

    /// Replaces all labels, and with them all settings.
    public ServiceSpec withLabels(Map<String, String> other) {
        return withSettings(new ServiceSettings(other));
    }

    public ServiceSpec withSettings(ServiceSettings other) {
        return new ServiceSpec(
                name, other, task, mode, update, rollback, endpoint, registryAuth, dialect());
    }

    public ServiceSpec withMode(ServiceMode other) {
        return new ServiceSpec(
                name, settings, task, other, update, rollback, endpoint, registryAuth, dialect());
    }

    public ServiceSpec withTask(TaskSpec other) {
        return new ServiceSpec(
                name, settings, other, mode, update, rollback, endpoint, registryAuth, dialect());
    }

    public ServiceSpec withUpdate(@Nullable UpdateConfig other) {
        return new ServiceSpec(
                name, settings, task, mode, other, rollback, endpoint, registryAuth, dialect());
    }

    public ServiceSpec withRollback(@Nullable UpdateConfig other) {
        return new ServiceSpec(
                name, settings, task, mode, update, other, endpoint, registryAuth, dialect());
    }

    public ServiceSpec withRegistryAuth(@Nullable Secret other) {
        return new ServiceSpec(
                name, settings, task, mode, update, rollback, endpoint, other, dialect());
    }

    /// This spec with the image as another one spells it, if both mean the same: the `docker` command adds `:latest`, and
    /// running tasks would be replaced because of it.
    public ServiceSpec withImageOf(ServiceSpec other) {
        String image = other.task().container().image();
        ContainerSpec own = task.container();
        return own.image().equals(image) || !tagged(own.image()).equals(tagged(image))
                ? this
                : withTask(task.withContainer(own.change().image(image).build()));
    }

    /// This spec with the restart policy of another one, if the API shows both alike. Responses spell out the default condition, and a
    /// client that sends it back must not replace the running tasks.
    public ServiceSpec withRestartOf(ServiceSpec other) {
        RestartPolicy policy = other.task().restart();
        return shown(task.restart()).equals(shown(policy))
                ? withTask(task.withRestart(policy))
                : this;
    }

    private static RestartPolicy shown(RestartPolicy policy) {
        return policy.equals(RestartPolicy.DEFAULT)
                ? policy
                : new RestartPolicy(
                        policy.conditionOrDefault(),
                        policy.delay(),
                        policy.maxAttempts(),
                        policy.window());
    }

    private static String tagged(String image) {
        boolean bare =
                !image.isEmpty()
                        && image.indexOf('@') < 0
                        && image.indexOf(':', image.lastIndexOf('/') + 1) < 0;
        return bare ? image + ":latest" : image;
    }

    /// Whether both specs are equal apart from the credentials.
    public boolean asksForTheSameAs(ServiceSpec other) {
        return equals(other.withRegistryAuth(registryAuth));
    }

    /// When it runs, if it is a job that has a schedule.
    public Optional<Schedule> schedule() {
        return mode.isJob() ? settings.schedule().find() : Optional.empty();
    }

    /// How it is scaled by its load, if it is.
    public Optional<Autoscale> autoscale() {
        try {
            return checkAutoscale();
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // an older manager has stored it unchecked
        }
    }

    /// @throws IllegalArgumentException if its scaling policy is malformed, or does not fit its mode or resources
    public Optional<Autoscale> checkAutoscale() {
        return settings.scaling()
                .checked()
                .map(policy -> policy.resolve(replicated(), cpus(), memory()));
    }

    /// Whether it asks for routes, even malformed ones.
    public boolean hasRoutes() {
        return settings.routing().isGiven();
    }

    public Optional<Routing> routing() {
        return settings.routing().find();
    }

    public List<Route> routes() {
        return routing().map(Routing::routes).orElse(List.of());
    }

    /// What it backs up and how, if it is a valid backup job.
    public Optional<BackupSettings> backup() {
        return settings.backupVolume().filter(_ -> exec()).flatMap(_ -> settings.backup().find());
    }

    public Claims claims() {
        return settings.claims();
    }

    public ServiceSpec withClaims(Claims other) {
        return withSettings(settings.withClaims(other));
    }

    private Autoscale.Grant cpus() {
        return new Autoscale.Grant(task.reservations().nanoCpus(), task.limits().nanoCpus());
    }

    private Autoscale.Grant memory() {
        return new Autoscale.Grant(task.reservations().memoryBytes(), task.limits().memoryBytes());
    }

    public boolean replicated() {
        return mode instanceof ServiceMode.Replicated;
    }

    /// 0 unless it is replicated.
    public long replicas() {
        return mode instanceof ServiceMode.Replicated(long replicas) ? replicas : 0;
    }

    /// With its replicas within the bounds of its scaling by load, if it has one.
    public ServiceSpec bounded() {
        return withBounded(replicas());
    }

    /// This spec as a rollback restores it: if it is scaled by load, today's load counts and not that of its time.
    public ServiceSpec restoredOver(ServiceSpec present) {
        return (replicas() == 0 || present.replicas() == 0 ? this : withBounded(present.replicas()))
                .withRunState(present.runState())
                .withLoginOf(present)
                .keepingRotationsOf(present);
    }

    /// A rotation of a stored secret is a forced update. Taking that back would keep the containers that still have the old value.
    public ServiceSpec keepingRotationsOf(ServiceSpec present) {
        return task.forceUpdate() < present.task.forceUpdate()
                        && SecretReferences.applyTo(container())
                ? withTask(task.withForceUpdate(present.task.forceUpdate()))
                : this;
    }

    /// The name of its stack or Compose project; empty if it has none.
    public String project() {
        return labels().getOrDefault(StackLabel.NAME, "");
    }

    /// This earlier spec with the service's current login, if both pull from the same repository. Its own login may have expired.
    public ServiceSpec withLoginOf(ServiceSpec present) {
        return present.registryAuth != null
                        && !Objects.equals(present.registryAuth, registryAuth)
                        && ImageName.repository(image())
                                .equals(ImageName.repository(present.image()))
                ? withRegistryAuth(present.registryAuth)
                : this;
    }

    private ServiceSpec withBounded(long replicas) {
        return autoscale()
                .map(scale -> withMode(new ServiceMode.Replicated(scale.bounded(replicas))))
                .orElse(this);
    }

    /// Whether its tasks stay with their volumes. Those of a global service do so anyway.
    public boolean hasClaims() {
        return claims().declared() && !mode.isPerNode();
    }

    /// The volumes with which the task of a slot stays.
    public List<String> claims(long slot) {
        return hasClaims()
                ? claims().volumes().stream()
                        .map(volume -> ClaimLabel.filled(volume, name, slot))
                        .distinct()
                        .toList()
                : List.of();
    }

    public ServiceSpec withEndpoint(@Nullable EndpointSpec other) {
        return new ServiceSpec(
                name, settings, task, mode, update, rollback, other, registryAuth, dialect());
    }

    public ServiceSpec withPorts(List<PortConfig> ports) {
        return withEndpoint(new EndpointSpec(endpointMode(), ports));
    }

    public List<PrivatePort> privatePorts() {
        return container().privatePorts();
    }

    public ServiceSpec withPrivatePorts(List<PrivatePort> ports) {
        return changeContainer(container -> container.privatePorts(ports));
    }

    public ServiceSpec changeTask(UnaryOperator<TaskSpec> change) {
        return withTask(change.apply(task));
    }

    public ServiceSpec changeContainer(UnaryOperator<ContainerSpecBuilder> change) {
        return withTask(task.withContainer(change.apply(container().change()).build()));
    }

    /// Replaces what {@link #command} returns.
    public ServiceSpec withCommand(List<String> words) {
        return changeContainer(
                container -> exec() ? container.command(words) : container.args(words));
    }

    public ServiceSpec withReplicas(long count) {
        return withMode(new ServiceMode.Replicated(count));
    }

    public ServiceSpec withConstraints(List<String> constraints) {
        return withTask(task.withPlacement(task.placement().withConstraints(constraints)));
    }

    public ServiceSpec withLabel(String key, String value) {
        var changed = new HashMap<>(labels());
        changed.put(key, value);
        return withLabels(changed);
    }

    public ServiceSpec withoutLabel(String key) {
        var changed = new HashMap<>(labels());
        changed.remove(key);
        return withLabels(changed);
    }

    public RunState runState() {
        return settings.runState();
    }

    public ServiceSpec withRunState(RunState other) {
        return withLabels(other.applyTo(labels()));
    }

    public boolean stopped() {
        return runState().stopped();
    }

    /// The update that starts all tasks again, in the same containers where {@link ContainerReuse} allows it.
    public ServiceSpec restarted() {
        return withRunState(runState().restart(null));
    }

    /// The update that replaces all tasks, or runs a job again.
    public ServiceSpec forceUpdated() {
        return withTask(task.withForceUpdate(task.forceUpdate() + 1));
    }

    /// Refers to networks by name. The cluster stores ids where clients send names.
    ///
    /// @param names by id
    public ServiceSpec withNetworkNames(Map<String, String> names) {
        return withTask(
                task.withNetworks(
                        task.networks().stream()
                                .map(each ->
                                        new NetworkAttachmentConfig(
                                                names.getOrDefault(each.target(), each.target()),
                                                each.aliases(),
                                                each.driverOptions()))
                                .toList()));
    }

    /// An autoscaled service keeps its current replicas, within its bounds: the number in its spec is only the initial
    /// one. Zero on either side is never a result of autoscaling.
    public ServiceSpec keepingScaled(long current) {
        return withBounded(replicas() == 0 || current == 0 ? replicas() : current);
    }

    /// @throws IllegalArgumentException if its labels describe invalid routes, or routes that cannot reach it
    public void checkRoutes() {
        if (settings.routing().checked().isEmpty()) {
            return;
        }

        if (job() || endpointMode() != EndpointMode.VIP || !usesClusterNetwork()) {
            throw new IllegalArgumentException(
                    "a route needs a service that is not a job, uses endpoint mode vip and is attached to a cluster network");
        }
    }

    /// Whether it is attached to one of the cluster's networks.
    public boolean usesClusterNetwork() {
        return task.networks().stream()
                .anyMatch(each -> !NetworkAttachmentConfig.ON_EVERY_NODE.contains(each.target()));
    }

    /// Whether its published ports use the ingress network. Those of containers do, except on the networks `host` and `none`.
    public boolean usesIngress() {
        return endpoint != null
                && task.runtime() == TaskRuntime.CONTAINER
                && endpoint.ports().stream().anyMatch(port -> port.mode() == PublishMode.INGRESS)
                && task.networks().stream()
                        .noneMatch(each ->
                                each.target().equals("host") || each.target().equals("none"));
    }

    /// This spec as the successor of a service's current one. Autoscaled replicas stay, and the counter that forces new tasks never decreases.
    /// A stopped service is started, unless this spec is stopped too.
    public ServiceSpec deployedOver(ServiceSpec live) {
        RunState state = live.runState();
        if (runState().isRestartOf(state)) {
            state = state.restart(null);
        } else if ((state.stopped() && !stopped()) || runState().isStartOf(state)) {
            state = state.start();
        }
        return keepingScaled(live.replicas())
                .withRunState(state)
                .changeTask(own ->
                        own.withForceUpdate(
                                Math.max(own.forceUpdate(), live.task().forceUpdate())));
    }

    /// @param ids gives the ID of a secret or config by its name
    public ServiceSpec withFileIds(BiFunction<FileKind, String, String> ids) {
        return changeContainer(container ->
                container
                        .secrets(
                                container().secrets().stream()
                                        .map(each ->
                                                each.withId(
                                                        ids.apply(FileKind.SECRET, each.name())))
                                        .toList())
                        .configs(
                                container().configs().stream()
                                        .map(each ->
                                                each.withId(
                                                        ids.apply(FileKind.CONFIG, each.name())))
                                        .toList()));
    }
}
