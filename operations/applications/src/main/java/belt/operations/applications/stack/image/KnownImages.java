package belt.operations.applications.stack.image;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.StackLabel;
import belt.model.Dialect;
import belt.model.ServiceName;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.model.state.ImageTags;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.PullPolicy;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.cluster.HelloSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The images that a stack can use without asking a registry.
///
/// @param own the latest specs of the stack's services, including removed ones, the most recent first
/// @param live the specs of all services of the cluster
public record KnownImages(ImageTags tags, List<ServiceSpec> own, List<ServiceSpec> live) {
    public static final KnownImages NONE = new KnownImages(ImageTags.NONE, List.of(), List.of());

    public static KnownImages read(
            ClusterClient manager, StackSpec stack, List<ServiceSpec> own, LiveStack live) {
        return new KnownImages(
                stack.services().values().stream().anyMatch(KnownImages::isRemembered)
                        ? manager.resources()
                                .find(ImageTags.KIND, ImageTags.NAME)
                                .orElse(ImageTags.NONE)
                        : ImageTags.NONE,
                own,
                live.services().stream().map(ServiceSummary::spec).toList());
    }

    /// A stack with the registry images that a deployment of the same files would give another project.
    public static StackSpec asIn(
            String project, ClusterClient manager, StackSpec stack, LiveStack live) {
        KnownImages known =
                read(
                        manager,
                        stack,
                        live.of(project).services().stream().map(ServiceSummary::spec).toList(),
                        live);
        return stack.mapServices(spec -> {
            PullPolicy policy = stack.source().pull(spec.name());
            if (!isRemembered(spec)
                    || (policy != PullPolicy.Fixed.MISSING && policy != PullPolicy.Fixed.NEVER)) {
                return spec;
            }
            String name = ServiceName.of(project, ServiceName.key(stack.name(), spec));
            return known.resolve(spec.withName(name).withLabel(StackLabel.NAME, project))
                    .map(other -> withImageOf(other, spec))
                    .orElse(spec);
        });
    }

    /// Whether the service's file names a registry tag whose meaning the cluster remembers.
    static boolean isRemembered(ServiceSpec spec) {
        String tag = tag(spec);
        return spec.dialect().has(Dialect.Rule.REMEMBERED_TAGS)
                && !tag.isEmpty()
                && !ImageName.pinned(tag)
                && !HelloSource.makes(tag)
                && ClusterImage.find(tag).isEmpty();
    }

    public static String project(ServiceSpec spec) {
        return spec.labels().getOrDefault(StackLabel.NAME, "");
    }

    /// Whether the service's own project has an image for its tag.
    public static boolean isRecorded(ImageTags tags, ServiceSpec spec) {
        return tags.find(project(spec), tag(spec)).filter(ImageTags.Entry::isPresent).isPresent();
    }

    public static String tag(ServiceSpec spec) {
        return ImageName.tagged(StackSpec.writtenImage(spec));
    }

    /// Empty if the image is not pinned.
    static String digest(ServiceSpec spec) {
        return spec.image().replaceFirst("^[^@]*@?", "");
    }

    /// Whether the service runs a version of the tag in its file.
    public static boolean isResolved(ServiceSpec spec) {
        return isRemembered(spec) && spec.image().startsWith(tag(spec) + "@");
    }

    /// The spec with the image that it had last, unless a pull has replaced that. A new service gets the image of the others.
    ///
    /// @return empty if only a registry can tell
    public Optional<ServiceSpec> resolve(ServiceSpec spec) {
        if (!isRemembered(spec)) {
            return StackSpec.find(live.stream(), spec.name())
                    .filter(before ->
                            StackSpec.writtenImage(spec)
                                    .equals(before.labels().get(StackSpec.IMAGE_LABEL)))
                    .map(before -> withImageOf(before, spec));
        }
        if (!spec.image().equals(tag(spec))) {
            return Optional.of(spec); // The caller has chosen the version.
        }
        ImageTags.Entry entry = tags.entry(project(spec), tag(spec));
        Predicate<ServiceSpec> sameTag = other -> tag(other).equals(entry.name());
        Predicate<ServiceSpec> current = other -> !entry.outdated().contains(digest(other));
        return StackSpec.find(own.stream(), spec.name())
                .filter(sameTag)
                .or(() -> own.stream().filter(sameTag.and(KnownImages::isResolved)).findFirst())
                .filter(current)
                .map(before -> withImageOf(before, spec))
                .or(() ->
                        entry.isPresent()
                                ? Optional.of(
                                        new PinnedImage(
                                                        entry.name(),
                                                        entry.digest(),
                                                        entry.platforms())
                                                .applyTo(spec))
                                : live.stream()
                                        .filter(sameTag.and(KnownImages::isResolved).and(current))
                                        .findFirst()
                                        .map(other -> withImageOf(other, spec)));
    }

    private static ServiceSpec withImageOf(ServiceSpec other, ServiceSpec spec) {
        return PinnedImage.withImage(spec, other.image(), other.task().placement().platforms());
    }
}
