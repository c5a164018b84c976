package belt.client;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/// The images of a Compose project that is about to be adopted, on its node.
public final class AdoptionClient {
    private final ApiRequests api;
    private final String project;

    AdoptionClient(ApiRequests api, String project) {
        this.api = api;
        this.project = project;
    }

    /// Adds an image of the node's engine to the cluster's images, and returns its digest.
    public String storeImage(String id) {
        return post("image", JsonObject.empty().put(id, "ID")).text("Digest");
    }

    private JsonObject post(String action, JsonObject body) {
        var last = new AtomicReference<>(JsonObject.empty());
        api.upload(
                "/belt/v1/adoptions/" + ApiRequests.word(project) + "/" + action,
                out -> out.write(body.bytes()),
                Map.of(),
                line -> last.set(api.object(line.getBytes(StandardCharsets.UTF_8))));
        JsonObject result = Objects.requireNonNull(last.get());
        if (!result.flag("Done")) {
            throw new BeltException.OperationFailed(
                    ClientProblem.FAILED,
                    result.has("Error") ? result.text("Error") : api.place() + " sent no result");
        }
        return result;
    }
}
