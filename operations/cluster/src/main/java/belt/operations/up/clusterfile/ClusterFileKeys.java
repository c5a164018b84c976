package belt.operations.up.clusterfile;

import belt.model.state.GroupPolicy;
import belt.operations.workspace.cluster.PoolRequest;
import belt.operations.workspace.file.Key;
import belt.operations.workspace.file.ValueType.Basic;
import belt.operations.workspace.file.ValueType.Choice;
import belt.operations.workspace.file.ValueType.ComposeService;
import belt.operations.workspace.file.ValueType.ListOf;
import belt.operations.workspace.file.ValueType.MapOf;
import belt.operations.workspace.file.ValueType.OneOf;
import belt.operations.workspace.file.ValueType.Range;
import belt.operations.workspace.file.ValueType.Section;
import java.util.List;

/// Defines the keys of `belt.yaml`. Error messages list the keys of a section in this order.
public final class ClusterFileKeys {
    public static final String DEFAULT_PROVIDER = "local";

    public static final String ENVIRONMENTS = "environments";
    static final String VARIABLES = "variables";
    static final String ENV_FILE = "env_file";
    static final String PROJECT_NAME = "project_name";
    static final String COMPOSE_FILES = "compose_files";

    /// The keys that define variables.
    static final List<String> SOURCES = List.of(VARIABLES, ENV_FILE, ENVIRONMENTS);

    /// The keys that other commands than `belt up` follow too.
    public static final List<String> SETTINGS =
            List.of(VARIABLES, ENV_FILE, PROJECT_NAME, COMPOSE_FILES, ENVIRONMENTS);

    /// The keys that tell those commands which cluster and project the settings belong to.
    static final List<String> TARGET = List.of("cluster", "project", "stack", "compose");

    static final Choice ROLE = Choice.of("manager", "worker");
    static final Choice AVAILABILITY = Choice.of("active", "pause", "drain");
    static final Choice RUNTIME = Choice.of("docker", "exec");
    static final Choice MODE = Choice.of("replicated", "global");
    static final Choice CONTROLLER = Choice.of("service", "foreground");
    static final Choice WEBHOOK_FORMAT = Choice.of("json", "slack", "ntfy");
    static final Range REPLICAS = new Range(0, 1_000_000);
    static final Range REPLACEMENTS = new Range(0, 1000);

    static final Range KERNEL_NODES = new Range(0, 1_000_000);
    private static final ListOf STRINGS = new ListOf(Basic.STRING);

    static final Section ENGINE =
            Section.of(
                    Key.optional("registry-mirrors", STRINGS, "URLs of registry mirrors"),
                    Key.optional(
                            "insecure-registries",
                            STRINGS,
                            "Registries that the engine may use without verified TLS"),
                    Key.optional(
                            "storage-driver", Basic.STRING, "Storage driver, such as `overlay2`"),
                    Key.optional("labels", Basic.PAIRS, "Engine labels"),
                    Key.optional(
                            "env",
                            Basic.PAIRS,
                            "The variables `HTTP_PROXY`, `HTTPS_PROXY`, and `NO_PROXY`"),
                    Key.optional(
                            "options", new MapOf(Basic.ANY), "Any other key of `daemon.json`"));

    static final Section MACHINE =
            Section.of(
                    Key.required(
                            "name",
                            Basic.STRING,
                            "A name, or a pattern such as `worker[1:9]`; see `belt help selectors`"),
                    Key.optional(
                            "min",
                            Basic.COUNT,
                            "Minimum size of an [autoscaled group](autoscale.md#cluster-autoscaling); 0 if only `max` is set"),
                    Key.optional(
                            "max",
                            Basic.COUNT,
                            "Maximum size of an autoscaled group; the number of names if only `min` is set"),
                    Key.optional(
                                    "role",
                                    ROLE,
                                    "Role of the nodes; use 3 or 5 managers for high availability")
                            .withDefault("worker"),
                    Key.optional(
                            "availability",
                            AVAILABILITY,
                            "Whether the nodes [receive tasks](belt-yaml.md#availability)"),
                    Key.optional(
                            "size",
                            Basic.STRING,
                            "Memory, such as `512mb`, or an instance type; by default, the provider's `size` or `instance-type` option if you set it or its environment variable, or else `1gb`"),
                    Key.optional(
                            "provider",
                            Basic.STRING,
                            "Overrides the default provider; see [multiple providers](sites.md)"),
                    Key.optional("region", Basic.STRING, "The provider's name for the region"),
                    Key.optional(
                            "image", Basic.STRING, "The provider's name for the machine image"),
                    Key.optional(
                            "os",
                            Basic.STRING,
                            "[Distribution](systems.md) to assume for an unrecognized OS, such as `debian:12`"),
                    Key.optional(
                                    "engine",
                                    new OneOf(Basic.BOOLEAN, ENGINE),
                                    "[Engine options](belt-yaml.md#docker-engine-options); `false` skips Docker Engine, so the nodes run only exec services")
                            .withDefault("true"),
                    Key.optional("labels", Basic.PAIRS, "Node labels for placement constraints"),
                    Key.optional(
                            "options", Basic.PAIRS, "Options of the [provider](providers.md)"));

