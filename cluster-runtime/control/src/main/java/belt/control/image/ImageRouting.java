package belt.control.image;

import belt.api.ImageMessage;
import belt.control.dispatcher.NodeLink;
import belt.control.slot.ImagePreparer;
import belt.model.ImageStatus;
import belt.model.ImageSummary;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.ProjectMount;
import belt.model.PullLogin;
import belt.model.ServiceSpec;
import belt.model.TaskRuntime;
import belt.model.image.BuilderInfo;
import belt.model.image.ClusterImage;
import belt.model.state.ProjectPreview;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/// Decides who sends an image to whom, and who keeps it (docs/adr/0181). For one thread.
final class ImageRouting {
    /// Copies of an image that a node sends, as long as another one can.
    static final int MAX_COPIES = 4;

    /// On how many managers an image is kept.
    static final int KEEPERS = 3;

    /// A source serves one node at a time, so that this one can soon pass it on; but a slow one holds the others up no longer than this.
    static final Duration TURN = Duration.ofSeconds(10);

    private static final Duration ORDER_AGAIN = Duration.ofSeconds(30);

    /// How long a new leader expects more reports.
    private static final Duration SETTLING = Duration.ofSeconds(20);

    /// How long nodes wait for another node's download of a registry image before one more of them pulls it.
    static final Duration PULL_TURN = Duration.ofMinutes(2);

    /// After this many pulls that gave the cluster no copy, nodes stop waiting for each other.
    private static final int MAX_FAILED_PULLS = 2;

    private record FailedPulls(int count, Instant last) {}

    private final Map<String, FailedPulls> failedPulls = new HashMap<>();
    private final CopyKeepers copyKeepers = new CopyKeepers();
    private final InstantSource clock;
    private final Instant settled;
    private final Map<NodeId, ImageHolder> holders = new HashMap<>();
    private final ImageAccess access;

    ImageRouting(InstantSource clock) {
        this.clock = clock;
        this.access = new ImageAccess(clock, holders.values());
        this.settled = clock.instant().plus(SETTLING);
    }

    void received(View view, NodeLink link, ImageMessage.ToLeader message) {
        if (view.node(link.nodeId()).isEmpty()) {
            return; // removed, with a certificate that is still valid
        }
        ImageHolder known = holders.get(link.nodeId());
        if (known != null && !known.link.equals(link)) {
            disconnected(known.link);
        }
        ImageHolder node = holders.computeIfAbsent(link.nodeId(), _ -> new ImageHolder(link));
        switch (message) {
            case ImageMessage.ImageReport report -> {
                countFailedPulls(node, report);
                node.reported(report);
            }
            case ImageMessage.OrderResult result -> node.answered(result);
            case ImageMessage.FindImage request -> link.send(source(view, node, request));
            case ImageMessage.LendImage(NodeId borrower, String digest) -> {
                if (node.isManager(view)) {
                    access.lend(borrower, digest);
                }
            }
            case ImageMessage.ListImages(long number, _, var check) when check != null ->
                    link.send(
                            new ImageMessage.ImageList(
                                    number,
                                    List.of(),
                                    isComplete(view),
                                    foreign(view, node, check)));
            case ImageMessage.ListImages(long number, String name, _) -> {
                List<ImageStatus> images =
                        new ImageCatalog(holders.values(), view)
                                .list().stream()
                                        .filter(each ->
                                                name.isEmpty()
                                                        ? node.isManager(view)
                                                        : each.image().tags().stream()
                                                                .anyMatch(tag ->
                                                                        tag.name().equals(name)))
                                        .toList();
                link.send(new ImageMessage.ImageList(number, images, isComplete(view), List.of()));
            }
            case ImageMessage.ListUsedImages(long number) -> {
                if (isComplete(view)) { // without an answer a node removes nothing
                    var catalog = new ImageCatalog(holders.values(), view);
                    var used = new ArrayList<>(catalog.references());
                    used.addAll(catalog.wanted(clock.instant()));
                    if (node.isManager(view)) {
                        used.addAll(catalog.pushed());
                    }
                    link.send(new ImageMessage.UsedImages(number, used));
                }
            }
        }
    }

    private List<String> foreign(View view, ImageHolder asking, ImageMessage.AccessCheck check) {
        NodeId reader = check.reader();
        return check.digests().stream()
                .filter(access.of(view, reader == null ? asking.id() : reader).negate())
                .filter(digest -> reader != null || isDispensable(view, asking, digest))
                .toList();
    }

