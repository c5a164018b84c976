package belt.client;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.AdoptionRequest;
import belt.model.ServiceSpec;
import belt.spec.json.SpecCodec;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/// One node's part of the adoption of a Compose project. The agent's `NodeAdoptions` documents the operations.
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

    public void prepare(AdoptionRequest request) {
        post(
                "prepare",
                JsonObject.empty()
                        .put(
                                request.stages().stream()
                                        .map(stage ->
                                                JsonObject.empty()
                                                        .put(stage.containers(), "Containers"))
                                        .toList(),
                                "Stages")
                        .put(request.binds(), "Binds")
                        .put(request.anonymous(), "Anonymous"));
    }

    /// Has the node compare a service's shipped files with the adopted ones now, instead of during the downtime.
    public void recordFiles(ServiceSpec spec) {
        post("files", Specs.encode(SpecCodec.SERVICE, spec));
    }

    public void stop() {
        post("stop", JsonObject.empty());
    }

    public void finish() {
        post("finish", JsonObject.empty());
    }

    public void undo() {
        post("undo", JsonObject.empty());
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
