package belt.operations.applications.deploy;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.operations.applications.image.OmittedDotEnv;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.workspace.invocation.Risks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the running services whose image was built with a `.env` that their next image lacks.
final class LostVariables {
    private LostVariables() {}

    /// One statement for each service and file.
    ///
    /// @param stored the specs that the deployment creates or updates
    /// @param builds by service name
    static List<String> find(
            ClusterClient manager, List<ServiceSpec> stored, Map<String, ServiceBuild> builds) {
        var found = new ArrayList<String>();
        List<ServiceSummary> live =
                stored.isEmpty()
                                || builds.values().stream()
                                        .allMatch(each -> each.source().omittedDotEnvs().isEmpty())
                        ? List.of()
                        : manager.services().list();
        for (ServiceSpec spec : stored) {
            ServiceBuild build = builds.get(spec.name());
            if (build == null) {
                continue;
            }
            for (OmittedDotEnv omitted : build.source().omittedDotEnvs()) {
                List<String> names = omitted.unexplained(spec);
                if (!names.isEmpty()
                        && findReplaced(live, spec)
                                .filter(image -> had(manager, image, omitted, names))
                                .isPresent()) {
                    found.add(
                            "%s was built with %s and will no longer get its variables %s; to keep them, add that file to env_file, or the line !%s to .dockerignore"
                                    .formatted(
                                            spec.name(),
                                            omitted.file(),
                                            Risks.named(names),
                                            omitted.name()));
                }
            }
        }
        return found;
    }

    /// The built image that the service runs, if it gets another one.
    private static Optional<ClusterImage> findReplaced(
            List<ServiceSummary> live, ServiceSpec spec) {
        return live.stream()
                .filter(each -> each.name().equals(spec.name()))
                .flatMap(each -> ClusterImage.find(each.spec().image()).stream())
                .filter(image -> image.isBuild() && !image.digest().isEmpty())
                .filter(image -> !spec.image().startsWith(image.name()))
                .findFirst();
    }

    /// The tag also reveals a file that only an earlier stage had, but only while the sources are unchanged.
    private static boolean had(
            ClusterClient manager, ClusterImage image, OmittedDotEnv omitted, List<String> names) {
        if (image.tag().equals(omitted.unfilteredTag().get())) {
            return true;
        }
        try {
            return !Collections.disjoint(
                    names, manager.images().variables(image.name() + "@" + image.digest()));
        } catch (BeltException.NotFound
                | BeltException.OperationFailed
                | BeltException.MissingCredentials _) {
            return false; // The leader is too old, the image is lost, or the role only previews.
        } catch (BeltException.Unreachable e) {
            if (e.code() != ClientProblem.UNAVAILABLE) {
                throw e;
            }
            return false; // The leader has no engine.
        }
    }
}
