package belt.operations.applications.stack.image;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.image.ImageSecret;
import belt.core.BeltException;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the secrets in the images of a service's earlier spec that its current images lack. What both contain is there on purpose, or
/// leaves with the next deployment. Not thread-safe.
public final class ImageSecrets {
    private final ClusterClient manager;
    private final Map<String, List<ImageSecret>> searched = new HashMap<>();

    public ImageSecrets(ClusterClient manager) {
        this.manager = manager;
    }

    /// Asks for consent if a rollback would hand such secrets to nodes and containers again.
    ///
    /// @param current null if the service does not exist
    public void confirm(
            @Nullable ServiceSpec current, ServiceSpec restored, BiConsumer<String, Risk> risks) {
        List<String> found;
        try {
            found = onlyIn(restored, current).stream().map(ImageSecrets::describe).toList();
        } catch (BeltException.OperationFailed e) {
            risks.accept(
                    "the earlier images of %s could not be searched for secrets: %s"
                            .formatted(restored.name(), e.getMessage()),
                    Risk.EXPOSE);
            return;
        }
        if (!found.isEmpty()) {
            risks.accept(
                    "the rollback deploys an image of %s that contains %s"
                            .formatted(restored.name(), Risks.named(found)),
                    Risk.EXPOSE);
        }
    }

    public static String describe(ImageSecret secret) {
        return secret.name() + " in " + secret.path();
    }

    /// @param current null if the service does not exist; its mounted files may then be secrets on purpose, and are not searched
    /// @throws BeltException.OperationFailed if an image cannot be read
    public List<ImageSecret> onlyIn(ServiceSpec earlier, @Nullable ServiceSpec current) {
        List<String> now = current == null ? List.of() : images(current).toList();
        List<ImageSecret> found =
                (current == null ? built(earlier) : images(earlier))
                        .filter(image -> !now.contains(image))
                        .flatMap(this::search)
                        .distinct()
                        .toList();
        if (found.isEmpty()) {
            return found;
        }
        Set<String> kept =
                now.stream()
                        .flatMap(this::search)
                        .map(ImageSecret::path)
                        .collect(Collectors.toSet());
        return found.stream().filter(secret -> !kept.contains(secret.path())).toList();
    }

    private static Stream<String> images(ServiceSpec spec) {
        return Stream.concat(
                built(spec),
                spec.container().projectMounts().stream()
                        .filter(mount -> !mount.seedOnly())
                        .map(ProjectMount::image)
                        .filter(image -> !image.isEmpty()));
    }

    private static Stream<String> built(ServiceSpec spec) {
        return ClusterImage.find(spec.image()).stream()
                .filter(image -> image.isBuild() && !image.digest().isEmpty())
                .map(_ -> spec.image());
    }

    private Stream<ImageSecret> search(String image) {
        return searched.computeIfAbsent(image, this::ask).stream();
    }

    private List<ImageSecret> ask(String image) {
        try {
            return manager.images().secrets(image);
        } catch (BeltException.NotFound _) {
            return List.of(); // The leader is too old for this.
        } catch (BeltException.Unreachable e) {
            if (e.code() != ClientProblem.UNAVAILABLE) {
                throw e;
            }
            return List
                    .of(); // A manager without an engine cannot read images, but it can roll back.
        }
    }
}
