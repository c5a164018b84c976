package belt.raft;

import belt.model.ClusterId;
import belt.model.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// The settings of a manager's Raft server. The defaults suit a daemon with a heap of 64 MB; docs/design/raft.md says
/// which default of Ratis each of them replaces and why.
///
/// @param member the id and addresses of this manager
/// @param directory its folder, `/var/lib/belt/raft` on a node; made with mode 0700 where missing
/// @param tls key and trust between the managers; null for plain connections, in tests only
/// @param elections election timeouts
/// @param log sizes and limits of the log
/// @param snapshots when a snapshot is taken, and what is kept
/// @param cipher encrypts the log; null for a cluster without encryption
/// @param pauses after failures
public record RaftSettings(
        Member member,
        Path directory,
        @Nullable PeerTls tls,
        Elections elections,
        LogLimits log,
        Snapshots snapshots,
        @Nullable LogCipher cipher,
        Pauses pauses) {

    /// Without encryption.
    public RaftSettings(
            Member member,
            Path directory,
            @Nullable PeerTls tls,
            Elections elections,
            LogLimits log,
            Snapshots snapshots) {
        this(member, directory, tls, elections, log, snapshots, null, Pauses.DEFAULT);
    }

    /// @param cluster the cluster; its group id is made from it, so that two clusters never mix
    /// @param id this node
    /// @param address host:port by which the other managers reach it; stored in the log
    /// @param bindHost the local address to listen on
    /// @param bindPort the local port to listen on, 2378 on a node
    /// @param reach where this manager calls another, by the address that the log has for it
    public record Member(
            ClusterId cluster,
            NodeId id,
            String address,
            String bindHost,
            int bindPort,
            UnaryOperator<String> reach) {
        /// One that calls the others at their stored addresses.
        public Member(ClusterId cluster, NodeId id, String address, String bindHost, int bindPort) {
            this(cluster, id, address, bindHost, bindPort, UnaryOperator.identity());
        }
    }

    /// @param keys read at every handshake, so that a renewed certificate is used at once
    /// @param trust must refuse everything but managers of this cluster
    public record PeerTls(KeyManager keys, TrustManager trust) {}

    /// Election timeouts. A follower that receives no heartbeat for a random time between the two limits starts an
    /// election.
    ///
    /// @param min 800 ms: with 150 ms, Ratis' default, busy cold JVMs lost their leader again and again
    /// @param max 1.5 s
    /// @param firstMin the same right after the start, when no leader can have sent a heartbeat yet; 300 ms
    /// @param firstMax 900 ms
    public record Elections(Duration min, Duration max, Duration firstMin, Duration firstMax) {
        public static final Elections DEFAULT =
                new Elections(
                        Duration.ofMillis(800),
                        Duration.ofMillis(1500),
                        Duration.ofMillis(300),
                        Duration.ofMillis(900));
    }

    /// Pauses after failures; the defaults are those of Ratis.
    ///
    /// @param longestRetry the limit of the leader's growing pauses between calls of a manager that fails; 5 s
    /// @param afterStepDown before a leader that lost its majority begins an election; 10 s. Ratis also ends the term of a
    ///     leader whose process has stood still for this long
    public record Pauses(Duration longestRetry, Duration afterStepDown) {
        public static final Pauses DEFAULT =
                new Pauses(Duration.ofSeconds(5), Duration.ofSeconds(10));
    }

    /// @param segmentBytes a segment file's largest size; 8 MiB
    /// @param preallocatedBytes by how much a segment file grows at a time; 1 MiB
    /// @param cachedSegments closed segments kept in memory for followers that lag a little; 2
    /// @param queueBytes entries that may wait for the disk, in memory; 16 MiB
    /// @param freeBytesMin with less free space on the disk the server does not start; 16 MiB
    /// @param window how long a transaction may wait for others while an entry is in flight; 3 ms
    public record LogLimits(
            int segmentBytes,
            int preallocatedBytes,
            int cachedSegments,
            int queueBytes,
            long freeBytesMin,
            Duration window) {
        public static final LogLimits DEFAULT =
                new LogLimits(8 << 20, 1 << 20, 2, 16 << 20, 16 << 20, Duration.ofMillis(3));
    }

    /// @param everyEntries a snapshot after so many entries; 10,000 as in SwarmKit
    /// @param everyBytes or after so many bytes of entries; 16 MiB
    /// @param kept snapshots that are kept; 2
    /// @param margin entries kept behind the snapshot so that a follower that was away for a moment needs no snapshot;
    ///     500 as in SwarmKit
    public record Snapshots(long everyEntries, long everyBytes, int kept, long margin) {
        public static final Snapshots DEFAULT = new Snapshots(10_000, 16 << 20, 2, 500);
    }

    /// Levels for Ratis' loggers that keep the daemon's log readable at INFO. With slf4j-simple each becomes a system
    /// property `org.slf4j.simpleLogger.log.<logger>=<level>`, set before the first logger is made.
    public static final Map<String, String> LOG_LEVELS =
            Map.of(
                    "org.apache.ratis", "warn",
                    // logs each attempt to reach an unavailable manager
                    "org.apache.ratis.grpc", "error",
                    "org.apache.ratis.server.leader.LogAppender", "error",
                    "org.apache.ratis.server.impl.LeaderElection", "error",
                    // reported by belt itself: the leadership, life cycles, a log or snapshot that
                    // cannot be written
                    "org.apache.ratis.server.RaftServer$Division", "off",
                    "org.apache.ratis.server.impl.StateMachineUpdater", "off",
                    "org.apache.ratis.server.raftlog", "off",
                    "org.apache.ratis.util", "off");

    /// With all defaults.
    public static RaftSettings of(Member member, Path directory, @Nullable PeerTls tls) {
        return new RaftSettings(
                member, directory, tls, Elections.DEFAULT, LogLimits.DEFAULT, Snapshots.DEFAULT);
    }

    public RaftSettings withElections(Elections other) {
        return new RaftSettings(member, directory, tls, other, log, snapshots, cipher, pauses);
    }

    public RaftSettings withLog(LogLimits other) {
        return new RaftSettings(
                member, directory, tls, elections, other, snapshots, cipher, pauses);
    }

    public RaftSettings withSnapshots(Snapshots other) {
        return new RaftSettings(member, directory, tls, elections, log, other, cipher, pauses);
    }

    public RaftSettings withCipher(@Nullable LogCipher other) {
        return new RaftSettings(member, directory, tls, elections, log, snapshots, other, pauses);
    }

    public RaftSettings withPauses(Pauses other) {
        return new RaftSettings(member, directory, tls, elections, log, snapshots, cipher, other);
    }

    /// The folder of Ratis' own files.
    Path storage() {
        return directory.resolve("group");
    }
}
