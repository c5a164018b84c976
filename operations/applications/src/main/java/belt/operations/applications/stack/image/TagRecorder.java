package belt.operations.applications.stack.image;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.model.image.AdoptedTag;
import belt.model.image.ClusterImage;
import belt.model.state.ImageTags;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.operations.applications.stack.LiveStack;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Changes the cluster's {@link ImageTags}.
public record TagRecorder(ClusterClient manager) {
    /// Records the images of these services for the tags that have no meaning yet.
    public void remember(Collection<ServiceSpec> specs) {
        change(
                resolved(specs),
                (tags, spec) -> {
                    ImageTags.Entry entry = current(tags, spec);
                    return KnownImages.isRecorded(tags, spec)
                            ? entry
                            : entry(spec, entry.pulledAt(), entry.outdated().stream());
                });
    }

    /// The next deployment of the project's services with these tags gets the pulled images.
    void pulled(Collection<ServiceSpec> specs, Instant now) {
        List<ServiceSpec> pulled = resolved(specs);
        List<ServiceSpec> users = users(pulled);
        change(
                pulled,
                (tags, spec) ->
                        entry(
                                spec,
                                now,
                                versions(current(tags, spec), users)
                                        .filter(digest -> !isCopy(digest, spec, users))));
    }

    /// Whether the digest is that of an adopted copy of the pulled image.
    private static boolean isCopy(String digest, ServiceSpec pulled, List<ServiceSpec> users) {
        return users.stream()
                .anyMatch(each ->
                        KnownImages.digest(each).equals(digest)
                                && AdoptedTag.isCopyOf(each.image(), KnownImages.digest(pulled)));
    }

    /// Records a result of `compose build` for {@link RunImages}. The entry's name has no tag, unlike those of registry images.
    public void built(String project, ClusterImage image) {
        var entry =
                new ImageTags.Entry(
                        project,
                        image.repository(),
                        image.digest(),
                        List.of(),
                        Instant.EPOCH,
                        List.of());
        manager.resources()
                .change(
                        ImageTags.KIND,
                        ImageTags.NAME,
                        stored -> Optional.of(stored.orElse(ImageTags.NONE).with(entry)));
    }

    /// The entries that revert the pulls of these tags. Other services keep the images that they have.
    public List<ImageTags.Entry> restored(Collection<ServiceSpec> specs) {
        List<ServiceSpec> tagged = specs.stream().filter(KnownImages::isRemembered).toList();
        ImageTags tags =
                tagged.isEmpty()
                        ? ImageTags.NONE
                        : manager.resources()
                                .find(ImageTags.KIND, ImageTags.NAME)
                                .orElse(ImageTags.NONE);
        return tagged.stream()
                .map(spec ->
                        KnownImages.isResolved(spec)
                                ? entry(spec, current(tags, spec).pulledAt(), Stream.empty())
                                : absent(spec, current(tags, spec).pulledAt(), Stream.empty()))
                .toList();
    }

    /// The next deployment with one of these services' tags asks the registry.
    public void forget(Collection<ServiceSpec> specs) {
        List<ServiceSpec> tagged = specs.stream().filter(KnownImages::isRemembered).toList();
        List<ServiceSpec> users = users(tagged);
        change(
                tagged,
                (tags, spec) -> absent(spec, Instant.EPOCH, versions(current(tags, spec), users)));
    }

    private static List<ServiceSpec> resolved(Collection<ServiceSpec> specs) {
        return specs.stream().filter(KnownImages::isResolved).toList();
    }

    /// The services and releases of the stack that these specs belong to.
    private List<ServiceSpec> users(List<ServiceSpec> specs) {
        if (specs.isEmpty()) {
            return List.of();
        }
        String stack = KnownImages.project(specs.getFirst());
        StackReleases releases =
                manager.resources().find(StackReleases.KIND, stack).orElse(StackReleases.NONE);
        return Stream.concat(
                        manager.services().list().stream()
                                .map(ServiceSummary::spec)
                                .filter(spec -> LiveStack.belongs(spec.labels(), stack)),
                        Stream.concat(
                                releases.earlier().reversed().stream().flatMap(Release::specs),
                                releases.remembered().stream()))
                .toList();
    }

    private static Stream<String> versions(ImageTags.Entry entry, List<ServiceSpec> users) {
        return Stream.of(
                        Stream.of(entry.digest()),
                        users.stream()
                                .filter(each -> KnownImages.tag(each).equals(entry.name()))
                                .map(KnownImages::digest),
                        entry.outdated().stream())
                .flatMap(digests -> digests);
    }

    private static ImageTags.Entry entry(
            ServiceSpec spec, Instant pulledAt, Stream<String> outdated) {
        String digest = KnownImages.digest(spec);
        return new ImageTags.Entry(
                KnownImages.project(spec),
                KnownImages.tag(spec),
                digest,
                spec.task().placement().platforms(),
                pulledAt,
                outdated.filter(each -> !each.equals(digest)).toList());
    }

    private static ImageTags.Entry absent(
            ServiceSpec spec, Instant pulledAt, Stream<String> outdated) {
        return new ImageTags.Entry(
                KnownImages.project(spec),
                KnownImages.tag(spec),
                "",
                List.of(),
                pulledAt,
                outdated.toList());
    }

    private static ImageTags.Entry current(ImageTags tags, ServiceSpec spec) {
        return tags.entry(KnownImages.project(spec), KnownImages.tag(spec));
    }

    private void change(
            List<ServiceSpec> specs, BiFunction<ImageTags, ServiceSpec, ImageTags.Entry> change) {
        if (specs.isEmpty()) {
            return;
        }
        manager.resources()
                .change(
                        ImageTags.KIND,
                        ImageTags.NAME,
                        stored -> {
                            ImageTags tags = stored.orElse(ImageTags.NONE);
                            for (ServiceSpec spec : specs) {
                                tags = tags.with(change.apply(tags, spec));
                            }
                            return Optional.of(tags);
                        });
    }
}
