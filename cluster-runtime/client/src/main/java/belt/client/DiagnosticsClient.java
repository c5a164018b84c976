package belt.client;

import static belt.client.ApiRequests.word;

import belt.core.probe.RequestProbe;

/// Inspects, probes and repairs a node's networking.
public final class DiagnosticsClient {
    private final ApiRequests api;

    DiagnosticsClient(ApiRequests api) {
        this.api = api;
    }

    /// How the node forwards connections to a service.
    ///
    /// @param service its id
    /// @param port the published one at which the node tries its tasks, `5353/udp`; empty for the first one of TCP
    public ServiceForwarding serviceForwarding(String service, String port) {
        String query = port.isEmpty() ? "" : "?port=" + word(port);
        return ServiceForwarding.of(
                api.getObject("/belt/v1/diagnosis/services/" + word(service) + query));
    }

    /// Restores what others changed in the node's kernel.
    ///
    /// @return the number of repairs
    public long repairNetworks() {
        return api.object(api.post("/belt/v1/diagnosis/repair")).number("Repairs");
    }

    /// Has the node send and answer test requests.
    public RequestProbe requests() {
        return new RequestProbeClient(api);
    }
}
