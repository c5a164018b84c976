package belt.spec;

import belt.model.ContainerSpec;
import belt.model.EndpointSpec;
import belt.model.ServiceSpec;
import belt.model.TaskSpec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The settings of a service, as the units in which specs are compared and merged.
public enum ServiceField {
    NAME("name"),
    LABELS("labels", "deploy.labels"),
    MODE("mode", "deploy.mode"),
    UPDATE("update_config", "deploy.update_config"),
    ROLLBACK("rollback_config", "deploy.rollback_config"),
    ENDPOINT_MODE("endpoint_mode", "deploy.endpoint_mode"),
    PORTS("ports"),
    PRIVATE_PORTS("private_ports", "ports"),
    RUNTIME("runtime"),
    MEMORY("memory", "deploy.resources.limits.memory"),
    CPUS("cpus", "deploy.resources.limits.cpus"),
    PIDS("pids", "deploy.resources.limits.pids"),
    RESERVATIONS("reservations", "deploy.resources.reservations"),
    RESTART("restart_policy", "deploy.restart_policy"),
    CONSTRAINTS("constraints", "deploy.placement.constraints"),
    PREFERENCES("preferences", "deploy.placement.preferences"),
    MAX_REPLICAS("max_replicas_per_node", "deploy.placement.max_replicas_per_node"),
    PLATFORMS("platforms", "platform"),
    LOG_DRIVER("logging"),
    NETWORKS("networks"),
    FORCE_UPDATE("force_update", "forced restarts"),
    IMAGE("image"),
    CONTAINER_LABELS("container_labels", "labels"),
    ENTRYPOINT("entrypoint"),
    ARGUMENTS("command"),
    HOSTNAME("hostname"),
    ENV("env", "environment"),
    WORKING_DIR("working_dir"),
    USER("user"),
    GROUPS("groups", "group_add"),
    TTY("tty"),
    OPEN_STDIN("stdin_open"),
    READ_ONLY("read_only"),
    STOP_SIGNAL("stop_signal"),
    STOP_GRACE_PERIOD("stop_grace_period"),
    INIT("init"),
    HOSTS("extra_hosts"),
    MOUNTS("volumes"),
    PROJECT_MOUNTS("project_files", "bind content"),
    SECRETS("secrets"),
    CONFIGS("configs"),
    HEALTHCHECK("healthcheck"),
    DNS("dns"),
    SYSCTLS("sysctls"),
    CAP_ADD("cap_add"),
    CAP_DROP("cap_drop"),
    ULIMITS("ulimits"),
    ISOLATION("isolation"),
    OOM_SCORE_ADJ("oom_score_adj"),
    PRIVILEGES("privileges", "security_opt"),
    DOMAINNAME("domainname"),
    PRIVILEGED("privileged"),
    PID_MODE("pid"),
    IPC_MODE("ipc"),
    DEVICES("devices"),
    DEVICE_REQUESTS("gpus"),
    OCI_RUNTIME("oci_runtime", "runtime"),
    SELINUX_RELABEL("selinux_relabel", "volumes.bind.selinux"),
    TASK_OPTIONS("task_options", "behaviour"),
    IMAGE_VOLUMES("image_volumes", "image volume"),
    INHERITED_PORTS("inherited_ports", "ports kept public"),
    NETWORK_SERVICE("network_mode", "shared network stack"),
    DIALECT("dialect");

    private final String key;
    private final String label;

    ServiceField(String key) {
        this(key, key);
    }

    ServiceField(String key, String label) {
        this.key = key;
        this.label = label;
    }

    /// Its name in the stored label that records what a file has set. It must not change.
    public String key() {
        return key;
    }

    /// What plans show: its path in a compose file, or a description if it has none.
    public String label() {
        return label;
    }

    /// Whether both specs have the same value after {@link ServiceDefaults#normalize}.
    public boolean isSame(ServiceSpec a, ServiceSpec b) {
        return Objects.equals(
                value(ServiceDefaults.normalize(a)), value(ServiceDefaults.normalize(b)));
    }

    /// Whether the spec has a value for it, even one that only spells out the default.
    public boolean isSet(ServiceSpec spec) {
        return !Objects.equals(value(spec), value(ServiceSpec.ofImage("", "")));
    }

