package belt.client;

import belt.core.BeltException;
import belt.core.codec.RecordCodec;
import belt.core.json.JsonObject;
import belt.model.TypedResource;
import belt.model.drain.Drain;
import belt.model.drain.DrainRequest;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// The drains that the leader runs. Every request may be repeated.
public final class DrainClient {
    private static final String PATH = "/belt/v1/drains";

    private final ApiRequests api;

    DrainClient(ApiRequests api) {
        this.api = api;
    }

    /// Empty if the leader is too old to run drains.
    public List<TypedResource<Drain>> list() {
        return new ResourceClient(api).list(Drain.KIND);
    }

    public Optional<Drain> find(String name) {
        return new ResourceClient(api).find(Drain.KIND, name);
    }

    /// @throws BeltException.Refused if the managers have to be upgraded first
    public void start(DrainRequest request) {
        String payload =
                Base64.getEncoder()
                        .encodeToString(RecordCodec.of(DrainRequest.class).encode(request));
        try {
            api.post(PATH, JsonObject.empty().put(payload, "Payload"));
        } catch (BeltException.NotFound e) {
            if (e.code() != ClientProblem.NOT_UNDERSTOOD) {
                throw e;
            }
            throw new BeltException.Refused(
                            ClientProblem.NOT_UNDERSTOOD,
                            "the managers' beltd is too old to drain nodes: upgrade the cluster first")
                    .withRemedy("belt upgrade");
        }
    }

    /// Returns when the nodes have their availability back. Has no effect on a drain that has ended.
    public void cancel(String name) {
        api.post(PATH + "/cancel", JsonObject.empty().put(name, "Name"));
    }

    /// Ends the maintenance of the nodes with these IDs.
    public void release(List<String> nodes) {
        api.post(PATH + "/release", JsonObject.empty().put(nodes, "Nodes"));
    }
}
