package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.StackLabel;
import belt.model.ServiceSpec;
import belt.model.state.ImageTags;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Changes the cluster's {@link ImageTags}. Does nothing while a manager is too old to store them.
public record TagRecorder(ClusterClient manager) {
    /// Records the images of these services for the tags that have no meaning yet.
    void remember(Collection<ServiceSpec> specs) {
        change(
                resolved(specs),
                (entry, spec) ->
                        entry.isPresent()
                                ? entry
                                : entry(spec, entry.pulledAt(), entry.outdated().stream()));
    }

    /// The next deployment of each service with one of these tags gets the pulled image.
    void pulled(Collection<ServiceSpec> specs, Instant now) {
        List<ServiceSpec> pulled = resolved(specs);
        List<ServiceSpec> users = users(pulled);
        change(pulled, (entry, spec) -> entry(spec, now, versions(entry, users)));
    }

    /// Reverts the pulls of these tags. Other services keep the images that they have.
    void restored(Collection<ServiceSpec> specs) {
        change(
                specs.stream().filter(KnownImages::isRemembered).toList(),
                (entry, spec) ->
                        KnownImages.isResolved(spec)
                                ? entry(spec, entry.pulledAt(), Stream.empty())
                                : new ImageTags.Entry(
                                        entry.name(), "", List.of(), entry.pulledAt(), List.of()));
    }

    /// The next deployment with one of these services' tags asks the registry.
    public void forget(Collection<ServiceSpec> specs) {
        List<ServiceSpec> tagged = specs.stream().filter(KnownImages::isRemembered).toList();
        List<ServiceSpec> users = users(tagged);
        change(
                tagged,
                (entry, _) ->
                        new ImageTags.Entry(
                                entry.name(),
                                "",
                                List.of(),
                                Instant.EPOCH,
                                versions(entry, users).toList()));
    }

    private static List<ServiceSpec> resolved(Collection<ServiceSpec> specs) {
        return specs.stream().filter(KnownImages::isResolved).toList();
    }

    /// All services, and the releases of the stack that these specs belong to.
    private List<ServiceSpec> users(List<ServiceSpec> specs) {
        if (specs.isEmpty()) {
            return List.of();
        }
        String stack = specs.getFirst().labels().getOrDefault(StackLabel.NAME, "");
        return Stream.concat(
                        manager.services().list().stream().map(ServiceSummary::spec),
                        manager
                                .resources()
                                .find(StackReleases.KIND, stack)
                                .orElse(StackReleases.NONE)
                                .earlier()
                                .reversed()
                                .stream()
                                .flatMap(Release::specs))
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
                KnownImages.tag(spec),
                digest,
                spec.task().placement().platforms(),
                pulledAt,
                outdated.filter(each -> !each.equals(digest)).toList());
    }

    private void change(
            List<ServiceSpec> specs,
            BiFunction<ImageTags.Entry, ServiceSpec, ImageTags.Entry> change) {
        if (specs.isEmpty() || !manager.resources().supports(ImageTags.KIND)) {
            return;
        }
        manager.resources()
                .change(
                        ImageTags.KIND,
                        ImageTags.NAME,
                        stored -> {
                            ImageTags tags = stored.orElse(ImageTags.NONE);
                            for (ServiceSpec spec : specs) {
                                tags =
                                        tags.with(
                                                change.apply(
                                                        tags.entry(KnownImages.tag(spec)), spec));
                            }
                            return Optional.of(tags);
                        });
    }
}
