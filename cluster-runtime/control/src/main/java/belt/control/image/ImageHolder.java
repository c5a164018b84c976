package belt.control.image;

import belt.api.ImageMessage;
import belt.control.dispatcher.NodeLink;
import belt.control.slot.ImagePreparer;
import belt.model.ImageSummary;
import belt.model.NodeId;
import belt.model.Platform;
import belt.model.Role;
import belt.model.image.ClusterImage;
import belt.store.View;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// A connected node that can keep images, with what it reported last and what it was asked to do.
final class ImageHolder {
    /// An image on its way to this node.
    ///
    /// @param source this node itself if it pulls from a registry
    record Transfer(NodeId source, Instant begun) {}

    /// An error becomes part of an update's status, which is stored in the log.
    private static final int MAX_ERROR_LENGTH = 1_000;

    final NodeLink link;

    /// By digest.
    final Map<String, Transfer> incoming = new HashMap<>();

    /// To how many nodes it was named as the source, by digest.
    final Map<String, Integer> sent = new HashMap<>();

    /// When it was last told to keep an image, by digest.
    final Map<String, Instant> ordered = new HashMap<>();

    /// The orders to drop an image that it has carried out, each with the number 0.
    final Set<ImageMessage.DropImage> dropped = new HashSet<>();

    private final Map<String, ImageSummary> held = new HashMap<>();
    private ImageMessage.ImageReport report =
            new ImageMessage.ImageReport("", 0, List.of(), List.of(), Map.of());

    /// Who waits for the result of each order, by its number.
    private final Map<Long, List<Consumer<ImagePreparer.Result>>> orders = new HashMap<>();

    /// The number of each unanswered order, by the same order with number 0.
    private final Map<ImageMessage.Order, Long> numbers = new HashMap<>();

    ImageHolder(NodeLink link) {
        this.link = link;
    }

    void reported(ImageMessage.ImageReport latest) {
        report = latest;
        held.clear();
        latest.held().stream()
                .filter(each -> ClusterImage.isDigest(each.digest()))
                .forEach(each -> held.put(each.digest(), each));
        dropped.removeIf(order -> !held.containsKey(order.digest()));
        incoming.keySet().retainAll(latest.fetching());
        sent.keySet().removeIf(digest -> !held.containsKey(digest) && !hasCopy(digest));
    }

    /// Numbers are random, because the answer to a former leader's order may arrive on this session. Equal orders share one answer, so that
    /// the slots of a parallel update cause one pull on the node.
    void order(LongFunction<ImageMessage.Order> order, Consumer<ImagePreparer.Result> then) {
        long number = ThreadLocalRandom.current().nextLong();
        Long pending = numbers.putIfAbsent(order.apply(0), number);
        if (pending != null) {
            orders.computeIfAbsent(pending, _ -> new ArrayList<>()).add(then);
            return;
        }
        orders.put(number, new ArrayList<>(List.of(then)));
        link.send(order.apply(number));
    }

    void answered(ImageMessage.OrderResult result) {
        List<Consumer<ImagePreparer.Result>> all = orders.remove(result.number());
        if (all == null) {
            return;
        }
        numbers.values().remove(result.number());
        Consumer<ImagePreparer.Result> waiting = answer -> all.forEach(each -> each.accept(answer));
        String error = result.error();
        if (result.temporary()) {
            waiting.accept(new ImagePreparer.Result.Unanswered());
        } else if (error.isEmpty()) {
            waiting.accept(new ImagePreparer.Result.Ready());
        } else {
            waiting.accept(
                    new ImagePreparer.Result.Failed(
                            error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH))));
        }
    }

    void abandonOrders() {
        orders.values().stream()
                .flatMap(List::stream)
                .forEach(each -> each.accept(new ImagePreparer.Result.Unanswered()));
        orders.clear();
        numbers.clear();
    }

    /// Whether it can send the registry image with this digest.
    boolean hasCopy(String digest) {
        return report.copies().containsKey(digest);
    }

    Optional<Platform> platform(View view) {
        return view.node(id()).map(node -> node.description().platform());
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