    /// Whether the cluster loses nothing with a worker's copy. A builder needs the layers of its results for the next build.
    private boolean isDispensable(View view, ImageHolder worker, String digest) {
        if (!isComplete(view)) {
            return false;
        }
        if (!worker.hasCopy(digest)) {
            return view.node(worker.id())
                            .filter(node ->
                                    "true".equals(node.spec().labels().get(BuilderInfo.LABEL)))
                            .isEmpty()
                    && holders.values().stream()
                            .anyMatch(
                                    each -> each.isManager(view) && each.find(digest).isPresent());
        }
        return holders.values().stream()
                        .anyMatch(each ->
                                each.hasCopy(digest)
                                        && each.platform(view).equals(worker.platform(view))
                                        && access.of(view, each.id()).test(digest))
                || new ImageCatalog(List.of(), view)
                        .references().stream().noneMatch(each -> each.endsWith(digest));
    }

    void disconnected(NodeLink link) {
        ImageHolder known = holders.get(link.nodeId());
        if (known != null && known.link.equals(link)) {
            holders.remove(link.nodeId());
            known.abandonOrders();
        }
    }

    void lend(NodeId node, ServiceSpec spec) {
        access.lend(node, spec);
    }

    /// See {@link ImagePreparer}.
    void prepare(NodeId node, ServiceSpec spec, Consumer<ImagePreparer.Result> then) {
        ImageHolder holder = holders.get(node);
        if (holder == null) {
            then.accept(new ImagePreparer.Result.Unanswered());
            return;
        }
        access.lend(node, spec);
        List<String> files =
                spec.container().projectMounts().stream()
                        .filter(mount -> !mount.seedOnly() && !mount.image().isEmpty())
                        .map(ProjectMount::image)
                        .toList();
        holder.order(
                number ->
                        new ImageMessage.PrepareImages(
                                number, spec.image(), files, PullLogin.of(spec)),
                then);
    }

    private void countFailedPulls(ImageHolder node, ImageMessage.ImageReport report) {
        node.incoming.forEach((digest, transfer) -> {
            if (transfer.source().equals(node.id())
                    && !report.fetching().contains(digest)
                    && !report.copies().containsKey(digest)) {
                failedPulls.merge(
                        digest,
                        new FailedPulls(1, clock.instant()),
                        (before, latest) -> new FailedPulls(before.count() + 1, latest.last()));
            }
        });
    }

    private boolean isWorthWaitingFor(
            ImageHolder receiver, ImageHolder.Transfer transfer, String digest) {
        FailedPulls failed = failedPulls.get(digest);
        return transfer.begun().plus(PULL_TURN).isAfter(clock.instant())
                && (!transfer.source().equals(receiver.id())
                        || failed == null
                        || failed.count() < MAX_FAILED_PULLS);
    }

    private boolean isComplete(View view) {
        return clock.instant().isAfter(settled)
                || view.nodes().stream()
                        .filter(node -> node.status().state() != NodeState.DOWN)
                        .filter(node ->
                                node.description().features().contains(NodeDescription.IMAGES))
                        .allMatch(node -> holders.containsKey(node.id()));
    }

    private ImageMessage.ImageSource source(
            View view, ImageHolder asking, ImageMessage.FindImage request) {
        String digest = request.digest();
        Instant now = clock.instant();
        asking.incoming.remove(digest);
        var busy = new HashSet<NodeId>();
        var able = new ArrayList<ImageHolder>();
        boolean moreSoon = false;
        for (ImageHolder each : holders.values()) {
            ImageHolder.Transfer transfer = each.incoming.get(digest);
            if (transfer != null && transfer.begun().plus(TURN).isAfter(now)) {
                busy.add(transfer.source());
            }
            boolean coming =
                    transfer != null
                            && (!request.registry() || isWorthWaitingFor(each, transfer, digest));
            boolean has =
                    request.registry()
                            ? each.hasCopy(digest)
                            : transfer == null && each.find(digest).isPresent();
            if ((coming || has) && reaches(view, asking, each, request)) {
                if (has) {
                    able.add(each);
                }
                moreSoon |= !has || each.copiesSent(digest) < MAX_COPIES;
            }
        }
        // A node may still pull a registry image with a login of its own, and share it if nobody
        // has it.
        if ((moreSoon || !able.isEmpty()) && !access.of(view, asking.id()).test(digest)) {
            return new ImageMessage.ImageSource(request.number(), null, "", 0, false, "", false);
        }
        int limit = moreSoon ? MAX_COPIES : Integer.MAX_VALUE;
        ImageHolder source =
                able.stream()
                        .filter(each ->
                                !busy.contains(each.id()) && each.copiesSent(digest) < limit)
                        .min(
                                Comparator.comparing((ImageHolder each) ->
                                                !each.site(view).equals(asking.site(view)))
                                        .thenComparingInt(each -> each.copiesSent(digest))
                                        .thenComparing(each -> each.isManager(view)))
                        .orElse(null);
        if (source == null) {
            boolean later = moreSoon || !able.isEmpty() || !isComplete(view);
            boolean share = request.registry() && !later && holders.size() > 1;
            if (share) {
                asking.incoming.put(digest, new ImageHolder.Transfer(asking.id(), now));
            }
            return new ImageMessage.ImageSource(request.number(), null, "", 0, later, "", share);
        }
        source.sent.merge(digest, 1, Integer::sum);
        asking.incoming.put(digest, new ImageHolder.Transfer(source.id(), now));
        return new ImageMessage.ImageSource(
                request.number(),
                source.id(),
                source.report().host(),
                source.report().port(),
                false,
                source.report().copies().getOrDefault(digest, ""),
                false);
    }

