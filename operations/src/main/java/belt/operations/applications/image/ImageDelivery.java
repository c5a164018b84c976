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
import belt.operations.access.api.Polling;
import belt.operations.workspace.invocation.Reporter;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Brings images into the cluster. Each ends on a manager under its name, so that every node can fetch it.
public record ImageDelivery(Apis apis, Reporter out, StopRequest stop, Polling polling) {
    /// Ends a request from within, at Ctrl-C.
    private static final class Stopped extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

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
                                "'"
                                        + image
                                        + "' is not an image's name: small letters, as in shop/web:1.2"));
    }

    /// Builds on the first node of the architecture that answers.
    public void build(BuildSource source, Builders builders, String architecture)
            throws InterruptedException {
        var silent = new ArrayList<String>();
        for (NodeSummary node : builders.of(architecture)) {
            Optional<ClusterClient> client = findAnswering(node, silent);
            if (client.isPresent()) {
                tag(source.image().pinned(buildOn(node.hostname(), client.get(), source)));
                return;
            }
        }
        var problem =
                new BeltException.Unreachable(
                        ImageProblem.NO_BUILDER,
                        source.image().repository()
                                + " is for "
                                + architecture
                                + ", and no such node "
                                + (silent.isEmpty() ? "is ready" : "answers"));
        throw silent.isEmpty() ? problem : problem.withDetail(String.join("\n", silent));
    }

    private Optional<ClusterClient> findAnswering(NodeSummary node, List<String> reasons) {
        try {
            Optional<ClusterClient> client = apis.findMachine(node.hostname()).map(apis::of);
            client.ifPresentOrElse(
                    ClusterClient::ping,
                    () -> reasons.add(node.hostname() + ": not among the machines of belt ls"));
            return client;
        } catch (BeltException.Unreachable e) {
            reasons.add(node.hostname() + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    private String buildOn(String node, ClusterClient client, BuildSource source)
            throws InterruptedException {
        String what = source.image().repository() + " on " + node;
        out.say("building " + what);
        var log = new BuildLog(out);
        try {
            return stoppable(() ->
                    client.images()
                            .buildArchive(
                                    source.options(),
                                    out -> source.send(watched(out)),
                                    piece -> {
                                        check();
                                        log.add(piece);
                                    }));
        } catch (BeltException.OperationFailed e) {
            var failed =
                    new BeltException.OperationFailed(
                            ImageProblem.BUILD_FAILED,
                            "the build of " + what + " failed: " + e.getMessage(),
                            e);
            String lines = log.end();
            throw lines.isEmpty() ? failed : failed.withDetail(lines);
        }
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
                                                        out -> archive.writeTo(watched(out)),
                                                        _ -> check()))));
    }

    /// Has one node pull an image for all.
    ///
    /// @return the name, pinned
    public ClusterImage pull(ClusterImage name, String image, Secret login)
            throws InterruptedException {
        ClusterClient manager = manager();
        return tag(
                name.pinned(stored(name, () -> manager.images().pull(image, login, _ -> check()))));
    }

    /// Removes a name from all connected managers. The leader may copy it back between two of them, so this repeats until it is gone.
    public void untag(String name) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        List<ClusterClient> managers =
                manager.nodes().list().stream()
                        .filter(node -> node.manager() && node.ready())
                        .flatMap(node -> apis.findMachine(node.hostname()).stream())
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

    private ClusterImage tag(ClusterImage image) throws InterruptedException {
        ClusterClient manager = manager();
        return stored(
                image,
                () -> {
                    manager.images().tag(image, _ -> check());
                    return image;
                });
    }

    private ClusterClient manager() throws InterruptedException {
        return apis.manager().client();
    }

    private <T> T stored(ClusterImage image, Supplier<T> request) throws InterruptedException {
        try {
            return stoppable(request);
        } catch (BeltException.OperationFailed e) {
            throw e.code() == ClientProblem.FAILED
                    ? new BeltException.OperationFailed(
                            ImageProblem.NOT_STORED, image.name() + ": " + e.getMessage(), e)
                    : e;
        }
    }

    private static <T> T stoppable(Supplier<T> request) throws InterruptedException {
        try {
            return request.get();
        } catch (Stopped _) {
            throw new InterruptedException("an end is wanted");
        }
    }

    private void check() {
        if (stop.requested() || Thread.currentThread().isInterrupted()) {
            throw new Stopped();
        }
    }

    private OutputStream watched(OutputStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                check();
                out.write(bytes, offset, length);
            }
        };
    }
}
