package belt.control.image;

import belt.api.ImageMessage;
import belt.control.dispatcher.NodeLink;
import belt.model.ImageSummary;
import belt.model.NodeId;
import belt.model.Role;
import belt.model.image.ClusterImage;
import belt.store.View;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A connected node that can keep images, with what it reported last and what it was asked to do.
final class ImageHolder {
    /// An image on its way to this node.
    record Transfer(NodeId source, Instant begun) {}

    final NodeLink link;

    /// By digest.
    final Map<String, Transfer> incoming = new HashMap<>();

    /// To how many nodes it was named as the source, by digest.
    final Map<String, Integer> sent = new HashMap<>();

    /// When it was last told to keep an image, by digest.
    final Map<String, Instant> ordered = new HashMap<>();

    private final Map<String, ImageSummary> held = new HashMap<>();
    private ImageMessage.ImageReport report =
            new ImageMessage.ImageReport("", 0, List.of(), List.of());

    ImageHolder(NodeLink link) {
        this.link = link;
    }

    void reported(ImageMessage.ImageReport latest) {
        report = latest;
        held.clear();
        latest.held().stream()
                .filter(each -> ClusterImage.isDigest(each.digest()))
                .forEach(each -> held.put(each.digest(), each));
        incoming.keySet().retainAll(latest.fetching());
        sent.keySet().retainAll(held.keySet());
    }

    NodeId id() {
        return link.nodeId();
    }

    ImageMessage.ImageReport report() {
        return report;
    }

    Collection<ImageSummary> held() {
        return held.values();
    }

    Optional<ImageSummary> find(String digest) {
        return Optional.ofNullable(held.get(digest));
    }

    int copiesSent(String digest) {
        return sent.getOrDefault(digest, 0);
    }

    boolean isManager(View view) {
        return view.node(id()).filter(node -> node.role() == Role.MANAGER).isPresent();
    }

    String site(View view) {
        return view.node(id()).map(node -> node.description().site()).orElse("");
    }
}
