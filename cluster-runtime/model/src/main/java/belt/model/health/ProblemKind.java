package belt.model.health;

import java.util.Arrays;
import java.util.Locale;

/// The kinds of {@link ClusterProblem}. The constants are stored, so add new ones at the end.
public enum ProblemKind {
    /// A kind that only a newer version knows.
    OTHER,
    NODE_DOWN,
    ENGINE_DOWN,
    MANAGER_UNREACHABLE,
    MANAGER_MEMORY,
    DISK_FULL,
    ROUTE_NO_PROXY,
    ROUTE_NO_BACKEND,
    SERVICE_BELOW_REPLICAS,
    SERVICE_CRASH_LOOP,
    UPDATE_PAUSED,
    JOB_FAILED,
    JOB_OVERDUE,
    BACKUP_FAILED,
    BACKUP_OVERDUE,
    CERTIFICATE_MISSING,
    CERTIFICATE_EXPIRING,
    AUTOSCALER_STUCK,
    WEBHOOK_FAILING,
    DNS_FAILING,
    NODE_CLONED,
    BACKUP_DRILL_FAILED,
    VOLUME_RECOVERED,
    RECOVERY_BLOCKED,
    PROXY_DEGRADED,
    TRAFFIC_UNENCRYPTED,
    WIREGUARD_MISSING,
    PORT_TAKEN,
    NODE_IMPAIRED,
    MANAGER_STALLED,
    KERNEL_DRIFT,
    KERNEL_REJECTED;

    /// The name in the API, metrics and alerts, such as `node-down`.
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static ProblemKind parse(String id) {
        return Arrays.stream(values())
                .filter(kind -> kind.id().equals(id))
                .findFirst()
                .orElse(OTHER);
    }
}
