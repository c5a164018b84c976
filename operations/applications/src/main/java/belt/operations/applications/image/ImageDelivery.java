package belt.operations.applications.image;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.link.Upload;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Secret;
import belt.core.StopRequest;
import belt.model.image.ClusterImage;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Polling;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Brings images into the cluster. Each ends on a manager under its name, so that every node can fetch it.
public record ImageDelivery(Apis apis, StopRequest stop, Polling polling) {

    /// The name in the cluster of an image of an engine or registry: its own, without the registry.
    ///
    /// @throws BeltException.InvalidInput if it is none
    public static ClusterImage nameFor(String image) {
        String plain =
                image.replaceFirst("^([^/]*[.:][^/]*|localhost)/(library/)?", "")
                        .replaceFirst("@sha256:[0-9a-f]{64}$", "");
        return ClusterImage.find(ClusterImage.HOST + "/" + plain)
                .orElseThrow(() ->
                        new BeltException.InvalidInput(
                                ImageProblem.SOURCE,
                                "invalid image name '"
                                        + image
                                        + "': use a lowercase name, such as shop/web:1.2"));
    }

    /// Stores the image of an archive.
    ///
    /// @return the name, pinned
    public ClusterImage push(ClusterImage name, Upload archive) throws InterruptedException {
        ClusterClient manager = manager();
        return tag(
                name.pinned(
                        stored(
                                name,
                                () ->
                                        manager.images()
                                                .load(
                                                        out ->
                                                                archive.writeTo(
                                                                        cancellation().watch(out)),
                                                        _ -> cancellation().check()))));
    }

    /// Stores an image without uploading the layers that the manager has.
    ///
    /// @param archive gives an archive with the missing ones among `layers`
    public ClusterImage push(
            ClusterImage name, List<String> layers, Function<Set<String>, Upload> archive)
            throws InterruptedException {
        return push(
                name,
                archive.apply(
                        layers.isEmpty() ? Set.of() : manager().binds().missingLayers(layers)));
    }

    /// Has one node pull an image for all.
    ///
    /// @return the name, pinned
    public ClusterImage pull(ClusterImage name, String image, Secret login)
            throws InterruptedException {
        ClusterClient manager = manager();
        return tag(
                name.pinned(
                        stored(
                                name,
                                () ->
                                        manager.images()
                                                .pull(image, login, _ -> cancellation().check()))));
    }

    /// Removes a name from all connected managers. The leader may copy it back between two of them, so this repeats until it is gone.
    public void untag(String name) throws InterruptedException {
        ClusterClient manager = apis.recentManager();
        List<NodeSummary> nodes = manager.nodes().list();
        MachineNodes machines = apis.machineNodes(nodes);
        List<ClusterClient> managers =
                nodes.stream()
                        .filter(node -> node.manager() && node.ready())
                        .flatMap(node -> machines.findMachine(node).stream())
                        .map(apis::of)
                        .toList();
        polling.require(
                "no manager has the name " + name,
                CoreProblem.DEADLINE,
                () -> {
                    managers.forEach(each -> each.images().untag(name));
                    return manager.images().list().stream()
                            .noneMatch(image -> image.names().contains(name));
                });
    }

    ClusterImage tag(ClusterImage image) throws InterruptedException {
        ClusterClient manager = manager();
        return stored(
                image,
                () -> {
                    manager.images().tag(image, _ -> cancellation().check());
                    return image;
                });
    }

    private ClusterClient manager() throws InterruptedException {
        return apis.recentManager();
    }

    private <T> T stored(ClusterImage image, Supplier<T> request) throws InterruptedException {
        try {
            return cancellation().run(request);
        } catch (BeltException.OperationFailed e) {
            throw e.code() == ClientProblem.FAILED
                    ? new BeltException.OperationFailed(
                            ImageProblem.NOT_STORED, image.name() + ": " + e.getMessage(), e)
                    : e;
        }
    }

    private Cancellation cancellation() {
        return new Cancellation(stop);
    }
}
