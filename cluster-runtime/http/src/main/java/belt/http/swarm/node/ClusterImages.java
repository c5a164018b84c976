package belt.http.swarm.node;

import belt.core.Secret;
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

/// The images that the cluster keeps itself, on this node. What adds one returns its digest; it has no name until it is tagged.
public interface ClusterImages {
    /// On a manager: those of all nodes.
    List<ImageStatus> list() throws InterruptedException;

    /// @throws belt.core.BeltException.NotFound if no image has the name
    ImageSummary require(String name) throws InterruptedException;

    BuilderInfo builder() throws InterruptedException;

    /// The digests of those context files that a build has to upload.
    List<String> missingFiles(List<String> digests);

    /// @param request a {@link belt.model.image.BuildStream}
    /// @param output gets what the build prints, in pieces
    String build(InputStream request, Consumer<String> output) throws InterruptedException;

    /// @param archive as `docker save` writes it
    String add(InputStream archive) throws InterruptedException;

    /// @param login `X-Registry-Auth`; null if none
    String pull(String reference, @Nullable Secret login) throws InterruptedException;

    /// On a manager, which fetches the image if another node has it.
    ///
    /// @param image pinned
    void tag(ClusterImage image) throws InterruptedException;

    /// On a manager: lets a node fetch an image that none of its tasks uses, for a while.
    void lend(NodeId node, String digest);

    /// Removes a name on this manager only.
    void untag(String name) throws InterruptedException;

    /// The paths of an image's `VOLUME` instructions.
    ///
    /// @param pull whether to pull the image from its registry if the node lacks it
    List<String> volumes(String reference, boolean pull, @Nullable Secret login)
            throws InterruptedException;

    /// The files of variables in a pinned image, and at least its other copied files that have one of these sizes in bytes.
    List<CopiedFile> copiedFiles(ClusterImage image, Set<Long> sizes) throws InterruptedException;

    BindFiles bindFiles();
}
