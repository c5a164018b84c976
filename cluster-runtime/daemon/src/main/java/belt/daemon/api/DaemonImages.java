package belt.daemon.api;

import belt.agent.image.NodeImages;
import belt.core.Secret;
import belt.http.swarm.node.BindFiles;
import belt.http.swarm.node.ClusterImages;
import belt.model.ImageStatus;
import belt.model.ImageSummary;
import belt.model.NodeId;
import belt.model.image.BuilderInfo;
import belt.model.image.ClusterImage;
import belt.model.image.CopiedFile;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The cluster's own images as the API sees them.
record DaemonImages(NodeImages images) implements ClusterImages {
    @Override
    public List<ImageStatus> list() throws InterruptedException {
        return images.list("");
    }

    @Override
    public ImageSummary require(String name) throws InterruptedException {
        return images.require(name);
    }

    @Override
    public BuilderInfo builder() throws InterruptedException {
        return images.builder();
    }

    @Override
    public List<String> missingFiles(List<String> digests) {
        return images.missingFiles(digests);
    }

    @Override
    public String build(InputStream request, Consumer<String> output) throws InterruptedException {
        return images.build(request, output);
    }

    @Override
    public String add(InputStream archive) throws InterruptedException {
        return images.add(archive);
    }

    @Override
    public String pull(String reference, @Nullable Secret login) throws InterruptedException {
        return images.pull(reference, login);
    }

    @Override
    public void tag(ClusterImage image) throws InterruptedException {
        images.tag(image);
    }

    @Override
    public void lend(NodeId node, String digest) {
        images.lend(node, digest);
    }

    @Override
    public void untag(String name) throws InterruptedException {
        images.untag(name);
    }

    @Override
    public List<String> volumes(String reference, boolean pull, @Nullable Secret login)
            throws InterruptedException {
        return images.volumes(reference, pull, login);
    }

    @Override
    public BindFiles bindFiles() {
        return new DaemonBindFiles(images);
    }

    @Override
    public List<CopiedFile> copiedFiles(ClusterImage image, Set<Long> sizes)
            throws InterruptedException {
        return images.copiedFiles(image, sizes);
    }
}
