package belt.model.backup;

import belt.model.setting.BackupSettings;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A restic snapshot of one volume.
///
/// @param dataSet the id of the volume's identity; empty if unknown
/// @param capture shared by the snapshots that were taken at one moment
/// @param job the volume whose job took the snapshot
/// @param bytes the total size of the files; -1 if unknown
/// @param diskBytes the disk space that the files used; -1 if unknown
/// @param complete whether the backup succeeded
/// @param hookSkipped whether a `before` command of the capture did not run, so that its dump is older than the snapshot
/// @param conditions null if the snapshot does not record them
public record VolumeSnapshot(
        String id,
        Instant time,
        String volume,
        BackupScope scope,
        String dataSet,
        String capture,
        String job,
        Pass pass,
        long bytes,
        long diskBytes,
        boolean complete,
        boolean hookSkipped,
        @Nullable Conditions conditions) {
    /// A volume of this size is read in one pass only without a pause.
    private static final long SINGLE_PASS_BYTES = 32L << 20;

    /// @param paused whether the containers were paused, so that all files are from one moment
    /// @param ownDisk whether the repository was on a disk that is lost with the node
    public record Conditions(boolean paused, boolean ownDisk) {}

    /// How the files were read.
    public enum Pass {
        /// In one pass.
        SINGLE,
        /// While containers were running, to shorten the final pass.
        LIVE,
        /// After a live pass, with the changes as they were while the containers were paused.
        FINAL
    }

    /// The capture of the live passes that precede a capture. It is never complete.
    public static String liveCapture(String capture) {
        return capture + "-live";
    }

    /// Whether the other snapshot is the live pass of this one.
    public boolean follows(VolumeSnapshot other) {
        return other.volume.equals(volume) && other.capture.equals(liveCapture(capture));
    }

    /// Why the files may be from different moments, as a clause about the snapshot; empty if a service can start on them.
    ///
    /// @param settings the volume's present ones, which stand in for conditions that were not recorded
    public Optional<String> findInconsistency(BackupSettings settings) {
        if (!complete) {
            return Optional.of("is not from a successful backup");
        }
        if (conditions == null && pass == Pass.FINAL) {
            return Optional.empty();
        }
        if (conditions == null
                ? !settings.pauses() || bytes >= SINGLE_PASS_BYTES
                : !conditions.paused()) {
            return Optional.of("was taken without a pause");
        }
        // A job with a before command may have run without a pause.
        return Optional.of(
                        "is from an older belt, which did not record whether it paused the service")
                .filter(_ -> conditions == null && !settings.before().isEmpty());
    }

    public String shortId() {
        return id.substring(0, Math.min(8, id.length()));
    }

    public boolean isEmpty() {
        return bytes == 0;
    }
}
