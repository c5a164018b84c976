package belt.operations.applications.stack.image;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.state.ImageTags;
import belt.operations.applications.image.BuiltImages;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.Reporter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Limits what `compose run` builds without `--build`. The command runs the current sources, unless the deployed image comes from
/// `compose build`. A running dependency gets another image only from `compose build`.
public record RunImages(ClusterClient manager, LiveStack live, Reporter out) {
    /// Replaces the builds that must not run with the deployed images.
    ///
    /// @param target the service whose command runs
    /// @param selected the target and the dependencies that start with it
    public StackSpec keepDeployed(StackSpec stack, String target, Set<String> selected) {
        var builds = new LinkedHashMap<>(stack.source().builds());
        if (selected.stream().noneMatch(builds::containsKey)) {
            return stack;
        }
        var images = new BuiltImages(manager);
        ImageTags tags =
                manager.resources().find(ImageTags.KIND, ImageTags.NAME).orElse(ImageTags.NONE);
        Predicate<ClusterImage> requested =
                image ->
                        tags.find(stack.name(), image.repository())
                                .filter(entry -> entry.digest().equals(image.digest()))
                                .isPresent();
        var kept = new HashMap<String, ServiceSpec>();
        for (ServiceSummary service : live.of(stack.name()).services()) {
            ServiceBuild build = builds.get(service.name());
            ClusterImage deployed =
                    ClusterImage.find(service.spec().image())
                            .filter(ClusterImage::isBuild)
                            .orElse(null);
            if (build == null || deployed == null || !selected.contains(service.name())) {
                continue;
            }
            Optional<ClusterImage> current = images.find(build).map(BuiltImages.Built::image);
            boolean runningDependency = service.running() > 0 && !service.name().equals(target);
            if ((runningDependency || requested.test(deployed))
                    && current.filter(
                                    requested.or(image -> image.digest().equals(deployed.digest())))
                            .isEmpty()) {
                builds.remove(service.name());
                kept.put(service.name(), service.spec());
                out.warnOnce(
                        "using the deployed image of "
                                + service.name()
                                + " although its sources have changed; add --build to rebuild it");
            }
        }
        return PublishedImages.withBuilds(stack, builds)
                .mapServices(spec -> {
                    ServiceSpec deployed = kept.get(spec.name());
                    return deployed == null
                            ? spec
                            : PinnedImage.withImage(
                                            spec,
                                            deployed.image(),
                                            deployed.task().placement().platforms())
                                    .withLabel(
                                            StackSpec.IMAGE_LABEL,
                                            StackSpec.writtenImage(deployed));
                });
    }
}
