package belt.api;

import belt.model.AttachedContainer;
import belt.model.Network;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Standalone containers on attachable networks.
public sealed interface AttachmentMessage extends Message {
    /// ↑ Looks up an attachable network.
    ///
    /// @param number of the request; repeated in the {@link AttachReply}
    /// @param network its name or id
    record FindNetwork(long number, String network) implements AttachmentMessage {}

    /// ↑ Requests the attachment of a container to an attachable network.
    ///
    /// @param container its network by id; with the requested addresses, or none
    record AttachRequest(long number, AttachedContainer container) implements AttachmentMessage {}

    /// ↓ The requested network, or the container with its addresses, or neither.
    ///
    /// @param refusal `not-found`, `refused` or `invalid`; empty on success
    /// @param text the reason, for people
    record AttachReply(
            long number,
            @Nullable Network network,
            @Nullable AttachedContainer container,
            String refusal,
            String text)
            implements AttachmentMessage {}

    /// ↑ Containers that no longer exist, or were detached from networks.
    ///
    /// @param attachments their ids
    record DetachRequest(List<String> attachments) implements AttachmentMessage {
        public DetachRequest {
            attachments = List.copyOf(attachments);
        }
    }
}
