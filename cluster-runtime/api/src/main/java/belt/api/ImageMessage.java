package belt.api;

/// The messages about the cluster's own images, by who gets them.
public sealed interface ImageMessage {
    /// On a node's session.
    sealed interface ToLeader extends ImageMessage
            permits Message.ImageReport,
                    Message.FindImage,
                    Message.ListImages,
                    Message.ListUsedImages {}

    /// On a node's session, with the number of the request.
    sealed interface Reply extends ImageMessage
            permits Message.ImageSource, Message.ImageList, Message.UsedImages {
        long number();
    }

    /// On a stream of its own, to a node that has an image.
    sealed interface ToHolder extends ImageMessage permits Message.ReadBlob, Message.BlobDamaged {}
}
