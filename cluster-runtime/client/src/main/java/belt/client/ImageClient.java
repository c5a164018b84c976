package belt.client;

import static belt.client.ApiRequests.NOTHING;
import static belt.client.ApiRequests.registryAuth;
import static belt.client.ApiRequests.word;

import belt.client.image.ClusterImageSummary;
import belt.client.image.ImageSecret;
import belt.client.link.Patience;
import belt.client.link.Upload;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.model.image.BuildStream;
import belt.model.image.BuilderInfo;
import belt.model.image.ClusterImage;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/// Images in registries, in the cluster and in a node's engine.
public final class ImageClient {
    private final ApiRequests api;

    ImageClient(ApiRequests api) {
        this.api = api;
    }

    /// The registry's data of an image: its digest and platforms.
    ///
    /// @param login as in {@link ServiceClient#create(belt.model.ServiceSpec, Secret)}
    public ImageDistribution distribution(String image, Secret login) {
        String path = "/distribution/" + word(image).replace("%2F", "/") + "/json";
        return ImageDistribution.of(
                api.object(api.send("GET", path, NOTHING, registryAuth(login)).body()));
    }

    /// Has a node get the images of a service, with the service's registry login.
    ///
    /// @return false while the pull is running
    /// @throws BeltException.Conflict if it has failed
    public boolean prefetch(String serviceId, String nodeId) {
        return api.object(
                        api.post(
                                "/belt/v1/services/"
                                        + word(serviceId)
                                        + "/prefetch?node="
                                        + word(nodeId)))
                .flag("Ready");
    }

    /// The images that the cluster keeps itself.
    public List<ClusterImageSummary> list() {
        return api.getList(Read.IMAGES.target()).stream()
                .map(image ->
                        new ClusterImageSummary(
                                image.text("Digest"),
                                image.texts("Names"),
                                image.text("Architecture"),
                                image.number("Size"),
                                image.number("Copies"),
                                image.texts("Services")))
                .toList();
    }

    /// What this node builds with.
    public BuilderInfo builder() {
        JsonObject info = api.getObject("/belt/v1/images/builder");
        return new BuilderInfo(info.text("Engine"), info.text("Buildx"));
    }

    /// Builds an image on this node, uploading only the files that it lacks. The node keeps the image.
    ///
    /// @param digests those of all files of the contexts
    /// @param request gives the {@link BuildStream} with the files of some digests attached
    /// @param output gets what the build prints, in pieces, and an empty text each second
    /// @return its digest
    /// @throws BeltException.OperationFailed with the engine's message if the build fails
    public String build(
            Set<String> digests, Function<Set<String>, Upload> request, Consumer<String> output) {
        JsonObject end =
                lastLine(
                        "builder/build",
                        request.apply(missingFiles(List.copyOf(digests))),
                        Map.of(),
                        output);
        return end.text("Code").equals(BuildStream.CACHE_MISS)
                ? imageWork("builder/build", request.apply(digests), Map.of(), output)
                : digest(end);
    }

    private Set<String> missingFiles(List<String> digests) {
        var missing = new HashSet<String>();
        for (int start = 0; start < digests.size(); start += BuildStream.MAX_DIGESTS) {
            String batch =
                    String.join(
                            "\n",
                            digests.subList(
                                    start,
                                    Math.min(digests.size(), start + BuildStream.MAX_DIGESTS)));
            byte[] answer =
                    api.send(
                                    "POST",
                                    "/belt/v1/images/builder/missing",
                                    batch.getBytes(StandardCharsets.UTF_8))
                            .body();
            new String(answer, StandardCharsets.UTF_8).lines().forEach(missing::add);
        }
        return missing;
    }

    /// Has this node keep the image of an archive of `docker save`. As {@link #build} otherwise.
    public String load(Upload archive, Consumer<String> output) {
        return imageWork("load", archive, Map.of(), output);
    }

    /// Opens an image of this node's engine as an archive of `docker save`.
    public InputStream save(String id) {
        return api.stream("/images/" + id + "/get");
    }