    /// These keys keep their meaning where Compose has a key of the same name.
    static final Section SERVICE =
            Section.of(
                    Key.optional(
                            "image",
                            Basic.STRING,
                            "Container image; required unless the runtime is `exec`"),
                    Key.optional(
                            "command",
                            new OneOf(Basic.STRING, STRINGS),
                            "Overrides the image's command; a string is split as in a shell"),
                    Key.optional(
                                    "runtime",
                                    RUNTIME,
                                    "`exec` runs `command` as a [plain process](exec-runtime.md)")
                            .withDefault("docker"),
                    Key.optional("replicas", REPLICAS, "Number of tasks").withDefault(1),
                    Key.optional("mode", MODE, "`global` runs one task on each node")
                            .withDefault("replicated"),
                    Key.optional(
                            "ports",
                            new ListOf(new OneOf(Basic.STRING, new MapOf(Basic.ANY))),
                            "`PUBLISHED:TARGET[/PROTOCOL][@host]`, or any form that Compose accepts; `@host` bypasses the routing mesh"),
                    Key.optional("env", Basic.PAIRS, "Environment variables"),
                    Key.optional(
                            "constraints",
                            STRINGS,
                            "Placement constraints, such as `node.role==worker`"),
                    Key.optional("labels", Basic.PAIRS, "Service labels, not container labels"),
                    Key.optional("memory", Basic.SIZE, "Memory limit per task"),
                    Key.optional("cpus", Basic.NUMBER, "CPU limit per task"));

    static final Section PROXY =
            Section.of(
                    Key.optional(
                            "trusted_proxies",
                            STRINGS,
                            "IP addresses or ranges of HTTP proxies, such as the ranges that your CDN publishes"),
                    Key.optional(
                            "proxy_protocol",
                            STRINGS,
                            "IP addresses or ranges of TCP load balancers that send a PROXY protocol header"),
                    Key.optional(
                                    "access_log",
                                    Basic.BOOLEAN,
                                    "Whether to [log every request](https.md#access-logs)")
                            .withDefault("false"));

    static final Section KERNEL =
            Section.of(
                    Key.optional(
                                    "automatic",
                                    Basic.BOOLEAN,
                                    "Whether the profile follows the numbers of nodes and tasks")
                            .withDefault("true"),
                    Key.optional(
                                    "nodes",
                                    KERNEL_NODES,
                                    "Keep the profile large enough for this many nodes; 0 sets no floor")
                            .withDefault(0),
                    Key.optional(
                            "minimums",
                            new MapOf(Basic.COUNT),
                            "Lowest values of single settings, by sysctl key"));

    static final Section AUTOSCALE =
            Section.of(
                    Key.optional("controller", CONTROLLER, "Where the autoscaler runs")
                            .withDefault("foreground"),
                    Key.optional(
                            "budget",
                            Basic.STRING,
                            "Spending limit in US dollars: `200/month`, `0.5/hour`, or `none`; required unless all autoscaled groups are `local`"),
                    Key.optional(
                                    "replacements",
                                    REPLACEMENTS,
                                    "Maximum number of failed machines to remove per hour")
                            .withDefault(GroupPolicy.NONE.replacements()),
                    Key.optional(
                                    "down",
                                    Basic.DURATION,
                                    "How long a node can be down before it is replaced, if its machine is still running")
                            .withDefault(GroupPolicy.NONE.down()),
                    Key.optional(
                                    "idle",
                                    Basic.DURATION,
                                    "How long a machine must be idle before it is removed")
                            .withDefault(GroupPolicy.NONE.idle()));

