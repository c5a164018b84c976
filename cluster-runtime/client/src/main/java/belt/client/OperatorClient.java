package belt.client;

import static belt.client.ApiRequests.word;

import java.util.List;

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
}
