package belt.client;

import static belt.client.ApiRequests.word;

import belt.core.json.JsonObject;
import belt.model.state.AccessPolicy;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The operators' certificates that the cluster knows.
public final class OperatorClient {
    private final ApiRequests api;

    OperatorClient(ApiRequests api) {
        this.api = api;
    }

    /// The operators' certificates that the cluster knows of.
    public List<OperatorSummary> list() {
        return api.getList("/belt/v1/operators").stream().map(OperatorSummary::of).toList();
    }

    /// Tells the cluster of an operator's certificate; has no effect if it is known.
    public void add(OperatorSummary operator) {
        api.put(
                "/belt/v1/operators/" + word(operator.serial()),
                JsonObject.empty()
                        .put(operator.name(), "Name")
                        .put(operator.role(), "Role")
                        .put(operator.creatorSerial(), "CreatorSerial")
                        .put(operator.made().toString(), "Made")
                        .put(operator.expires().toString(), "Expires"));
    }

    /// Revokes an operator's certificate.
    ///
    /// @param serial its serial number
    public void revoke(String serial) {
        api.delete("/belt/v1/operators/" + word(serial));
    }

    /// Changes what the nodes accept.
    ///
    /// @return the stored policy
    public AccessPolicy changePolicy(UnaryOperator<AccessPolicy> change) {
        var resources = new ResourceClient(api);
        return resources
                .change(
                        AccessPolicy.KIND,
                        AccessPolicy.NAME,
                        stored -> Optional.of(change.apply(stored.orElse(AccessPolicy.NONE))))
                .orElseThrow();
    }

    /// Makes this one node refuse certificates, even if it is not in the cluster.
    public void revokeLocally(List<String> serials) {
        api.put("/belt/v1/revocations", JsonObject.empty().put(serials, "Serials"));
    }
}
