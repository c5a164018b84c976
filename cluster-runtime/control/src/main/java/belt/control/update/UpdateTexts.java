package belt.control.update;

import belt.model.MinimumVersion;
import belt.model.TaskId;
import belt.model.UpdateStatus;
import belt.model.UpdateStatus.State;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The statuses of a rolling update with Swarm's texts (swarm-semantics §2.3).
public final class UpdateTexts {
    private UpdateTexts() {}

    static UpdateStatus started(Instant now) {
        return new UpdateStatus(State.UPDATING, now, null, "update in progress");
    }

    public static UpdateStatus rotating(Instant now) {
        return new UpdateStatus(
                State.UPDATING, now, null, "update in progress" + UpdateStatus.ROTATION);
    }

    /// The status while tasks are moved to other nodes.
    public static UpdateStatus moving(Instant now) {
        return new UpdateStatus(State.UPDATING, now, null, "moving tasks to other nodes");
    }

    static UpdateStatus completed(UpdateStatus before, Instant now) {
        boolean back = before.state() == State.ROLLBACK_STARTED;
        return new UpdateStatus(
                back ? State.ROLLBACK_COMPLETED : State.COMPLETED,
                before.startedAt(),
                now,
                back
                        ? "rollback completed"
                                + before.findPullFailure()
                                        .map(UpdateTexts::pullFailed)
                                        .or(() ->
                                                before.findVolumeConflict()
                                                        .map(UpdateTexts::volumeInUse))
                                        .orElse("")
                        : "update completed");
    }

    /// @param asked whether the rollback's own failure action is another rollback, which is impossible
    static UpdateStatus paused(
            @Nullable UpdateStatus before, String cause, Instant now, boolean asked) {
        boolean back = UpdateRun.rollingBack(before);
        return new UpdateStatus(
                back ? State.ROLLBACK_PAUSED : State.PAUSED,
                before == null ? now : before.startedAt(),
                null,
                (back && asked ? "rollback paused" : "update paused")
                        + (before != null && before.isRotation() ? UpdateStatus.ROTATION : "")
                        + cause);
    }

    static UpdateStatus rolledBack(@Nullable UpdateStatus before, String cause, Instant now) {
        return new UpdateStatus(
                State.ROLLBACK_STARTED,
                before == null ? now : before.startedAt(),
                null,
                "update rolled back" + cause);
    }

    /// The status of a rollback that a user requested.
    public static UpdateStatus requested(Instant now) {
        return new UpdateStatus(State.ROLLBACK_STARTED, now, null, "manually requested rollback");
    }

    static String pullFailed(String failure) {
        return UpdateStatus.PULL_FAILED + failure;
    }

    static String volumeInUse(String writer) {
        return UpdateStatus.VOLUME_IN_USE + writer;
    }

    static String taskFailed(TaskId task) {
        return " due to failure or early termination of task " + task;
    }

    static String outdatedNode(String node) {
        return UpdateStatus.OUTDATED_NODE
                + "beltd on %s is older than %s; run belt repair %s"
                        .formatted(node, MinimumVersion.TEXT, node);
    }
}
