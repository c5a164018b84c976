package belt.daemon.api;

import belt.agent.image.NodeImages;
import belt.http.swarm.node.BindFiles;
import belt.model.BindStatus;
import belt.model.WrittenFiles;
import belt.model.image.FileIndex;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// The files of bind mounts as the API sees them.
record DaemonBindFiles(NodeImages images) implements BindFiles {
    @Override
    public FileIndex index(String image) throws IOException, InterruptedException {
        return images.fileImages().index(image);
    }

    @Override
    public List<String> missingLayers(List<String> layers) {
        return images.fileImages().missing(layers);
    }

    @Override
    public WrittenFiles written(String volume, String subpath, String container, Duration age)
            throws IOException, InterruptedException {
        return images.projectFiles().outputs().list(volume, subpath, container, age);
    }

    @Override
    public void recordCopies(String volume, List<BindStatus.Copy> copies)
            throws IOException, InterruptedException {
        images.projectFiles().outputs().recordCopies(volume, copies);
    }
}