    @Nullable Object value(ServiceSpec spec) {
        ContainerSpec container = spec.container();
        return switch (this) {
            case NAME -> spec.name();
            case LABELS -> spec.labels();
            case MODE -> spec.mode();
            case UPDATE -> spec.update();
            case ROLLBACK -> spec.rollback();
            case ENDPOINT_MODE -> spec.endpointMode();
            case PORTS -> spec.ports();
            case PRIVATE_PORTS -> spec.privatePorts();
            case RUNTIME -> spec.task().runtime();
            case MEMORY -> spec.task().limits().memoryBytes();
            case CPUS -> spec.task().limits().nanoCpus();
            case PIDS -> spec.task().limits().pids();
            case RESERVATIONS -> spec.task().reservations();
            case RESTART -> spec.task().restart();
            case CONSTRAINTS -> spec.task().placement().constraints();
            case PREFERENCES -> spec.task().placement().spreadOver();
            case MAX_REPLICAS -> spec.task().placement().maxReplicas();
            case PLATFORMS -> spec.task().placement().platforms();
            case LOG_DRIVER -> spec.task().logDriver();
            case NETWORKS -> spec.task().networks();
            case FORCE_UPDATE -> spec.task().forceUpdate();
            case IMAGE -> container.image();
            case CONTAINER_LABELS -> container.labels();
            case ENTRYPOINT -> container.command();
            case ARGUMENTS -> container.args();
            case HOSTNAME -> container.hostname();
            case ENV -> container.env();
            case WORKING_DIR -> container.dir();
            case USER -> container.user();
            case GROUPS -> container.groups();
            case TTY -> container.tty();
            case OPEN_STDIN -> container.openStdin();
            case READ_ONLY -> container.readOnly();
            case STOP_SIGNAL -> container.stopSignal();
            case STOP_GRACE_PERIOD -> container.stopGracePeriod();
            case INIT -> container.init();
            case HOSTS -> container.hosts();
            case MOUNTS -> container.mounts();
            case PROJECT_MOUNTS -> container.projectMounts();
            case SECRETS -> container.secrets();
            case CONFIGS -> container.configs();
            case HEALTHCHECK -> container.healthcheck();
            case DNS -> container.dns();
            case SYSCTLS -> container.sysctls();
            case CAP_ADD -> container.capabilityAdd();
            case CAP_DROP -> container.capabilityDrop();
            case ULIMITS -> container.ulimits();
            case ISOLATION -> container.isolation();
            case OOM_SCORE_ADJ -> container.oomScoreAdj();
            case PRIVILEGES -> container.privileges();
            case DOMAINNAME -> container.domainname();
            case PRIVILEGED -> container.privileged();
            case PID_MODE -> container.pidMode();
            case IPC_MODE -> container.ipcMode();
            case DEVICES -> container.devices();
            case DEVICE_REQUESTS -> container.deviceRequests();
            case OCI_RUNTIME -> container.ociRuntime();
            case SELINUX_RELABEL -> container.selinuxRelabel();
            case TASK_OPTIONS -> container.taskOptions();
            case IMAGE_VOLUMES -> container.imageVolumes();
            case INHERITED_PORTS -> container.inheritedPorts();
            case NETWORK_SERVICE -> container.networkService();
            case DIALECT -> spec.dialect();
        };
    }

