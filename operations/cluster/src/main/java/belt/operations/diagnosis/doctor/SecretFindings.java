package belt.operations.diagnosis.doctor;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.image.ImageSecret;
import belt.core.BeltException;
import belt.model.Role;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.state.StackReleases;
import belt.operations.applications.stack.image.ImageSecrets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reports secrets that are still in use although the images of earlier releases contain them.
final class SecretFindings {
    private SecretFindings() {}

    /// Empty for a role that may not read releases.
    static List<Finding> read(ClusterClient manager, List<ServiceSummary> services) {
        List<String> evidence;
        try {
            evidence =
                    evidence(
                            manager,
                            services.stream().filter(SecretFindings::usesClusterImages).toList());
        } catch (BeltException.MissingCredentials _) {
            return List.of();
        }
        if (evidence.isEmpty()) {
            return List.of();
        }
        List<String> managers =
                manager.nodes().list().stream()
                        .filter(node -> node.role() == Role.MANAGER)
                        .map(NodeSummary::hostname)
                        .toList();
        return List.of(
                new Finding(
                        Cause.SECRET_IN_IMAGE,
                        managers,
                        evidence,
                        Cause.SECRET_IN_IMAGE.command()));
    }

    private static boolean usesClusterImages(ServiceSummary service) {
        return service.spec()
                .container()
                .images()
                .anyMatch(image -> ClusterImage.find(image).isPresent());
    }

    private static List<String> evidence(ClusterClient manager, List<ServiceSummary> services) {
        if (services.isEmpty()) {
            return List.of();
        }
        Map<String, List<ServiceSpec>> saved =
                manager.resources().list(StackReleases.KIND).stream()
                        .flatMap(each -> each.value().savedSpecs())
                        .collect(Collectors.groupingBy(ServiceSpec::name));
        var secrets = new ImageSecrets(manager);
        return services.stream()
                .flatMap(service ->
                        Stream.concat(
                                        service.previousSpec().stream(),
                                        saved.getOrDefault(service.name(), List.of()).stream())
                                .flatMap(earlier -> inUse(secrets, earlier, service.spec())))
                .distinct()
                .toList();
    }

    private static Stream<String> inUse(
            ImageSecrets secrets, ServiceSpec earlier, ServiceSpec current) {
        try {
            return secrets.onlyIn(earlier, current).stream()
                    .filter(ImageSecret::inUse)
                    .map(secret ->
                            "an earlier image of %s contains %s"
                                    .formatted(current.name(), ImageSecrets.describe(secret)));
        } catch (BeltException.OperationFailed _) {
            return Stream.empty(); // No node can provide the image.
        }
    }
}