    /// Every node reaches the managers; workers are reached only within their site.
    private static boolean reaches(
            View view, ImageHolder asking, ImageHolder source, ImageMessage.FindImage request) {
        if (source.id().equals(asking.id()) || request.failed().contains(source.id())) {
            return false;
        }
        if (request.registry() && !source.platform(view).equals(asking.platform(view))) {
            return false;
        }
        // the port opens with the first image
        boolean listens =
                source.report().port() > 0
                        || (source.held().isEmpty() && source.report().copies().isEmpty());
        return source.isManager(view)
                || !request.managersOnly()
                        && listens
                        && source.site(view).equals(asking.site(view));
    }

    /// Has the images that are in use or fresh kept by enough managers, first by those that have them anyway.
    void replicate(View view) {
        Instant now = clock.instant();
        holders.values().stream()
                .filter(each ->
                        view.node(each.id())
                                .filter(node -> !node.isSilent(TaskRuntime.CONTAINER))
                                .isEmpty())
                .forEach(ImageHolder::abandonOrders);
        holders.keySet().removeIf(id -> view.node(id).isEmpty());
        failedPulls.values().removeIf(each -> each.last().plus(PULL_TURN).isBefore(now));
        access.expireLoans();
        if (!isComplete(view)) {
            return;
        }
        copyKeepers.replicate(view, holders.values(), access, now);
        if (holders.values().stream().allMatch(each -> each.held().isEmpty())) {
            return;
        }
        holders.values()
                .forEach(each ->
                        each.ordered.values().removeIf(at -> at.plus(ORDER_AGAIN).isBefore(now)));
        var catalog = new ImageCatalog(holders.values(), view);
        Set<String> wanted = catalog.wanted(now);
        var previews = PreviewImages.of(view, holders.values(), catalog);
        view.resources(ProjectPreview.KIND)
                .forEach(stored -> previews.drop(ProjectPreview.KIND.decode(stored), wanted));
        previews.images().stream()
                .map(ImageStatus::image)
                .filter(image -> wanted.contains(image.digest()))
                .forEach(image ->
                        holders.values().stream()
                                .filter(each -> each.isManager(view))
                                .sorted(
                                        Comparator.comparing((ImageHolder each) ->
                                                        each.find(image.digest()).isEmpty())
                                                .thenComparing(each -> each.id().value()))
                                .limit(KEEPERS)
                                .forEach(keeper -> order(keeper, image, now)));
    }

    private static void order(ImageHolder keeper, ImageSummary image, Instant now) {
        if (keeper.find(image.digest())
                .filter(own -> own.tags().containsAll(image.tags()))
                .isPresent()) {
            keeper.ordered.remove(image.digest());
        } else if (keeper.ordered.putIfAbsent(image.digest(), now) == null) {
            keeper.link.send(new ImageMessage.KeepImage(image));
        }
    }

    /// See {@link ImageTracker#drop}.
    boolean drop(View view, ProjectPreview preview) {
        return isComplete(view)
                && PreviewImages.of(
                                view, holders.values(), new ImageCatalog(holders.values(), view))
                        .drop(preview, new HashSet<>());
    }

    /// See {@link ImageTracker#name}.
    boolean name(View view, ClusterImage image) {
        Optional<ImageSummary> named = find(view, image.pinned(""));
        if (named.filter(each -> each.digest().equals(image.digest())).isPresent()) {
            return true;
        }
        // The latest use of a name wins, whichever clock has dated it.
        Instant given =
                named.stream()
                        .flatMap(each -> each.tags().stream())
                        .map(tag -> tag.given().plusMillis(1))
                        .reduce(clock.instant(), BinaryOperator.maxBy(Comparator.naturalOrder()));
        List<ImageSummary.Tag> tags = List.of(new ImageSummary.Tag(image.name(), given));
        holders.values().stream()
                .filter(each -> each.isManager(view))
                .forEach(manager ->
                        manager.find(image.digest())
                                .ifPresent(kept ->
                                        manager.link.send(
                                                new ImageMessage.KeepImage(kept.withTags(tags)))));
        return false;
    }

    Optional<ImageSummary> find(View view, ClusterImage image) {
        return new ImageCatalog(holders.values(), view).find(image);
    }
}
