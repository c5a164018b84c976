package belt.http.swarm.adoption;

import belt.core.BeltException;
import belt.http.json.JsonBodies;
import belt.http.server.ApiHandler;
import belt.http.server.Exchange;
import belt.http.server.Router;
import belt.http.swarm.image.ProgressReply;
import belt.model.AdoptionRequest;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.spec.ApiError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// `/belt/v1/adoptions`: stores the images of a Compose project that is about to be adopted. Only administrators may use it.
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
        router.on("POST", "/belt/v1/adoptions/{project}/image", this::answer);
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

    /// Whether Docker Compose allows this name. Nodes use it as a file name.
    public static boolean isProject(String name) {
        return name.matches("[a-z0-9][a-z0-9_-]*");
    }

    private void answer(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        ProgressReply.of(
                exchange,
                (body, _) -> {
                    try {
                        return storeImage(
                                JsonBodies.parse(body.readNBytes(MAX_BODY_BYTES)).text("ID"));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                (json, digest) -> {
                    json.flag("Done", true);
                    json.text("Digest", digest);
                });
    }

    private String storeImage(String id) throws InterruptedException {
        if (!ClusterImage.isDigest(id)) {
            throw ApiError.badRequest("'" + id + "' is not an image ID");
        }
        return node.storeImage(id);
    }
}
