package belt.api;

import belt.core.Bytes;
import belt.model.ImageStatus;
import belt.model.ImageSummary;
import belt.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The cluster's own images.
public sealed interface ImageMessage extends Message {

    /// On a node's session.
    sealed interface ToLeader extends ImageMessage {}

    /// On a node's session, with the number of the request.
    sealed interface Reply extends ImageMessage {
        long number();
    }

    /// On a stream of its own, to a node that has an image.
    sealed interface ToHolder extends ImageMessage {}

    /// ↑ The images of a node; replaces its previous report.
    ///
    /// @param host where other nodes of its site reach it
    /// @param port at which it passes images on; 0 if it does not
    /// @param fetching digests of the images that it is fetching
    record ImageReport(String host, int port, List<ImageSummary> held, List<String> fetching)
            implements ToLeader {
        public ImageReport {
            held = List.copyOf(held);
            fetching = List.copyOf(fetching);
        }
    }

    /// ↑ Who sends an image to this node?
    ///
    /// @param failed nodes that were tried in vain
    /// @param managersOnly whether the node has given up reaching workers
    record FindImage(long number, String digest, List<NodeId> failed, boolean managersOnly)
            implements ToLeader {
        public FindImage {
            failed = List.copyOf(failed);
        }
    }

    /// ↓ The answer to {@link FindImage}.
    ///
    /// @param node null if there is none
    /// @param later without a node: whether there will be one soon
    record ImageSource(long number, @Nullable NodeId node, String host, int port, boolean later)
            implements Reply {}

    /// ↑ Which images does the cluster have?
    ///
    /// @param name with host and tag; empty for all, which only managers are told
    record ListImages(long number, String name) implements ToLeader {}

    /// ↓ The answer to {@link ListImages}.
    ///
    /// @param complete false while a new leader waits for the nodes' reports
    record ImageList(long number, List<ImageStatus> images, boolean complete) implements Reply {
        public ImageList {
            images = List.copyOf(images);
        }
    }

    /// ↑ Which images must stay?
    record ListUsedImages(long number) implements ToLeader {}

    /// ↓ The answer to {@link ListUsedImages}.
    ///
    /// @param references as specs have them, also those of registries
    record UsedImages(long number, List<String> references) implements Reply {
        public UsedImages {
            references = List.copyOf(references);
        }
    }

    /// ↓ Fetch this image, and keep it under these names.
    record KeepImage(ImageSummary image) implements ImageMessage {}

    /// To a node with an image: send a part of a layer or configuration, as it is stored.
    record ReadBlob(String digest, long offset) implements ToHolder {}

    /// The answer to {@link ReadBlob}. Answers may overtake each other.
    ///
    /// @param sizeBytes of the whole; negative if the node does not have it
    record BlobPart(long offset, long sizeBytes, Bytes content) implements ImageMessage {}

    /// To a node with an image: what it sent has another digest.
    record BlobDamaged(String digest) implements ToHolder {}
}