    /// Has this node pull an image and keep it. As {@link #build} otherwise.
    public String pull(String image, Secret login, Consumer<String> output) {
        return imageWork("pull?image=" + word(image), Upload.NOTHING, registryAuth(login), output);
    }

    /// The paths of an image's `VOLUME` instructions.
    ///
    /// @param pull whether to pull the image from its registry if the node lacks it
    public List<String> volumes(String image, boolean pull, Secret login, Consumer<String> output) {
        JsonObject end =
                lastLine(
                        "volumes?image=" + word(image) + "&pull=" + pull,
                        Upload.NOTHING,
                        registryAuth(login),
                        output);
        if (!end.has("Volumes")) {
            throw new BeltException.OperationFailed(
                    ClientProblem.FAILED,
                    end.has("Error") ? end.text("Error") : api.place() + " sent no result");
        }
        return end.texts("Volumes");
    }

    /// Has the leader search a pinned cluster image for the cluster's secrets.
    ///
    /// @throws BeltException.OperationFailed if the image cannot be read
    public List<ImageSecret> secrets(String image) {
        return search(image).objects("Secrets").stream()
                .map(each ->
                        new ImageSecret(each.text("Path"), each.text("Name"), each.flag("InUse")))
                .toList();
    }

    /// The names of the variables in the `.env` files that were copied into a pinned cluster image.
    ///
    /// @throws BeltException.OperationFailed if the image cannot be read
    public List<String> variables(String image) {
        return search(image).texts("Variables");
    }

    private JsonObject search(String image) {
        byte[] lines =
                api.get(
                                "/belt/v1/images/secrets?image=" + word(image),
                                Patience.of(Duration.ofSeconds(5), Duration.ofMinutes(5)))
                        .body();
        JsonObject end =
                api.object(
                        new String(lines, StandardCharsets.UTF_8)
                                .lines()
                                .reduce("{}", (_, last) -> last)
                                .getBytes(StandardCharsets.UTF_8));
        if (!end.has("Secrets")) {
            throw new BeltException.OperationFailed(
                    ClientProblem.FAILED,
                    end.has("Error") ? end.text("Error") : api.place() + " sent no result");
        }
        return end;
    }

    /// Gives an image that some node keeps its name; this manager keeps it too.
    ///
    /// @param image pinned
    public void tag(ClusterImage image, Consumer<String> output) {
        imageWork(
                "tag?image=" + word(image.name() + "@" + image.digest()),
                Upload.NOTHING,
                Map.of(),
                output);
    }

    /// On a manager: lets a node fetch a cluster image for work that is no task, such as a build.
    public void lend(String nodeId, String digest) {
        try {
            api.post("/belt/v1/images/lend?node=" + word(nodeId) + "&digest=" + word(digest));
        } catch (BeltException.NotFound e) {
            // A manager of 0.4.0 lacks the route, and lets every node fetch every image.
            if (e.code() != ClientProblem.NOT_UNDERSTOOD) {
                throw e;
            }
        }
    }

    /// Removes a name of an image on this manager only.
    public void untag(String name) {
        api.delete("/belt/v1/images/tag?image=" + word(name));
    }

    private String imageWork(
            String request, Upload body, Map<String, String> headers, Consumer<String> output) {
        return digest(lastLine(request, body, headers, output));
    }

    private JsonObject lastLine(
            String request, Upload body, Map<String, String> headers, Consumer<String> output) {
        var last = new AtomicReference<>(JsonObject.empty());
        api.upload(
                "/belt/v1/images/" + request,
                body,
                headers,
                line -> {
                    JsonObject step = api.object(line.getBytes(StandardCharsets.UTF_8));
                    last.set(step);
                    output.accept(step.text("Output"));
                });
        return Objects.requireNonNull(last.get());
    }

    private String digest(JsonObject end) {
        if (!ClusterImage.isDigest(end.text("Digest"))) {
            throw new BeltException.OperationFailed(
                    ClientProblem.FAILED,
                    end.has("Error") ? end.text("Error") : api.place() + " returned no image");
        }
        return end.text("Digest");
    }
}
