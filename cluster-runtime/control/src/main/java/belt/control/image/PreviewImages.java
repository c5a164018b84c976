package belt.control.image;

import belt.api.ImageMessage;
import belt.control.slot.ImagePreparer;
import belt.model.ImageStatus;
import belt.model.ImageSummary;
import belt.model.image.ClusterImage;
import belt.model.state.ProjectPreview;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Has the nodes delete the images that were built or uploaded for a preview that has ended, and that nothing else uses or names. For one thread.
record PreviewImages(
        View view,
        Collection<ImageHolder> holders,
        List<ImageStatus> images,
        Set<String> references) {
    /// Names are dated by the manager that gave them, whose clock may be behind the leader's.
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(5);

    static PreviewImages of(View view, Collection<ImageHolder> holders, ImageCatalog catalog) {
        return new PreviewImages(view, holders, catalog.list(), catalog.references());
    }

    /// @param kept loses the digests of the images that are to go
    /// @return whether no connected node has anything left to delete
    boolean drop(ProjectPreview preview, Set<String> kept) {
        Instant ended = preview.times().ended();
        if (ended == null || preview.times().seeded() == null) {
            return true;
        }
        // Its names and its digests.
        Set<String> used =
                preview.holdings().images().stream()
                        .flatMap(reference -> Stream.of(reference.split("@", -1)))
                        .collect(Collectors.toSet());
        boolean done = true;
        for (ImageStatus status : images) {
            String digest = status.image().digest();
            List<ImageSummary.Tag> tags = status.image().tags();
            List<String> names =
                    tags.stream()
                            .filter(tag -> isOwn(preview, used, tag, ended))
                            .map(ImageSummary.Tag::name)
                            .toList();
            if (names.isEmpty() && !used.contains(digest)) {
                continue;
            }
            boolean whole = names.size() == tags.size() && status.services().isEmpty();
            if (whole) {
                kept.remove(digest);
            }
            for (ImageHolder holder : holders) {
                done &= order(holder, digest, names, whole ? ended : null);
            }
        }
        return done;
    }

    /// Only a build can be repeated, so an image that was pushed is never a preview's.
    private boolean isOwn(
            ProjectPreview preview, Set<String> used, ImageSummary.Tag tag, Instant ended) {
        String name = tag.name();
        return tag.given().plus(CLOCK_TOLERANCE).isAfter(preview.times().opened())
                && (preview.state() != ProjectPreview.State.REMOVED || !tag.given().isAfter(ended))
                && (used.contains(name)
                        || name.startsWith(ClusterImage.HOST + "/" + preview.stack() + "_"))
                && ClusterImage.find(name).filter(ClusterImage::isBuild).isPresent()
                && references.stream()
                        .noneMatch(reference -> (reference + "@").startsWith(name + "@"));
    }

    /// @return whether the node has nothing to do
    private boolean order(
            ImageHolder holder, String digest, List<String> names, @Nullable Instant addedBefore) {
        ImageSummary held = holder.find(digest).orElse(null);
        if (held == null || view.node(holder.id()).filter(ProjectPreview::isKnownTo).isEmpty()) {
            return true;
        }
        List<String> own =
                held.tags().stream().map(ImageSummary.Tag::name).filter(names::contains).toList();
        var order = new ImageMessage.DropImage(0, digest, own, addedBefore);
        if (own.isEmpty() && (addedBefore == null || holder.dropped.contains(order))) {
            return true;
        }
        holder.order(
                number -> new ImageMessage.DropImage(number, digest, own, addedBefore),
                result -> {
                    if (result instanceof ImagePreparer.Result.Ready) {
                        holder.dropped.add(order);
                    }
                });
        return false;
    }
}
