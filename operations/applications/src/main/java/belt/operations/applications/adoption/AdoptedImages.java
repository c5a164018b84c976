package belt.operations.applications.adoption;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.Platform;
import belt.model.ServiceSpec;
import belt.model.deploy.request.DeploymentStep;
import belt.model.image.AdoptedTag;
import belt.model.image.ClusterImage;
import belt.operations.applications.image.BuiltImages;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.applications.service.DeploymentProblem;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.workspace.invocation.Reporter;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The images of the old containers, stored in the cluster. Every node can then run them, even if no registry has them.
///
/// @param byService pinned
record AdoptedImages(Map<String, BuiltImages.Built> byService) {

    static AdoptedImages store(
            Adoption adoption, ClusterClient manager, ImageDelivery delivery, Reporter out)
            throws InterruptedException {
        NodeSummary source = adoption.project().node();
        ClusterClient node = delivery.apis().ofNode(source);
        var stored = new HashMap<String, BuiltImages.Built>();
        for (Map.Entry<String, String> each : adoption.images().entrySet()) {
            delivery.stop().check();
            String digest = node.adoption(adoption.project().name()).storeImage(each.getValue());
            String written =
                    Objects.requireNonNull(adoption.spec().services().get(each.getKey())).image();
            List<String> pulled =
                    adoption.project().containers().stream()
                            .filter(old -> old.imageId().equals(each.getValue()))
                            .flatMap(old -> old.registryDigests().stream())
                            .toList();
            var image =
                    new ClusterImage(
                            ImageDelivery.nameFor(written).repository(),
                            AdoptedTag.of(digest, pulled),
                            digest);
            if (!source.manager()) {
                // Without a task that uses it, a worker removes the image once a manager has it.
                manager.images().lend(source.id(), digest);
            }
            try {
                manager.images().tag(image, _ -> {});
            } catch (BeltException.OperationFailed e) {
                if (source.manager()) {
                    throw e;
                }
                out.detail(String.valueOf(e.getMessage()));
                out.say(
                        "copying %s from %s to a manager through this computer"
                                .formatted(written, source.hostname()));
                relay(each.getValue(), image, node, delivery);
            }
            stored.put(
                    each.getKey(),
                    new BuiltImages.Built(
                            image,
                            ClusterImage.architecture(
                                    source.description().platform().architecture())));
        }
        return new AdoptedImages(stored);
    }

    /// A manager cannot fetch an image from a worker in another site, or behind a firewall.
    private static void relay(
            String id, ClusterImage image, ClusterClient node, ImageDelivery delivery)
            throws InterruptedException {
        ClusterImage pushed =
                delivery.push(
                        image,
                        body -> {
                            try (InputStream archive = node.images().save(id)) {
                                archive.transferTo(body);
                            }
                        });
        if (!pushed.digest().equals(image.digest())) {
            throw new BeltException.OperationFailed(
                    DeploymentProblem.ADOPTION,
                    "cannot copy image %s to a manager: the engine exported image %s instead"
                            .formatted(
                                    ClusterImage.shortId(image.digest()),
                                    ClusterImage.shortId(pushed.digest())));
        }
    }

    StackStep applyTo(StackStep step) {
        return switch (step) {
            case ServiceStep.CreateService create ->
                    new ServiceStep.CreateService(pin(create.spec()), create.ownership());
            case ServiceStep.UpdateService update ->
                    new ServiceStep.UpdateService(
                            update.id(),
                            pin(update.spec()),
                            update.differences(),
                            pin(update.file()),
                            update.ownership());
            default -> step;
        };
    }

    private ServiceSpec pin(ServiceSpec spec) {
        BuiltImages.Built kept = byService.get(spec.name());
        return kept == null
                ? spec
                : spec.changeContainer(container ->
                                container.image(kept.image().name() + "@" + kept.image().digest()))
                        .changeTask(task ->
                                task.withPlacement(
                                        task.placement()
                                                .withPlatforms(
                                                        List.of(
                                                                new Platform(
                                                                        kept.architecture(),
                                                                        "linux")))));
    }

    /// Makes the images count as the results of the current sources, so that only an edit causes a build.
    Stream<DeploymentStep> naming(ClusterClient manager, StackSpec spec) {
        if (spec.source().builds().isEmpty()) {
            return Stream.empty();
        }
        var images = new BuiltImages(manager);
        return spec.source().builds().entrySet().stream()
                .flatMap(build ->
                        Stream.ofNullable(byService.get(build.getKey()))
                                .map(kept ->
                                        new DeploymentStep.NameImage(
                                                images.nameOf(build.getValue().source()).name()
                                                        + "@"
                                                        + kept.image().digest())));
    }
}
