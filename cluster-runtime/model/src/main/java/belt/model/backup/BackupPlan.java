package belt.model.backup;

import belt.model.VolumeIdentity;
import belt.model.setting.BackupSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the leader knows about the backup that a task is to make.
///
/// @param trial whether the cluster is a trial restore, which must not write to repositories
/// @param members the volumes to capture at one moment, the job's own volume first
/// @param exclusion the same for all jobs that use the same containers; such jobs run one at a time
/// @param status that of the job's own volume
/// @param repositoryUsed whether the repository is known to have existed
/// @param mayCreate false while another task of the cluster may be creating the repository
/// @param serviceStarting whether the backup would fail now because a service that it needs has not started yet
public record BackupPlan(
        BackupScope scope,
        boolean trial,
        List<Member> members,
        String exclusion,
        BackupStatus status,
        boolean repositoryUsed,
        boolean mayCreate,
        boolean serviceStarting) {
    /// @param identity that of the claim; null until the node has reported the volume
    /// @param skipsHook whether the `before` command cannot run because the operator has stopped or removed its service
    public record Member(
            BackupSettings settings, @Nullable VolumeIdentity identity, boolean skipsHook) {
        public String volume() {
            return settings.volume();
        }

        public String dataSet() {
            return identity == null ? "" : identity.id();
        }
    }

    public BackupSettings settings() {
        return members.getFirst().settings();
    }

    public List<String> volumes() {
        return members.stream().map(Member::volume).toList();
    }
}
