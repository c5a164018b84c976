package belt.http.swarm.node;

import belt.model.BindStatus;
import belt.model.WrittenFiles;
import belt.model.image.FileIndex;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// The files of bind mounts on this node.
public interface BindFiles {
    /// The files in a pinned image.
    FileIndex index(String image) throws IOException, InterruptedException;

    /// The layers that an upload to this node must contain.
    List<String> missingLayers(List<String> layers);

    /// The files that were written since a container was created, but at most `age` ago.
    WrittenFiles written(String volume, String subpath, String container, Duration age)
            throws IOException, InterruptedException;

    /// Records that a checkout has received these files.
    void recordCopies(String volume, List<BindStatus.Copy> copies)
            throws IOException, InterruptedException;
}
