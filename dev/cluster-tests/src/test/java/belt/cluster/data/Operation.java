package belt.cluster.data;

import java.util.List;

/// What an operator does to the cluster.
enum Operation {
    DEPLOY(3),
    DOCKER_DEPLOY(3),
    SCALE(2),
    ROLLBACK(2),
    REDEPLOY(1),
    CRASH(1),
    DRAIN(1),
    REBALANCE(1),
    MOVE(4),
    BACKUP(3),
    RESTORE(2),
    /// A backup is restored to new volumes.
    RESTORE_TO(1),
    /// A preview is opened with the data of the backups, and expires.
    PREVIEW(1),
    /// A deployment that takes a snapshot.
    MIGRATE(1),
    /// The rollback of such a deployment with its data.
    ROLLBACK_DATA(2),
    REPLACE(0),
    UPGRADE(0),
    UPGRADE_REBOOT(0),
    CLUSTER_RESTORE(0),
    /// The cluster is restored from a backup that is older than a move.
    OUTDATED_CLUSTER_RESTORE(0),
    AUTOSCALE(0),
    /// A node is lost, its data is restored elsewhere, and the node returns with its stale copy.
    RETURNING_NODE(0);

    /// How often it is drawn; 0 for the slow operations, which take turns.
    final int weight;

    Operation(int weight) {
        this.weight = weight;
    }

    /// The faults that can affect it.
    List<Fault> faults() {
        return switch (this) {
            case MOVE, BACKUP, DRAIN ->
                    List.of(
                            Fault.POWER_LOSS,
                            Fault.KILL_BELT,
                            Fault.KILL_BELTD,
                            Fault.PARTITION,
                            Fault.FULL_DISK,
                            Fault.READ_ERROR);
            case RESTORE ->
                    List.of(
                            Fault.POWER_LOSS,
                            Fault.KILL_BELT,
                            Fault.KILL_BELTD,
                            Fault.PARTITION,
                            Fault.FULL_DISK);
            case DEPLOY, REDEPLOY, MIGRATE, ROLLBACK_DATA ->
                    List.of(Fault.POWER_LOSS, Fault.KILL_BELT, Fault.KILL_BELTD, Fault.PARTITION);
            case DOCKER_DEPLOY, SCALE -> List.of(Fault.POWER_LOSS, Fault.KILL_BELTD);
            case RESTORE_TO, PREVIEW ->
                    List.of(Fault.POWER_LOSS, Fault.KILL_BELT, Fault.KILL_BELTD);
            default -> List.of();
        };
    }

    /// The operations that can run at the same time.
    List<Operation> companions() {
        return switch (this) {
            case BACKUP -> List.of(BACKUP, DEPLOY, MOVE);
            case MOVE, RESTORE -> List.of(DEPLOY, DOCKER_DEPLOY, SCALE, BACKUP, MOVE);
            case DRAIN -> List.of(DEPLOY, DOCKER_DEPLOY, BACKUP);
            default -> List.of();
        };
    }

    /// Whether the application stays stopped, or partly deployed, until the operation has succeeded.
    boolean stopsApplication() {
        return this == SCALE || this == REDEPLOY || this == ROLLBACK_DATA;
    }
}
