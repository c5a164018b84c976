package belt.client;

import java.util.Arrays;

/// The fields of a service's spec, and where each stands in the API's JSON. Flags, compose files, `belt.yaml` and plans name
/// fields by these.
public enum ServiceField {
    NAME("name", "Name"),
    LABELS("labels", "Labels"),
    MODE("mode", "Mode"),
    UPDATE("update_config", "UpdateConfig"),
    ROLLBACK("rollback_config", "RollbackConfig"),
    ENDPOINT_MODE("endpoint_mode", "EndpointSpec", "Mode"),
    PORTS("ports", "EndpointSpec", "Ports"),
    RUNTIME("runtime", task("Runtime")),
    MEMORY("memory", task("Resources", "Limits", "MemoryBytes")),
    CPUS("cpus", task("Resources", "Limits", "NanoCPUs")),
    PIDS("pids", task("Resources", "Limits", "Pids")),
    RESERVATIONS("reservations", task("Resources", "Reservations")),
    RESTART("restart_policy", task("RestartPolicy")),
    CONSTRAINTS("constraints", task("Placement", "Constraints")),
    PREFERENCES("preferences", task("Placement", "Preferences")),
    MAX_REPLICAS("max_replicas_per_node", task("Placement", "MaxReplicas")),
    PLATFORMS("platforms", task("Placement", "Platforms")),
    LOG_DRIVER("logging", task("LogDriver")),
    NETWORKS("networks", task("Networks")),
    FORCE_UPDATE("force_update", task("ForceUpdate")),
    IMAGE("image", container("Image")),
    CONTAINER_LABELS("container_labels", container("Labels")),
    ENTRYPOINT("entrypoint", container("Command")),
    ARGUMENTS("command", container("Args")),
    HOSTNAME("hostname", container("Hostname")),
    ENV("env", container("Env")),
    WORKING_DIR("working_dir", container("Dir")),
    USER("user", container("User")),
    GROUPS("groups", container("Groups")),
    TTY("tty", container("TTY")),
    OPEN_STDIN("stdin_open", container("OpenStdin")),
    READ_ONLY("read_only", container("ReadOnly")),
    STOP_SIGNAL("stop_signal", container("StopSignal")),
    STOP_GRACE_PERIOD("stop_grace_period", container("StopGracePeriod")),
    INIT("init", container("Init")),
    HOSTS("extra_hosts", container("Hosts")),
    MOUNTS("volumes", container("Mounts")),
    SECRETS("secrets", container("Secrets")),
    CONFIGS("configs", container("Configs")),
    HEALTHCHECK("healthcheck", container("Healthcheck")),
    DNS("dns", container("DNSConfig")),
    SYSCTLS("sysctls", container("Sysctls")),
    CAP_ADD("cap_add", container("CapabilityAdd")),
    CAP_DROP("cap_drop", container("CapabilityDrop")),
    ULIMITS("ulimits", container("Ulimits")),
    ISOLATION("isolation", container("Isolation")),
    OOM_SCORE_ADJ("oom_score_adj", container("OomScoreAdj")),
    PRIVILEGES("privileges", container("Privileges"));

    private final String key;

    @SuppressWarnings("ImmutableEnumChecker") // never changed, and only copies leave
    private final String[] path;

    ServiceField(String key, String... path) {
        this.key = key;
        this.path = path;
    }

    /// Its name in plans, and in the labels that remember what a file has set.
    public String key() {
        return key;
    }

    /// Its place in a spec, or that of a member below it.
    public String[] path(String... below) {
        return joined(path, below);
    }

    /// The place of what all tasks of a service have in common, or of a member below it.
    public static String[] task(String... below) {
        return joined(new String[] {"TaskTemplate"}, below);
    }

    /// The place of their container or process, or of a member below it.
    public static String[] container(String... below) {
        return joined(task("ContainerSpec"), below);
    }

    private static String[] joined(String[] first, String[] rest) {
        String[] all = Arrays.copyOf(first, first.length + rest.length);
        System.arraycopy(rest, 0, all, first.length, rest.length);
        return all;
    }
}
