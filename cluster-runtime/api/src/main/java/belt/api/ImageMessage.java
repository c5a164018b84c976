package belt.api;

import belt.core.Bytes;
import belt.core.Secret;
import belt.model.ImageStatus;
import belt.model.ImageSummary;
import belt.model.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The cluster's own images, and copies of images from registries.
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
    /// @param copies the registry images that it can send: for each pinned digest, the digest of the manifest for its platform
    record ImageReport(
            String host,
            int port,
            List<ImageSummary> held,
            List<String> fetching,
            Map<String, String> copies)
            implements ToLeader {
        public ImageReport {
            held = List.copyOf(held);
            fetching = List.copyOf(fetching);
            copies = Map.copyOf(copies);
        }
    }

    /// ↑ Who sends an image to this node?
    ///
    /// @param failed nodes that were tried in vain
    /// @param managersOnly whether the node has given up reaching workers
    /// @param registry whether the digest is that of a registry image, which the node pulls if there is no source
    record FindImage(
            long number, String digest, List<NodeId> failed, boolean managersOnly, boolean registry)
            implements ToLeader {
        public FindImage {
            failed = List.copyOf(failed);
        }
    }

    /// ↓ The answer to {@link FindImage}.
    ///
    /// @param node null if there is none
    /// @param later without a node: whether there will be one soon
    /// @param manifest with a node, for a registry image: the manifest that the node has reported
    /// @param share without a node: whether other nodes may want the image after this one has pulled it
    record ImageSource(
            long number,
            @Nullable NodeId node,
            String host,
            int port,
            boolean later,
            String manifest,
            boolean share)
            implements Reply {}

    /// ↑ Which images does the cluster have?
    ///
    /// @param name with host and tag; empty for all, which only managers are told
    /// @param check if given, the answer has its result instead of images. It is a part of this request, because every leader answers that
    record ListImages(long number, String name, @Nullable AccessCheck check) implements ToLeader {
        public ListImages(long number, String name) {
            this(number, name, null);
        }
    }

    /// Which of the asking node's images are not for a node?
    ///
    /// @param reader null for the asking node itself, which is told only those that it can remove without losing the last copy
    /// @param digests of cluster images and of copies of registry images
    record AccessCheck(@Nullable NodeId reader, List<String> digests) {
        public AccessCheck {
            digests = List.copyOf(digests);
        }
    }

    /// ↑ From a manager: an operator has work for a node that needs this image without a task.
    record LendImage(NodeId node, String digest) implements ToLeader {}

    /// ↓ The answer to {@link ListImages}.
    ///
    /// @param complete false while a new leader waits for the nodes' reports
    /// @param foreign the result of an {@link AccessCheck}; empty from a leader that lets every node have every image
    record ImageList(long number, List<ImageStatus> images, boolean complete, List<String> foreign)
            implements Reply {
        public ImageList {
            foreign = List.copyOf(foreign);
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

    /// ↓ Work that the node answers with an {@link OrderResult}.
    sealed interface Order extends ImageMessage {
        long number();
    }

    /// ↓ Get the images of a task that will soon be assigned to this node.
    ///
    /// @param files the cluster images that contain its project files
    /// @param login for the registry; null if none
    record PrepareImages(long number, String image, List<String> files, @Nullable Secret login)
            implements Order {
        public PrepareImages {
            files = List.copyOf(files);
        }
    }

    /// ↓ Store a copy of this registry image for other nodes.
    ///
    /// @param login for the registry; null if none
    record KeepCopy(long number, String image, @Nullable Secret login) implements Order {}

    /// ↓ Remove names from a cluster image.
    ///
    /// @param addedBefore if given, also delete the image, unless it has another name or was added or built again since this time
    record DropImage(long number, String digest, List<String> names, @Nullable Instant addedBefore)
            implements Order {
        public DropImage {
            names = List.copyOf(names);
        }
    }

    /// ↑ The answer to an {@link Order}.
    ///
    /// @param error empty on success
    /// @param temporary whether the node could not try, because its engine or the leader did not respond
    record OrderResult(long number, String error, boolean temporary) implements ToLeader {}

    /// To a node with an image: send a part of a layer or configuration, as it is stored.
    record ReadBlob(String digest, long offset) implements ToHolder {}

    /// The answer to {@link ReadBlob}. Answers may overtake each other.
    ///
    /// @param sizeBytes of the whole; negative if the node does not have it
    record BlobPart(long offset, long sizeBytes, Bytes content) implements ImageMessage {}

    /// To a node with an image: what it sent has another digest.
    record BlobDamaged(String digest) implements ToHolder {}
}
