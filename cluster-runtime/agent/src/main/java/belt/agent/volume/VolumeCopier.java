package belt.agent.volume;

import belt.model.SnapshotCost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Copies volumes that containers are using.
public interface VolumeCopier {
    /// For a node that takes no snapshots.
    VolumeCopier NONE =
            new VolumeCopier() {
                @Override
                public SnapshotCost measure(String volume, Path data) {
                    return SnapshotCost.impossible(volume, "its node takes no snapshots");
                }

                @Override
                public Moment copy(List<Part> parts) throws IOException {
                    throw new IOException("this node takes no snapshots");
                }
            };

    /// @param data the volume's data directory
    /// @param copy an empty directory, next to which the copier may keep temporary files
    record Part(String volume, Path data, Path copy) {}

    /// @param bytes the space that each part's copy takes
    record Moment(Instant taken, Duration pause, List<Long> bytes) {}

    SnapshotCost measure(String volume, Path data) throws IOException, InterruptedException;

    /// Makes durable copies that show all volumes at one moment, as after a crash.
    Moment copy(List<Part> parts) throws IOException, InterruptedException;
}
