package belt.operations.applications.stack.planner;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.operations.access.api.Apis;
import belt.operations.applications.image.ImageInspector;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.PullPolicy;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.Images;
import belt.operations.applications.stack.image.KnownImages;
import belt.operations.applications.stack.plan.StackRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Pulls a project's images for its next deployment. Changes no service.
public record ImagePulls(Apis apis, Images images, ImageInspector inspector) {
    /// Selects one service for each image to pull. As in Compose, `missing` applies only if it is explicit, and never to `latest`.
    ///
    /// @param policy overrides the policies of the files
    public List<ServiceSpec> select(StackSpec stack, Optional<PullPolicy> policy)
            throws InterruptedException {
        ClusterClient manager = apis.recentManager();
        LiveStack live = LiveStack.of(manager);
        KnownImages known = KnownImages.read(manager, stack, List.of(), live);
        var selected = new LinkedHashMap<String, ServiceSpec>();
        for (ServiceSpec spec : stack.services().values()) {
            PullPolicy own =
                    policy.orElse(
                            stack.source()
                                    .pulls()
                                    .getOrDefault(spec.name(), PullPolicy.Fixed.ALWAYS));
            boolean present =
                    own == PullPolicy.Fixed.MISSING
                            && !spec.image().endsWith(":latest")
                            && known.resolve(spec).isPresent();
            if (Images.isFromRegistry(stack, spec) && own != PullPolicy.Fixed.NEVER && !present) {
                selected.putIfAbsent(spec.image(), spec);
            }
        }

        return List.copyOf(selected.values());
    }

    /// Resolves the image and has a node download it, preferably one that runs the service.
    ///
    /// @return the spec with the image's digest
    /// @throws BeltException.OperationFailed if the registry does not deliver the image
    public ServiceSpec download(ServiceSpec spec) throws InterruptedException {
        ClusterClient manager = apis.recentManager();
        ServiceSpec pinned =
                images.resolve(
                                manager,
                                StackSpec.ofObjects(Map.of(), Map.of(spec.name(), spec)),
                                KnownImages.NONE,
                                Images.Resolve.ALWAYS,
                                Set.of(spec.image()))
                        .services()
                        .getOrDefault(spec.name(), spec);
        Set<String> running =
                manager.services()
                        .find(spec.name())
                        .map(live -> StackRun.runningNodes(manager, live))
                        .orElse(Set.of());
        inspector.volumes(
                List.of(
                        new ImageInspector.Request(
                                pinned,
                                images.logins().forLookup(spec.image()),
                                running,
                                /* pull= */ true,
                                /* volumes= */ true)));
        return pinned;
    }

    /// Moves all tags at once, so that a failed pull cannot leave a project with only some of its new images.
    public void commit(List<ServiceSpec> downloaded) throws InterruptedException {
        images.recordTags(
                apis.recentManager(),
                downloaded,
                downloaded.stream().map(KnownImages::tag).collect(Collectors.toSet()));
    }
}
