package belt.operations.applications.stack.image;

import belt.client.ClusterClient;
import belt.model.image.ImageName;
import belt.model.state.ImageTags;
import belt.operations.applications.image.BuiltImages;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.stack.StackSpec;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/// Chooses between the `image` and the `build` of a service that has both. Many projects publish their image, and include the build only for
/// their developers.
public final class PublishedImages {
    private PublishedImages() {}

    /// Uses the images that the operator has pulled, unless the cluster has built their services before.
    public static StackSpec preferPulled(ClusterClient manager, StackSpec stack) {
        if (stack.source().builds().values().stream()
                .allMatch(build -> build.published().isEmpty())) {
            return stack;
        }
        ImageTags tags =
                manager.resources().find(ImageTags.KIND, ImageTags.NAME).orElse(ImageTags.NONE);
        return use(
                stack,
                build ->
                        tags.entry(stack.name(), ImageName.tagged(build.published()))
                                        .pulledAt()
                                        .isAfter(Instant.EPOCH)
                                && !new BuiltImages(manager).wasBuilt(build.service()));
    }

    /// For `--no-build`: uses the images of the services that would have to be built.
    public static StackSpec avoidBuilds(ClusterClient manager, StackSpec stack) {
        return use(stack, build -> new BuiltImages(manager).find(build).isEmpty());
    }

    /// For `--build`: uses none of the images.
    public static StackSpec ignore(StackSpec stack) {
        var builds = new LinkedHashMap<>(stack.source().builds());
        builds.replaceAll((_, build) -> build.withoutPublished());
        return withBuilds(stack, builds);
    }

    private static StackSpec use(StackSpec stack, Predicate<ServiceBuild> chosen) {
        var remaining = new LinkedHashMap<>(stack.source().builds());
        remaining.values().removeIf(build -> !build.published().isEmpty() && chosen.test(build));
        return withBuilds(stack, remaining)
                .mapServices(spec -> {
                    ServiceBuild build = stack.source().builds().get(spec.name());
                    return build == null || remaining.containsKey(spec.name())
                            ? spec
                            : spec.changeContainer(container ->
                                            container.image(ImageName.tagged(build.published())))
                                    .withLabel(StackSpec.IMAGE_LABEL, build.published());
                });
    }

    static StackSpec withBuilds(StackSpec stack, Map<String, ServiceBuild> builds) {
        return new StackSpec(
                stack.name(),
                stack.networks(),
                stack.files(),
                stack.services(),
                stack.source().withBuilds(builds));
    }
}
