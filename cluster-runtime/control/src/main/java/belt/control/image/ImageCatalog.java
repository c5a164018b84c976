package belt.control.image;

import belt.control.volume.BindVolumes;
import belt.model.ImageStatus;
import belt.model.ImageSummary;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.deploy.DeploymentPart;
import belt.model.image.ClusterImage;
import belt.model.state.StackReleases;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The images that nodes have reported, with their names and their users, at one moment. Only managers are believed about names:
/// a worker could otherwise give its own image to every service.
final class ImageCatalog {
    /// How long the newest image of a repository stays although no service names it: it was pushed or built to be deployed.
    static final Duration FRESH = Duration.ofHours(1);

    private final Map<String, ImageSummary> images = new HashMap<>();
    private final Map<String, Integer> copies = new HashMap<>();
    private final Map<String, Named> names = new HashMap<>();
    private final Map<String, Set<String>> users = new HashMap<>();
    private final Set<String> references = new TreeSet<>();

    private record Named(String digest, ImageSummary.Tag tag) {}

    ImageCatalog(Collection<ImageHolder> holders, View view) {
        holders.forEach(
                holder -> holder.held().forEach(image -> add(image, holder.isManager(view))));
        for (Service service : view.services()) {
            use(view, service.spec());
            use(view, service.previousSpec());
        }
        view.resources(StackReleases.KIND).stream()
                .map(StackReleases.KIND::decode)
                .flatMap(StackReleases::specs)
                .forEach(spec -> use(view, spec));
        view.resources(DeploymentPart.KIND).stream()
                .flatMap(part -> DeploymentPart.KIND.decode(part).images().stream())
                .forEach(reference -> useImage("a deployment", reference));
    }

    private void add(ImageSummary image, boolean believed) {
        copies.merge(image.digest(), 1, Integer::sum);
        if (!believed) {
            images.putIfAbsent(image.digest(), image);
            return;
        }
        images.put(image.digest(), image);
        for (ImageSummary.Tag tag : image.tags()) {
            names.merge(tag.name(), new Named(image.digest(), tag), ImageCatalog::later);
        }
    }

    private static Named later(Named one, Named other) {
        return other.tag().given().isAfter(one.tag().given()) ? other : one;
    }

    private void use(View view, @Nullable ServiceSpec spec) {
        if (spec != null) {
            BindVolumes.withoutUsedSeeds(view, spec)
                    .container()
                    .images()
                    .forEach(reference -> useImage(spec.name(), reference));
        }
    }

    private void useImage(String user, String reference) {
        references.add(reference);
        ClusterImage.find(reference)
                .flatMap(this::findDigest)
                .ifPresent(digest -> users.computeIfAbsent(digest, _ -> new TreeSet<>()).add(user));
    }

    Optional<ImageSummary> find(ClusterImage image) {
        return findDigest(image).map(images::get);
    }

    private Optional<String> findDigest(ClusterImage image) {
        return image.digest().isEmpty()
                ? Optional.ofNullable(names.get(image.name())).map(Named::digest)
                : Optional.of(image.digest());
    }

    /// Each with the names that it has now.
    List<ImageStatus> list() {
        Map<String, List<ImageSummary.Tag>> tags =
                names.values().stream()
                        .sorted(Comparator.comparing(each -> each.tag().given()))
                        .collect(
                                Collectors.groupingBy(
                                        Named::digest,
                                        Collectors.mapping(Named::tag, Collectors.toList())));
        return images.values().stream()
                .map(image ->
                        new ImageStatus(
                                image.withTags(tags.getOrDefault(image.digest(), List.of())),
                                copies.getOrDefault(image.digest(), 0),
                                List.copyOf(users.getOrDefault(image.digest(), Set.of()))))
                .toList();
    }

    /// The digests of the images that are in use or fresh.
    Set<String> wanted(Instant now) {
        var newest = new HashMap<String, Named>();
        names.forEach((name, named) -> {
            if (named.tag().given().plus(FRESH).isAfter(now)) {
                ClusterImage.find(name)
                        .ifPresent(image ->
                                newest.merge(image.repository(), named, ImageCatalog::later));
            }
        });
        var wanted = new HashSet<>(users.keySet());
        newest.values().forEach(each -> wanted.add(each.digest()));
        return wanted;
    }

    /// The images of all present and previous specs and of retained releases, as these name them.
    Set<String> references() {
        return references;
    }

    /// The digests of the images that an operator has pushed or pulled and that still have a name. They may exist only in the cluster.
    List<String> pushed() {
        return names.values().stream()
                .filter(each ->
                        ClusterImage.find(each.tag().name())
                                .filter(ClusterImage::isBuild)
                                .isEmpty())
                .map(Named::digest)
                .distinct()
                .toList();
    }
}
