package belt.model;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The desired configuration of the cluster, with the defaults of swarm-semantics §11.3. The Raft values are stored
/// only for the API: the daemon sets the log's actual timing.
public record ClusterSpec(
        String name,
        Map<String, String> labels,
        long taskHistoryRetentionLimit,
        long snapshotInterval,
        long keepOldSnapshots,
        long logEntriesForSlowFollowers,
        int electionTick,
        int heartbeatTick,
        Duration heartbeatPeriod,
        Duration nodeCertExpiry,
        long forceRotate,
        @Nullable LogDriver taskLogDriver,
        boolean autoLockManagers,
        List<ExternalCa> externalCas) {
    /// The spec that `swarm init` creates.
    public static final ClusterSpec DEFAULT =
            new ClusterSpec(
                    "default",
                    Map.of(),
                    5,
                    10_000,
                    0,
                    500,
                    10,
                    1,
                    Duration.ofSeconds(5),
                    Duration.ofDays(90),
                    0,
                    null,
                    false,
                    List.of());

    public ClusterSpec {
        labels = Map.copyOf(labels);
        externalCas = List.copyOf(externalCas);
    }

    public ClusterSpec withLabel(String key, String value) {
        var all = new HashMap<>(labels);
        all.put(key, value);
        return withLabels(all);
    }

    public ClusterSpec withoutLabel(String key) {
        var all = new HashMap<>(labels);
        all.remove(key);
        return withLabels(all);
    }

    public ClusterSpec withLabels(Map<String, String> other) {
        return new ClusterSpec(
                name,
                other,
                taskHistoryRetentionLimit,
                snapshotInterval,
                keepOldSnapshots,
                logEntriesForSlowFollowers,
                electionTick,
                heartbeatTick,
                heartbeatPeriod,
                nodeCertExpiry,
                forceRotate,
                taskLogDriver,
                autoLockManagers,
                externalCas);
    }

    public ClusterSpec withHeartbeatPeriod(Duration other) {
        return new ClusterSpec(
                name,
                labels,
                taskHistoryRetentionLimit,
                snapshotInterval,
                keepOldSnapshots,
                logEntriesForSlowFollowers,
                electionTick,
                heartbeatTick,
                other,
                nodeCertExpiry,
                forceRotate,
                taskLogDriver,
                autoLockManagers,
                externalCas);
    }

    public ClusterSpec withForceRotate(long other) {
        return new ClusterSpec(
                name,
                labels,
                taskHistoryRetentionLimit,
                snapshotInterval,
                keepOldSnapshots,
                logEntriesForSlowFollowers,
                electionTick,
                heartbeatTick,
                heartbeatPeriod,
                nodeCertExpiry,
                other,
                taskLogDriver,
                autoLockManagers,
                externalCas);
    }

    public ClusterSpec withTaskLogDriver(LogDriver other) {
        return new ClusterSpec(
                name,
                labels,
                taskHistoryRetentionLimit,
                snapshotInterval,
                keepOldSnapshots,
                logEntriesForSlowFollowers,
                electionTick,
                heartbeatTick,
                heartbeatPeriod,
                nodeCertExpiry,
                forceRotate,
                other,
                autoLockManagers,
                externalCas);
    }

    public ClusterSpec withAutoLock(boolean other) {
        return new ClusterSpec(
                name,
                labels,
                taskHistoryRetentionLimit,
                snapshotInterval,
                keepOldSnapshots,
                logEntriesForSlowFollowers,
                electionTick,
                heartbeatTick,
                heartbeatPeriod,
                nodeCertExpiry,
                forceRotate,
                taskLogDriver,
                other,
                externalCas);
    }

    public ClusterSpec withExternalCas(List<ExternalCa> other) {
        return new ClusterSpec(
                name,
                labels,
                taskHistoryRetentionLimit,
                snapshotInterval,
                keepOldSnapshots,
                logEntriesForSlowFollowers,
                electionTick,
                heartbeatTick,
                heartbeatPeriod,
                nodeCertExpiry,
                forceRotate,
                taskLogDriver,
                autoLockManagers,
                other);
    }

    /// The servers that sign for a root.
    public List<ExternalCa> externalCasOf(String root) {
        return externalCas.stream().filter(each -> each.rootCertificate().equals(root)).toList();
    }
}