    /// Returns `to` with the value that `from` has.
    public ServiceSpec copy(ServiceSpec from, ServiceSpec to) {
        TaskSpec task = to.task();
        ContainerSpec source = from.container();
        return switch (this) {
            case NAME -> to.withName(from.name());
            case DIALECT -> to.withDialect(from.dialect());
            case LABELS -> to.withLabels(from.labels());
            case MODE -> to.withMode(from.mode());
            case UPDATE -> to.withUpdate(from.update());
            case ROLLBACK -> to.withRollback(from.rollback());
            case ENDPOINT_MODE ->
                    to.withEndpoint(new EndpointSpec(from.endpointMode(), to.ports()));
            case PORTS -> to.withPorts(from.ports());
            case PRIVATE_PORTS -> to.withPrivatePorts(from.privatePorts());
            case RUNTIME -> to.withTask(task.withRuntime(from.task().runtime()));
            case MEMORY ->
                    to.withTask(
                            task.withLimits(
                                    task.limits()
                                            .withMemoryBytes(from.task().limits().memoryBytes())));
            case CPUS ->
                    to.withTask(
                            task.withLimits(
                                    task.limits().withNanoCpus(from.task().limits().nanoCpus())));
            case PIDS ->
                    to.withTask(
                            task.withLimits(task.limits().withPids(from.task().limits().pids())));
            case RESERVATIONS -> to.withTask(task.withReservations(from.task().reservations()));
            case RESTART -> to.withTask(task.withRestart(from.task().restart()));
            case CONSTRAINTS ->
                    to.withTask(
                            task.withPlacement(
                                    task.placement()
                                            .withConstraints(
                                                    from.task().placement().constraints())));
            case PREFERENCES ->
                    to.withTask(
                            task.withPlacement(
                                    task.placement()
                                            .withSpreadOver(from.task().placement().spreadOver())));
            case MAX_REPLICAS ->
                    to.withTask(
                            task.withPlacement(
                                    task.placement()
                                            .withMaxReplicas(
                                                    from.task().placement().maxReplicas())));
            case PLATFORMS ->
                    to.withTask(
                            task.withPlacement(
                                    task.placement()
                                            .withPlatforms(from.task().placement().platforms())));
            case LOG_DRIVER -> to.withTask(task.withLogDriver(from.task().logDriver()));
            case NETWORKS -> to.withTask(task.withNetworks(from.task().networks()));
            case FORCE_UPDATE -> to.withTask(task.withForceUpdate(from.task().forceUpdate()));
            case IMAGE -> to.changeContainer(c -> c.image(source.image()));
            case CONTAINER_LABELS -> to.changeContainer(c -> c.labels(source.labels()));
            case ENTRYPOINT -> to.changeContainer(c -> c.command(source.command()));
            case ARGUMENTS -> to.changeContainer(c -> c.args(source.args()));
            case HOSTNAME -> to.changeContainer(c -> c.hostname(source.hostname()));
            case ENV -> to.changeContainer(c -> c.env(source.env()));
            case WORKING_DIR -> to.changeContainer(c -> c.dir(source.dir()));
            case USER -> to.changeContainer(c -> c.user(source.user()));
            case GROUPS -> to.changeContainer(c -> c.groups(source.groups()));
            case TTY -> to.changeContainer(c -> c.tty(source.tty()));
            case OPEN_STDIN -> to.changeContainer(c -> c.openStdin(source.openStdin()));
            case READ_ONLY -> to.changeContainer(c -> c.readOnly(source.readOnly()));
            case STOP_SIGNAL -> to.changeContainer(c -> c.stopSignal(source.stopSignal()));
            case STOP_GRACE_PERIOD ->
                    to.changeContainer(c -> c.stopGracePeriod(source.stopGracePeriod()));
            case INIT -> to.changeContainer(c -> c.init(source.init()));
            case HOSTS -> to.changeContainer(c -> c.hosts(source.hosts()));
            case MOUNTS -> to.changeContainer(c -> c.mounts(source.mounts()));
            case PROJECT_MOUNTS -> to.changeContainer(c -> c.projectMounts(source.projectMounts()));
            case SECRETS -> to.changeContainer(c -> c.secrets(source.secrets()));
            case CONFIGS -> to.changeContainer(c -> c.configs(source.configs()));
            case HEALTHCHECK -> to.changeContainer(c -> c.healthcheck(source.healthcheck()));
            case DNS -> to.changeContainer(c -> c.dns(source.dns()));
            case SYSCTLS -> to.changeContainer(c -> c.sysctls(source.sysctls()));
            case CAP_ADD -> to.changeContainer(c -> c.capabilityAdd(source.capabilityAdd()));
            case CAP_DROP -> to.changeContainer(c -> c.capabilityDrop(source.capabilityDrop()));
            case ULIMITS -> to.changeContainer(c -> c.ulimits(source.ulimits()));
            case ISOLATION -> to.changeContainer(c -> c.isolation(source.isolation()));
            case OOM_SCORE_ADJ -> to.changeContainer(c -> c.oomScoreAdj(source.oomScoreAdj()));
            case PRIVILEGES -> to.changeContainer(c -> c.privileges(source.privileges()));
            case DOMAINNAME -> to.changeContainer(c -> c.domainname(source.domainname()));
            case PRIVILEGED -> to.changeContainer(c -> c.privileged(source.privileged()));
            case PID_MODE -> to.changeContainer(c -> c.pidMode(source.pidMode()));
            case IPC_MODE -> to.changeContainer(c -> c.ipcMode(source.ipcMode()));
            case DEVICES -> to.changeContainer(c -> c.devices(source.devices()));
            case DEVICE_REQUESTS ->
                    to.changeContainer(c -> c.deviceRequests(source.deviceRequests()));
            case OCI_RUNTIME -> to.changeContainer(c -> c.ociRuntime(source.ociRuntime()));
            case SELINUX_RELABEL ->
                    to.changeContainer(c -> c.selinuxRelabel(source.selinuxRelabel()));
            case TASK_OPTIONS -> to.changeContainer(c -> c.taskOptions(source.taskOptions()));
            case IMAGE_VOLUMES -> to.changeContainer(c -> c.imageVolumes(source.imageVolumes()));
            case NETWORK_SERVICE ->
                    to.changeContainer(c -> c.networkService(source.networkService()));
            case INHERITED_PORTS ->
                    to.changeContainer(c -> c.inheritedPorts(source.inheritedPorts()));
        };
    }
}
