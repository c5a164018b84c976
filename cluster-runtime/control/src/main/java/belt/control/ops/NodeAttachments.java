package belt.control.ops;

import belt.api.AttachmentMessage.AttachReply;
import belt.api.AttachmentMessage.AttachRequest;
import belt.api.AttachmentMessage.DetachRequest;
import belt.api.AttachmentMessage.FindNetwork;
import belt.core.BeltException;
import belt.model.AttachedContainer;
import belt.model.Network;
import belt.model.NodeId;
import belt.store.Proposer;
import belt.store.Store;
import java.util.List;

/// Attaches a node's own containers to attachable networks. A node can look up no other networks, and change nothing of
/// other nodes.
public final class NodeAttachments {
    private final Store store;
    private final NetworkOps networks;

    public NodeAttachments(Store store, Proposer proposer) {
        this.store = store;
        this.networks = new NetworkOps(store, proposer);
    }

    public AttachReply find(FindNetwork request) {
        return answer(
                request.number(),
                () -> {
                    String name = request.network();
                    Network found =
                            store.read(view ->
                                            view.network(name).or(() -> view.networkByName(name)))
                                    .orElseThrow(() -> SwarmTexts.networkNotFound(name));
                    if (!found.spec().attachable()) {
                        throw SwarmTexts.notAttachable(found.spec().name());
                    }
                    return new AttachReply(request.number(), found, null, "", "");
                });
    }

    public AttachReply attach(NodeId node, AttachRequest request) {
        return answer(
                request.number(),
                () -> {
                    AttachedContainer wanted = request.container();
                    if (!isOf(node, wanted.id())) {
                        throw SwarmTexts.notAttached("the attachment belongs to another node");
                    }
                    AttachedContainer given =
                            networks.attach(
                                    new AttachedContainer(
                                            wanted.id(),
                                            node,
                                            wanted.container(),
                                            wanted.aliases(),
                                            wanted.attachment()));
                    return new AttachReply(request.number(), null, given, "", "");
                });
    }

    public void detach(NodeId node, DetachRequest request) {
        List<String> own =
                request.attachments().stream()
                        .filter(id -> store.read(view -> view.attachedContainer(id)).isPresent())
                        .filter(id -> isOf(node, id))
                        .toList();
        networks.detach(own);
    }

    private boolean isOf(NodeId node, String attachment) {
        return store.read(view -> view.attachedContainer(attachment))
                .map(each -> each.node().equals(node))
                .orElse(true);
    }

    @FunctionalInterface
    private interface Work {
        AttachReply run();
    }

    private static AttachReply answer(long number, Work work) {
        try {
            return work.run();
        } catch (BeltException e) {
            String refusal =
                    switch (e) {
                        case BeltException.NotFound _ -> "not-found";
                        case BeltException.Refused _ -> "refused";
                        default -> "invalid";
                    };
            return new AttachReply(number, null, null, refusal, String.valueOf(e.getMessage()));
        }
    }
}
