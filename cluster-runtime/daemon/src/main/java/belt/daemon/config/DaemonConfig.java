package belt.daemon.config;

import belt.model.Location;
import belt.model.Node;
import belt.model.placement.Candidate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The content of `/etc/belt/beltd.yaml`. The defaults are those of {@link #of(String)}.
///
/// @param advertiseAddress the address by which other nodes reach this one, without a port
/// @param hostname the node's name in the cluster; empty = the kernel's
/// @param stateDir folder of everything that must survive a restart
/// @param runDir folder of the sockets and the pid file
/// @param apiListen host:port of the Docker API over TLS; empty = none
/// @param clusterPort TCP port of node streams and joining
/// @param raftPort TCP port of Raft
/// @param tlsDir folder with `ca.pem`, `server.pem` and `server-key.pem`
/// @param engineSocket the socket of the local engine; empty = this node has no engine
/// @param dockerSocket the socket at which programs of this host look for Docker, and on which beltd listens; empty =
///     none
/// @param labels engine labels, `key=value`
/// @param logLevel `error`, `warn`, `info` or `debug`
/// @param location its site, and its public address if that is not the advertised one
/// @param builtIn what the file has no keys for
public record DaemonConfig(
        String advertiseAddress,
        String hostname,
        Path stateDir,
        Path runDir,
        String apiListen,
        int clusterPort,
        int raftPort,
        Path tlsDir,
        String engineSocket,
        String dockerSocket,
        List<String> labels,
        String logLevel,
        Location location,
        BuiltIn builtIn) {
    /// The format that this version writes; it reads this one.
    public static final int FORMAT = 1;

    /// Settings that are the same for every `beltd`, and differ only where several nodes share a process.
    ///
    /// @param bindAddress the local address of the cluster port and the Raft port
    /// @param logDir the folder in which the supervisor keeps the logs of beltd and the engine
    /// @param timers how fast the node follows changes
    /// @param candidates describes a node to the filters of the scheduler and of its previews
    public record BuiltIn(
            String bindAddress, Path logDir, Timers timers, Function<Node, Candidate> candidates) {
        public static final BuiltIn DEFAULT =
                new BuiltIn("0.0.0.0", Path.of("/var/log/belt"), Timers.DEFAULT, Candidate::of);
    }

    public DaemonConfig {
        labels = List.copyOf(labels);
    }

    /// As a file gives it.
    public DaemonConfig(
            String advertiseAddress,
            String hostname,
            Path stateDir,
            Path runDir,
            String apiListen,
            int clusterPort,
            int raftPort,
            Path tlsDir,
            String engineSocket,
            String dockerSocket,
            List<String> labels,
            String logLevel,
            Location location) {
        this(
                advertiseAddress,
                hostname,
                stateDir,
                runDir,
                apiListen,
                clusterPort,
                raftPort,
                tlsDir,
                engineSocket,
                dockerSocket,
                labels,
                logLevel,
                location,
                BuiltIn.DEFAULT);
    }

    /// All defaults.
    public static DaemonConfig of(String advertiseAddress) {
        return new DaemonConfig(
                advertiseAddress,
                "",
                Path.of("/var/lib/belt"),
                Path.of("/run/belt"),
                "0.0.0.0:2376",
                2377,
                2378,
                Path.of("/etc/belt/tls"),
                "/run/docker.sock",
                "",
                List.of(),
                "info",
                Location.DEFAULT);
    }

    public DaemonConfig withAdvertiseAddress(String other) {
        return new DaemonConfig(
                other,
                hostname,
                stateDir,
                runDir,
                apiListen,
                clusterPort,
                raftPort,
                tlsDir,
                engineSocket,
                dockerSocket,
                labels,
                logLevel,
                location,
                builtIn);
    }

    public DaemonConfig withClusterPort(int other) {
        return new DaemonConfig(
                advertiseAddress,
                hostname,
                stateDir,
                runDir,
                apiListen,
                other,
                raftPort,
                tlsDir,
                engineSocket,
                dockerSocket,
                labels,
                logLevel,
                location,
                builtIn);
    }

    public DaemonConfig withBindAddress(String other) {
        return new DaemonConfig(
                advertiseAddress,
                hostname,
                stateDir,
                runDir,
                apiListen,
                clusterPort,
                raftPort,
                tlsDir,
                engineSocket,
                dockerSocket,
                labels,
                logLevel,
                location,
                new BuiltIn(other, builtIn.logDir(), builtIn.timers(), builtIn.candidates()));
    }

    /// Whether this is the daemon that belt has installed on the machine. Any other must not change the machine's kernel limits or SSH keys.
    public boolean isInstalled() {
        return stateDir.equals(Path.of("/var/lib/belt"))
                && tlsDir.startsWith("/etc/belt")
                && Files.exists(Path.of("/etc/belt/beltd.yaml"));
    }

    public Timers timers() {
        return builtIn.timers();
    }

    /// The name of this node's site.
    public String site() {
        return location.site();
    }

    /// The socket on which beltd reaches the engine; empty = this node has none.
    public Optional<Path> engine() {
        if (engineSocket.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                engineSocket.equals(dockerSocket)
                        ? runDir.resolve("engine.sock")
                        : Path.of(engineSocket));
    }

    public Path apiSocket() {
        return runDir.resolve("docker.sock");
    }
}