    static final Section WEBHOOK =
            Section.of(
                    Key.required("url", Basic.STRING, "HTTP or HTTPS URL, or `${VARIABLE}`"),
                    Key.optional("format", WEBHOOK_FORMAT, "Format of the notifications")
                            .withDefault("json"));

    static final Section ALERTS =
            Section.of(
                    Key.optional("webhooks", new MapOf(WEBHOOK), "Webhooks to notify, by name"),
                    Key.optional(
                            "heartbeat",
                            Basic.STRING,
                            "URL of an outside monitor that the leader calls regularly, or `${VARIABLE}`"));

    public static final Section ROOT =
            Section.of(
                    Key.required(
                            "cluster",
                            Basic.STRING,
                            "Name of the cluster and of its directory, `.belt/NAME`"),
                    Key.optional(
                                    "provider",
                                    Basic.STRING,
                                    "Default [provider](providers.md) for all machines")
                            .withDefault(DEFAULT_PROVIDER),
                    Key.required(
                            "machines",
                            new ListOf(MACHINE),
                            "[Groups of identical machines](belt-yaml.md#machines)"),
                    Key.optional(
                            "services",
                            new MapOf(new ComposeService(SERVICE)),
                            "[Services](belt-yaml.md#services), by name"),
                    Key.optional(
                            "stack",
                            STRINGS,
                            "[Stack files](belt-yaml.md#deploy-a-compose-project) to deploy"),
                    Key.optional("compose", STRINGS, "Alias of `stack`"),
                    Key.optional(
                            ProxyKeys.KEY,
                            PROXY,
                            "Settings of the [reverse proxy](https.md#behind-a-cdn-or-load-balancer)"),
                    Key.optional(
                            "project",
                            Basic.STRING,
                            "Directory of a [Compose project](belt-yaml.md#deploy-a-compose-project) to deploy"),
                    Key.optional(
                            PROJECT_NAME,
                            Basic.STRING,
                            "Name of the project or stack; overrides `name` in the Compose files"),
                    Key.optional(
                            COMPOSE_FILES,
                            STRINGS,
                            "The project's Compose files, instead of the default ones; implies `project: .`"),
                    Key.optional(
                            VARIABLES,
                            new MapOf(Basic.ANY),
                            "[Variables](templates.md#variables) for this file and the Compose files"),
                    Key.optional(
                            ENV_FILE,
                            STRINGS,
                            "Files to read [variables](templates.md#variables) from, instead of `.env`"),
                    Key.optional(
                            ENVIRONMENTS,
                            new MapOf(Basic.ANY),
                            "[Environments](templates.md#environments), by name; each can have any of the other keys"),
                    Key.optional(
                            EngineKeys.KEY,
                            ENGINE,
                            "[Docker Engine options](belt-yaml.md#docker-engine-options) for all machines"),
                    Key.optional(
                            KernelKeys.KEY,
                            KERNEL,
                            "[Kernel settings](systems.md#kernel-tuning) for all nodes"),
                    Key.optional(
                            GroupKeys.KEY,
                            AUTOSCALE,
                            "Settings of [cluster autoscaling](autoscale.md#cluster-autoscaling)"),
                    Key.optional(AlertEntry.KEY, ALERTS, "Where to send [alerts](alerts.md)"),
                    Key.optional(
                            DnsEntry.KEY,
                            new OneOf(DnsKeys.RFC_2136, DnsKeys.CLOUDFLARE),
                            "[Managed DNS records](dns.md)"),
                    Key.optional(
                            PoolRequest.KEY,
                            STRINGS,
                            "[Address ranges](networks.md#address-pools) for overlay networks; cannot be changed later"),
                    Key.optional(
                                    PoolRequest.MASK_KEY,
                                    new Range(PoolRequest.MIN_MASK, PoolRequest.MAX_MASK),
                                    "Subnet size; with 24, large clusters get larger subnets; cannot be changed later")
                            .withDefault(PoolRequest.DEFAULT_MASK));

    /// An entry under `environments`.
    public static final Section ENVIRONMENT =
            new Section(
                    ROOT.keys().stream()
                            .filter(key -> !key.name().equals(ENVIRONMENTS))
                            .map(key -> Key.optional(key.name(), key.type(), key.description()))
                            .toList());

    private ClusterFileKeys() {}

    /// Whether a top-level key applies to the whole cluster, and so to every environment on it.
    static boolean describesCluster(String key) {
        return !SETTINGS.contains(key) && !TARGET.contains(key);
    }
}
