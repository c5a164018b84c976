package belt.http.swarm.adoption;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.server.ApiHandler;
import belt.http.server.Exchange;
import belt.http.server.Router;
import belt.http.swarm.image.ProgressReply;
import belt.model.AdoptionRequest;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.spec.ApiError;
import belt.spec.json.ServiceSpecJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// `/belt/v1/adoptions`: this node's part of the adoption of a Compose project. Only administrators may use it.
public final class AdoptionApi {

    /// The agent's `NodeAdoptions` documents the operations.
    public interface Adoptions {
        List<String> unfinished();

        /// Whether Docker Compose may create a container for the project.
        boolean admits(String project) throws InterruptedException;

        String storeImage(String id) throws InterruptedException;

        void prepare(String project, AdoptionRequest request) throws InterruptedException;

        void recordFiles(ServiceSpec spec) throws InterruptedException;

        void stop(String project) throws InterruptedException;

        void finish(String project) throws InterruptedException;

        void undo(String project) throws InterruptedException;
    }

    private static final int MAX_BODY_BYTES = 8 << 20;

    private final Adoptions node;

    public AdoptionApi(Adoptions node) {
        this.node = node;
    }

    /// Adds the routes. The result also refuses containers of Docker Compose for adopted projects.
    public ApiHandler extend(Router router) {
        router.on("POST", "/belt/v1/adoptions/{project}/{action}", this::answer);
        return exchange -> {
            if (exchange.method().equals("POST") && exchange.path().equals("/containers/create")) {
                String project = projectOf(exchange.body(MAX_BODY_BYTES));
                if (!project.isEmpty() && !node.admits(project)) {
                    throw new ApiError(
                            409,
                            "project "
                                    + project
                                    + " was adopted by belt, and a second instance would write to the same data; use belt compose, or return to Docker Compose with: belt compose down");
                }
            }
            router.answer(exchange);
        };
    }

    /// Empty for a malformed request, which the engine reports more precisely.
    private static String projectOf(byte[] container) {
        try {
            return JsonBodies.parse(container)
                    .textMap("Labels")
                    .getOrDefault("com.docker.compose.project", "");
        } catch (ApiError | BeltException _) {
            return "";
        }
    }

    private void answer(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        String project = parts.getFirst();
        if (!project.matches("[a-z0-9][a-z0-9_-]*")) {
            throw ApiError.badRequest("'" + project + "' is not a valid project name");
        }
        String action = parts.getLast();
        if (!List.of("image", "prepare", "files", "stop", "finish", "undo").contains(action)) {
            throw ApiError.notFound("page not found");
        }
        ProgressReply.of(
                exchange,
                (body, _) -> {
                    try {
                        return run(
                                project, action, JsonBodies.parse(body.readNBytes(MAX_BODY_BYTES)));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                (json, digest) -> {
                    json.flag("Done", true);
                    json.textIfAny("Digest", digest);
                });
    }

    /// @return the digest of a stored image; otherwise empty
    private String run(String project, String action, JsonObject body) throws InterruptedException {
        switch (action) {
            case "prepare" -> node.prepare(project, request(body));
            case "files" -> node.recordFiles(ServiceSpecJson.read(body));
            case "stop" -> node.stop(project);
            case "finish" -> node.finish(project);
            case "undo" -> node.undo(project);
            default -> {
                String image = body.text("ID");
                if (!ClusterImage.isDigest(image)) {
                    throw ApiError.badRequest("'" + image + "' is not an image ID");
                }
                return node.storeImage(image);
            }
        }
        return "";
    }

    private static AdoptionRequest request(JsonObject body) {
        return new AdoptionRequest(
                body.objects("Stages").stream()
                        .map(stage -> new AdoptionRequest.Stage(stage.texts("Containers")))
                        .toList(),
                body.textMap("Binds"),
                body.textMap("Anonymous"));
    }
}
