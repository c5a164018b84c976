package belt.client;

import static belt.client.ApiRequests.word;

import belt.model.NetworkSpec;
import belt.spec.json.SpecCodec;
import java.util.List;

/// The cluster's networks.
public final class NetworkClient {
    private final ApiRequests api;

    NetworkClient(ApiRequests api) {
        this.api = api;
    }

    /// The cluster's networks, and those of the node that responds.
    public List<NetworkSummary> list() {
        return api.getList(Read.NETWORKS.target()).stream().map(NetworkSummary::of).toList();
    }

    /// @return the new network's id
    public String create(NetworkSpec spec) {
        return api.object(api.post("/networks/create", Specs.encode(SpecCodec.NETWORK, spec)))
                .text("Id");
    }

    public void remove(String id) {
        api.delete("/networks/" + word(id));
    }
}
