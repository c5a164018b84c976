package belt.provision.system;

import java.util.List;

/// Paths on a node: docs/design/contracts.md §1.
public final class NodePaths {
    public static final String BUNDLES = "/opt/belt";
    public static final String CURRENT = "/opt/belt/current";

    /// The build that another build of the same version has replaced, until the new one has started.
    public static final String REPLACED = "/opt/belt/.replaced";

    /// Names the last version that is known to work, until another build has proven itself. {@link #REPLACED} belongs to this version.
    public static final String FALLBACK = "/opt/belt/.fallback";

    /// Exists while a worker tries a build that it has installed by itself.
    public static final String ON_TRIAL = "/opt/belt/current/upgrade";

    /// Followed by a digest: an archive that the machine keeps for the other machines of its site.
    public static final String KEPT_ARCHIVE = "/opt/belt/.kept-";

    public static final String BELTD = "/opt/belt/current/bin/beltd";
    public static final String CONFIG_DIR = "/etc/belt";
    public static final String CONFIG = "/etc/belt/beltd.yaml";
    public static final String SUPERVISE = "/etc/belt/supervise";

    /// Checksum of the running daemon's configuration at its start.
    public static final String APPLIED = "/etc/belt/.applied";

    /// Kernel values from before belt's first change, `key=value`.
    public static final String SYSCTL_BEFORE = "/etc/belt/sysctl.before";

    /// Says that provisioning leaves the kernel values alone: the operator set the original ones.
    public static final String SYSCTL_OFF = "/etc/belt/sysctl.off";

    public static final String SYSCTL_DIR = "/etc/sysctl.d";
    public static final String SYSCTL = "/etc/sysctl.d/90-belt.conf";
    public static final String TLS_DIR = "/etc/belt/tls";
    public static final String TLS_CA = "/etc/belt/tls/ca.pem";
    public static final String TLS_REVOKED = "/etc/belt/tls/revoked-operators";
    public static final String TLS_SERVER = "/etc/belt/tls/server.pem";
    public static final String TLS_KEY = "/etc/belt/tls/server-key.pem";
    public static final String UNIT = "/etc/systemd/system/beltd.service";
    public static final String SCOPE_DIR = "/etc/systemd/system/docker-.scope.d";
    public static final String SCOPE_ORDER = SCOPE_DIR + "/belt.conf";
    public static final String ENGINE_DIR = "/etc/docker";
    public static final String ENGINE_CONFIG = "/etc/docker/daemon.json";

    /// The engine's next configuration, until the engine has accepted or refused it.
    public static final String ENGINE_CONFIG_NEXT = "/etc/belt/daemon.json.next";

    /// The operator's settings of the engine, for as long.
    public static final String ENGINE_OPTIONS = "/etc/belt/daemon.json.options";

    /// The engine options that a cluster file last applied.
    public static final String ENGINE_DECLARED = "/etc/belt/engine-options.json";

    public static final String ENGINE_UNIT_DIR = "/etc/systemd/system/docker.service.d";
    public static final String ENGINE_UNIT_PROXY = ENGINE_UNIT_DIR + "/belt-proxy.conf";

    /// What belt has changed of the machine, as it was before.
    public static final String FOUND = "/etc/belt/found";

    public static final String FOUND_ENGINE_CONFIG = FOUND + "/daemon.json";

    /// Kernel modules that are loaded at boot, before the kernel values are set.
    public static final String MODULES = "/etc/modules-load.d/belt.conf";

    public static final String NEEDRESTART_DIR = "/etc/needrestart/conf.d";
    public static final String NEEDRESTART = NEEDRESTART_DIR + "/belt.conf";

    /// Without it a node has none of the cluster's networks.
    public static final String NFT = "/usr/sbin/nft";

    /// Resolves names for tasks while beltd is stopped.
    public static final String DNSMASQ = "/usr/sbin/dnsmasq";

    /// The engine's default socket, which Docker clients use. While beltd runs, beltd listens there.
    public static final String DOCKER_SOCKET = "/run/docker.sock";

    /// The engine's socket while beltd uses the default path.
    public static final String ENGINE_SOCKET = "/run/belt/engine.sock";

    /// The socket that beltd moves to {@link #DOCKER_SOCKET}.
    public static final String SHARED_SOCKET = "/run/belt/shared.sock";

    /// The process that keeps the shared socket open: its id and start time.
    public static final String SOCKET_HOLDER = "/run/belt/shared.holder";

    public static final String SOCKET = "/run/belt/docker.sock";
    public static final String RUN_DIR = "/run/belt";
    public static final String LOG = "/var/log/belt/beltd.log";
    public static final String LOG_DIR = "/var/log/belt";
    public static final String STATE_DIR = "/var/lib/belt";

    /// Exists while the node is in a cluster.
    public static final String NODE_CERTIFICATE = STATE_DIR + "/certificates/swarm-node.pem";

    /// Node bundles that a manager serves, each named by its digest.
    public static final String SHELF = "/var/lib/belt/bundles";

    /// The same for the bundles of upgrades. The manager deletes them when no upgrade needs them.
    public static final String UPGRADES = "/var/lib/belt/upgrades";

    /// The system whose packages the operator chose for this machine, as `--os` has it.
    public static final String SYSTEM = "/etc/belt/system";

    /// Starts the supervisor at boot where OpenRC does so.
    public static final String OPENRC_SCRIPT = "/etc/init.d/belt-node";

    public static final String OPENRC_ENABLED = "/etc/runlevels/default/belt-node";

    /// The package source of Docker's own packages.
    public static final String DOCKER_SOURCE = "/etc/yum.repos.d/docker-ce.repo";

    public static final List<String> TAR = List.of("/bin/tar", "/usr/bin/tar");

    /// Alpine's Java, since the bundle's needs glibc.
    public static final String MUSL_JAVA = "/usr/lib/jvm/java-25-openjdk";

    private NodePaths() {}

    /// A node bundle's archive until it is unpacked.
    public static String incoming(String version) {
        return BUNDLES + "/.incoming-" + version + ".tar.gz";
    }
}
