package belt.operations.applications.stack.release;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.image.ClusterImageSummary;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.claim.ClaimPlan;
import belt.operations.applications.stack.image.ImageSecrets;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.workspace.invocation.Risk;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks of earlier specs, for the rollback of both a release and a single service.
public final class RollbackChecks {
    private RollbackChecks() {}

    /// Checks the claims and images for the rollback of one service. The leader checks the rest.
    ///
    /// @param current null if the service is recreated
    /// @param risks receives a description of each risk, and throws if the operator does not accept it
    /// @throws BeltException.Refused if the restored spec could not run
    public static void checkService(
            ClusterClient manager,
            @Nullable ServiceSpec current,
            ServiceSpec restored,
            BiConsumer<String, Risk> risks) {
        ClaimPlan.checkRollback(manager, restored);
        Optional<String> missing;
        try {
            // A change that keeps the images cannot make one missing.
            boolean sameImages =
                    current != null
                            && current.container()
                                    .images()
                                    .toList()
                                    .equals(restored.container().images().toList());
            missing =
                    sameImages ? Optional.empty() : findMissingImage(manager, Stream.of(restored));
        } catch (BeltException.Unreachable e) {
            if (e.code() != ClientProblem.UNAVAILABLE) {
                throw e;
            }
            // A manager without an engine cannot list images, but it can roll back a service.
            missing = Optional.empty();
        }
        if (missing.isPresent()) {
            throw new BeltException.Refused(
                            StackProblem.CANNOT_RESTORE,
                            "cannot roll back service %s: no node has the image %s"
                                    .formatted(restored.name(), missing.get()))
                    .withRemedy("belt image ls");
        }
        new ImageSecrets(manager).confirm(current, restored, risks);
    }

    /// Checks the images that the rollback of a release deploys.
    public static void checkImages(
            ClusterClient manager, StackPlan plan, BiConsumer<String, Risk> risks) {
        Map<String, ServiceSpec> current =
                manager.services().list().stream()
                        .collect(Collectors.toMap(ServiceSummary::name, ServiceSummary::spec));
        var secrets = new ImageSecrets(manager);
        plan.steps().stream()
                .flatMap(step -> step.deployed().stream())
                .forEach(
                        restored -> secrets.confirm(current.get(restored.name()), restored, risks));
    }

    /// Finds a cluster image that the specs need and that no node has.
    static Optional<String> findMissingImage(ClusterClient manager, Stream<ServiceSpec> specs) {
        List<String> images =
                specs.flatMap(spec ->
                                spec.container().images().filter(image -> !isSeed(spec, image)))
                        .filter(image ->
                                ImageName.pinned(image) && ClusterImage.find(image).isPresent())
                        .toList();
        if (images.isEmpty()) {
            return Optional.empty();
        }
        List<ClusterImageSummary> stored = manager.images().list();
        return images.stream()
                .filter(image ->
                        stored.stream().noneMatch(each -> image.endsWith("@" + each.digest())))
                .findFirst();
    }

    /// A seed is needed only once, and is collected after that.
    private static boolean isSeed(ServiceSpec spec, String image) {
        return spec.container().projectMounts().stream()
                .anyMatch(mount -> mount.seedOnly() && mount.image().equals(image));
    }
}
