package belt.spec.check;

import belt.model.ContainerSpec;
import belt.model.Mount;
import belt.model.ServiceSpec;
import belt.model.Signal;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Finds container settings that are invalid on every node, by the rules of Docker Engine and runc. Managers accept them, as Swarm
/// does. Settings that depend on a node or an image, such as log drivers and user names, are not checked.
public final class EngineCheck {
    /// @param key the Compose key that sets the value
    /// @param reason completes a sentence that begins with the value
    public record Violation(String key, String value, String reason) {
        public String message() {
            return key + " '" + value + "' " + reason;
        }
    }

    private static final long MIN_MEMORY_BYTES = 6L << 20;
    private static final int MAX_HOSTNAME_BYTES = 64;
    private static final int MAX_OOM_SCORE = 1000;

    /// From capabilities(7).
    private static final List<String> CAPABILITIES =
            words(
                    """
                    AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE
                    DAC_READ_SEARCH FOWNER FSETID IPC_LOCK IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN MAC_OVERRIDE
                    MKNOD NET_ADMIN NET_BIND_SERVICE NET_BROADCAST NET_RAW PERFMON SETFCAP SETGID SETPCAP SETUID SYSLOG
                    SYS_ADMIN SYS_BOOT SYS_CHROOT SYS_MODULE SYS_NICE SYS_PACCT SYS_PTRACE SYS_RAWIO SYS_RESOURCE
                    SYS_TIME SYS_TTY_CONFIG WAKE_ALARM
                    """);

    /// From getrlimit(2).
    private static final List<String> ULIMITS =
            words(
                    "as core cpu data fsize locks memlock msgqueue nice nofile nproc rss rtprio rttime sigpending stack");

    private final List<Violation> found = new ArrayList<>();

    private EngineCheck() {}

    public static List<Violation> violations(ServiceSpec spec) {
        var check = new EngineCheck();
        if (!spec.exec()) {
            ContainerSpec container = spec.container();
            check.process(container);
            check.names(container);
            container.capabilityAdd().forEach(name -> check.capability("cap_add", name));
            container.capabilityDrop().forEach(name -> check.capability("cap_drop", name));
            container.mounts().forEach(check::mount);
            long memory = spec.task().limits().memoryBytes();
            check.require(
                    memory == 0 || memory >= MIN_MEMORY_BYTES,
                    "memory",
                    memory,
                    "is below Docker Engine's minimum limit of 6MiB");
            // A runtime with its own kernel has its own rules.
            if (container.ociRuntime().isEmpty() || container.ociRuntime().equals("runc")) {
                container.ulimits().forEach(check::ulimit);
                container.sysctls().keySet().stream()
                        .sorted()
                        .forEach(name -> check.sysctl(name, spec));
            }
        }
        return List.copyOf(check.found);
    }

    private void process(ContainerSpec container) {
        String signal = container.stopSignal();
        require(Signal.isValid(signal), "stop_signal", signal, "is not a signal such as SIGTERM");
        String dir = container.dir();
        require(
                dir.isEmpty() || dir.startsWith("/"),
                "working_dir",
                dir,
                "is not an absolute path");
        long score = container.oomScoreAdj();
        require(
                score >= -MAX_OOM_SCORE && score <= MAX_OOM_SCORE,
                "oom_score_adj",
                score,
                "is not between -1000 and 1000");
        String isolation = container.isolation();
        require(
                isolation.isEmpty() || isolation.equalsIgnoreCase("default"),
                "isolation",
                isolation,
                "is not available on Linux");
        // The variable's value may be a secret.
        require(
                container.env().stream().noneMatch(each -> each.startsWith("=")),
                "environment",
                "=...",
                "has no variable name");
    }

    private void names(ContainerSpec container) {
        String hostname = container.hostname();
        require(
                hostname.contains("{{")
                        || hostname.getBytes(StandardCharsets.UTF_8).length <= MAX_HOSTNAME_BYTES,
                "hostname",
                hostname,
                "is longer than 64 bytes");
        for (String server : container.dns().nameservers()) {
            // An unset variable leaves an empty entry, which the cluster's resolver skips.
            require(server.isEmpty() || isAddress(server), "dns", server, "is not an IP address");
        }
        for (String line : container.hosts()) {
            List<String> words = words(line);
            String address =
                    words.size() > 1
                            ? words.getFirst()
                            : line.substring(line.indexOf(':') + 1).strip();
            require(
                    address.equals("host-gateway") || isAddress(address),
                    "extra_hosts",
                    address,
                    "is not an IP address or host-gateway");
        }
    }

    private void capability(String key, String name) {
        String bare = name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "");
        require(
                name.equalsIgnoreCase("ALL") || CAPABILITIES.contains(bare),
                key,
                name,
                "is not a Linux capability such as NET_ADMIN");
    }

    private void mount(Mount mount) {
        String target = mount.target();
        require(
                target.startsWith("/") || target.startsWith("{{"),
                "volumes",
                target,
                "is not an absolute path in the container");
        require(!target.matches("(/\\.{0,2})+"), "volumes", target, "cannot be a mount target");
        String mode = mount.propagation();
        require(
                !mount.type().equals("bind")
                        || mode.isEmpty()
                        || mode.matches("r?(private|shared|slave)"),
                "volumes",
                mode,
                "is not a propagation mode such as rslave");
    }

    /// @param limit `NAME=SOFT[:HARD]`, where -1 means unlimited
    private void ulimit(String limit) {
        String name = limit.substring(0, Math.max(0, limit.lastIndexOf('=')));
        require(
                ULIMITS.contains(name.toLowerCase(Locale.ROOT)),
                "ulimits",
                name,
                "is not a resource limit such as nofile");
        String[] values = limit.substring(limit.lastIndexOf('=') + 1).split(":", 2);
        require(
                values.length < 2
                        || Long.compareUnsigned(
                                        Long.parseLong(values[0]), Long.parseLong(values[1]))
                                <= 0,
                "ulimits",
                limit,
                "has a soft limit above its hard limit");
    }

    private void sysctl(String name, ServiceSpec spec) {
        String dotted = name.replace('/', '.');
        if (dotted.startsWith("net.")) {
            require(
                    spec.task().networks().stream().noneMatch(each -> each.target().equals("host")),
                    "sysctls",
                    name,
                    "cannot be set on the host network; set it on the nodes");
        } else if (dotted.matches(
                "fs\\.mqueue\\..+|kernel\\.(msg(max|mnb|mni)|sem|shm(all|max|mni|_rmid_forced))")) {
            require(
                    !spec.container().ipcMode().equals("host"),
                    "sysctls",
                    name,
                    "cannot be set with ipc: host; set it on the nodes");
        } else {
            require(
                    dotted.equals("kernel.domainname") || dotted.startsWith("user."),
                    "sysctls",
                    name,
                    "cannot be set for a container; set it on the nodes");
        }
    }

    private void require(boolean valid, String key, Object value, String reason) {
        if (!valid) {
            found.add(new Violation(key, value.toString(), reason));
        }
    }

    /// Java also parses short forms such as `10.1`, and looks up an IPv6 zone on this host.
    private static boolean isAddress(String text) {
        try {
            return text.matches("\\d+(\\.\\d+){3}|[^\\[]*:.*")
                    && InetAddress.ofLiteral(text.replaceFirst("%.+", "")).getAddress().length > 0;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+"));
    }
}
