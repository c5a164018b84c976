package belt.http.swarm.image;

import belt.core.Secret;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.ClusterImages;
import belt.http.swarm.node.LocalNode;
import belt.model.ImageStatus;
import belt.model.ImageSummary;
import belt.model.NodeId;
import belt.model.image.BuildStream;
import belt.model.image.BuilderInfo;
import belt.model.image.ClusterImage;
import belt.spec.ApiError;
import belt.spec.check.ImageName;
import belt.spec.json.JsonWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `/belt/v1/images`, and the answers that a registry would give for these images, by which Docker's client pins them too.
public final class ClusterImagesApi {
    private static final String PATH = "/belt/v1/images";

    private final LocalNode local;

    public ClusterImagesApi(LocalNode local) {
        this.local = local;
    }

    /// Before the route for all other registries.
    public void addTo(Router router) {
        router.on(Permission.READ, "GET", PATH, (exchange, _) -> list(exchange))
                .on(Permission.READ, "GET", PATH + "/builder", (exchange, _) -> builder(exchange))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        PATH + "/builder/missing",
                        (exchange, _) -> missingFiles(exchange))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        PATH + "/builder/build",
                        (exchange, _) -> ProgressReply.of(exchange, images()::build))
                .on(Permission.DEPLOY, "POST", PATH + "/load", (exchange, _) -> load(exchange))
                .on(Permission.DEPLOY, "POST", PATH + "/pull", (exchange, _) -> pull(exchange))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        PATH + "/volumes",
                        (exchange, _) -> volumes(exchange))
                .on(Permission.DEPLOY, "POST", PATH + "/tag", (exchange, _) -> tag(exchange))
                .on(Permission.DEPLOY, "POST", PATH + "/lend", (exchange, _) -> lend(exchange))
                .on(Permission.DEPLOY, "DELETE", PATH + "/tag", (exchange, _) -> untag(exchange))
                .on(
                        Permission.DEPLOY,
                        "GET",
                        "/distribution/" + ClusterImage.HOST + "/{name...}/json",
                        this::distribution);
    }

    private ClusterImages images() {
        return local.images()
                .orElseThrow(() ->
                        ApiError.unavailable("this node has no engine, so it cannot store images"));
    }

    private ClusterImages ofManager() {
        if (!local.facts().manager()) {
            throw ApiError.unavailable(
                    "This node is not a swarm manager. Only managers can list and tag the cluster's images.");
        }
        return images();
    }

    private static ClusterImage name(String text) {
        return ClusterImage.find(text)
                .orElseThrow(() ->
                        ApiError.badRequest("'" + text + "' is not a valid cluster image name"));
    }

    private void list(Exchange exchange) throws IOException, InterruptedException {
        List<ImageStatus> all = ofManager().list();
        exchange.longJson(200, json -> json.array(all, (w, each) -> w.object(o -> write(o, each))));
    }

    private static void write(JsonWriter json, ImageStatus status) {
        ImageSummary image = status.image();
        json.text("Digest", image.digest());
        json.array("Names", image.tags(), (w, tag) -> w.value(tag.name()));
        json.text("Architecture", image.architecture());
        json.number("Size", image.sizeBytes());
        json.number("Copies", status.copies());
        json.array("Services", status.services(), JsonWriter::value);
    }

    private void builder(Exchange exchange) throws InterruptedException {
        BuilderInfo info = images().builder();
        exchange.json(
                200,
                json ->
                        json.object(o -> {
                            o.text("Engine", info.engine());
                            o.text("Buildx", info.buildx());
                        }));
    }

    /// The request and the response have one digest on each line.
    private void missingFiles(Exchange exchange) throws IOException, InterruptedException {
        List<String> digests =
                new String(exchange.body(BuildStream.MAX_DIGESTS * 65), StandardCharsets.UTF_8)
                        .lines()
                        .toList();
        exchange.send(
                200,
                "text/plain",
                String.join("\n", images().missingFiles(digests)).getBytes(StandardCharsets.UTF_8));
    }

    private void load(Exchange exchange) throws IOException, InterruptedException {
        ClusterImages images = images();
        ProgressReply.of(exchange, (archive, _) -> images.add(archive));
    }

    private void pull(Exchange exchange) throws IOException, InterruptedException {
        ClusterImages images = images();
        String reference = reference(exchange);
        Secret login = login(exchange);
        ProgressReply.of(exchange, (_, _) -> images.pull(reference, login));
    }

    private void volumes(Exchange exchange) throws IOException, InterruptedException {
        ClusterImages images = images();
        String reference = reference(exchange);
        Secret login = login(exchange);
        boolean pull = exchange.query().text("pull").equals("true");
        ProgressReply.of(
                exchange,
                (_, _) -> images.volumes(reference, pull, login),
                (json, paths) -> json.array("Volumes", paths, JsonWriter::value));
    }

    private static String reference(Exchange exchange) {
        String reference = exchange.query().text("image");
        if (!ImageName.isValid(reference)) {
            throw ApiError.badRequest("'" + reference + "' is not a valid image name");
        }
        return reference;
    }

    private static @Nullable Secret login(Exchange exchange) {
        String header = exchange.header("X-Registry-Auth");
        return header == null ? null : Secret.of(header);
    }

    private void tag(Exchange exchange) throws IOException, InterruptedException {
        ClusterImages images = ofManager();
        ClusterImage image = name(exchange.query().text("image"));
        if (image.digest().isEmpty()) {
            throw ApiError.badRequest(
                    image.name() + " must include the digest of the image to tag");
        }
        ProgressReply.of(
                exchange,
                (_, _) -> {
                    images.tag(image);
                    return image.digest();
                });
    }

    private void lend(Exchange exchange) {
        ClusterImages images = ofManager();
        String digest = exchange.query().text("digest");
        String node = exchange.query().text("node");
        if (!ClusterImage.isDigest(digest) || !node.matches("[a-zA-Z0-9]{1,64}")) {
            throw ApiError.badRequest("an image digest and a node ID are required");
        }
        images.lend(new NodeId(node), digest);
        exchange.empty(200);
    }

    private void untag(Exchange exchange) throws InterruptedException {
        String name = name(exchange.query().text("image")).name();
        Optional<ClusterImages> images = local.images();
        if (images.isPresent()) {
            images.get().untag(name);
        }
        exchange.empty(200);
    }

    private void distribution(Exchange exchange, List<String> parts) throws InterruptedException {
        ClusterImage name = name(ClusterImage.HOST + "/" + parts.getFirst());
        ImageSummary image =
                name.digest().isEmpty()
                        ? images().require(name.name())
                        : ofManager().list().stream()
                                .map(ImageStatus::image)
                                .filter(each -> each.digest().equals(name.digest()))
                                .findFirst()
                                .orElseThrow(() ->
                                        ApiError.notFound(
                                                "the cluster has no image " + name.digest()));
        exchange.json(
                200,
                json ->
                        json.object(o -> {
                            o.object(
                                    "Descriptor",
                                    descriptor -> {
                                        descriptor.text(
                                                "mediaType",
                                                "application/vnd.docker.container.image.v1+json");
                                        descriptor.text("digest", image.digest());
                                    });
                            o.array(
                                    "Platforms",
                                    List.of(image.architecture()),
                                    (w, architecture) ->
                                            w.object(platform -> {
                                                platform.text("architecture", architecture);
                                                platform.text("os", "linux");
                                            }));
                        }));
    }
}
