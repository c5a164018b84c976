package belt.operations.applications.image;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.image.ClusterImageSummary;
import belt.core.ClaimLabel;
import belt.model.image.ClusterImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The cluster's nodes and named images, read once, for finding the results of builds.
public final class BuiltImages {
    /// @param image pinned
    public record Built(ClusterImage image, String architecture) {}

    private final Builders builders;
    private final List<ServiceSummary> services;
    private final List<ClaimSummary> claims;
    private final Map<String, Built> byName = new HashMap<>();

    public BuiltImages(ClusterClient manager) {
        this.builders = new Builders(manager.nodes().list());
        boolean hasChoice = builders.isMixed();
        this.services = hasChoice ? manager.services().list() : List.of();
        this.claims = hasChoice ? manager.volumes().claims() : List.of();
        for (ClusterImageSummary image : manager.images().list()) {
            image.names().stream()
                    .flatMap(name -> ClusterImage.find(name).stream())
                    .forEach(name ->
                            add(new Built(name.pinned(image.digest()), image.architecture())));
        }
    }

    Builders builders() {
        return builders;
    }

    void add(Built built) {
        byName.put(built.image().name(), built);
    }

    /// The result of a build, if the cluster has it for a suitable architecture.
    public Optional<Built> find(ServiceBuild build) {
        return find(build.source())
                .filter(built -> architectures(build).contains(built.architecture()));
    }

    Optional<Built> find(BuildSource source) {
        return Optional.ofNullable(byName.get(nameOf(source).name()));
    }

    /// Whether the cluster has an image that was built for this service, from any sources.
    public boolean wasBuilt(String service) {
        String repository = BuildSource.repository(service);
        return byName.values().stream()
                .anyMatch(built -> built.image().repository().equals(repository));
    }

    /// The preferred one first.
    List<String> architectures(ServiceBuild build) {
        Optional<ServiceSummary> live =
                services.stream().filter(each -> each.name().equals(build.service())).findFirst();
        Set<String> dataNodes =
                claims.stream()
                        .filter(claim ->
                                live.filter(claim::holds).isPresent()
                                        || build.volumes().stream()
                                                .anyMatch(name ->
                                                        ClaimLabel.matches(
                                                                name,
                                                                build.service(),
                                                                claim.volume())))
                        .map(ClaimSummary::nodeId)
                        .collect(Collectors.toSet());
        String current =
                live.map(each -> each.spec().task().placement().platforms())
                        .filter(platforms -> platforms.size() == 1)
                        .map(platforms -> platforms.getFirst().architecture())
                        .orElse("");
        return builders.architectures(build.source(), build.constraints(), dataNodes, current);
    }

    public ClusterImage nameOf(BuildSource source) {
        return source.storedImage(this::digestOf);
    }

    /// Empty if no image has the name.
    String digestOf(String name) {
        Built built = byName.get(name);
        return built == null ? "" : built.image().digest();
    }

    /// Whether a build uses an image of the cluster that does not exist.
    public boolean lacksBase(ServiceBuild build) {
        return !byName.keySet().containsAll(build.source().clusterBases());
    }
}
