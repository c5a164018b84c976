package belt.http.swarm.cluster;

import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.upgrade.InstalledBuilds;
import belt.model.upgrade.UpgradeRequest;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// `/belt/v1/upgrades`: starts and cancels upgrades of workers. They are read as resources.
public final class UpgradesApi {

    private static final String PATH = "/belt/v1/upgrades";

    private final LeaderGate gate;

    public UpgradesApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on("POST", PATH, gate.onLeader(UpgradesApi::start))
                .on("POST", PATH + "/cancel", gate.onLeader(UpgradesApi::cancel))
                .on(Permission.READ, "GET", PATH + "/builds", gate.onLeader(UpgradesApi::builds));
    }

    private static void start(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        UpgradeRequest request = decode(Requests.body(exchange).text("Payload"));
        Optional<String> fault = request.findFault();
        if (fault.isPresent()) {
            throw ApiError.badRequest(fault.get());
        }
        leading.control().startUpgrade(request);
        exchange.empty(204);
    }

    private static UpgradeRequest decode(String payload) {
        try {
            return RecordCodec.of(UpgradeRequest.class).decode(Base64.getDecoder().decode(payload));
        } catch (MalformedException | IllegalArgumentException e) {
            throw ApiError.badRequest("invalid upgrade payload: " + e.getMessage());
        }
    }

    private static void cancel(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        String name = Requests.body(exchange).text("Name");
        if (!UpgradeRequest.isName(name)) {
            throw ApiError.badRequest("invalid upgrade name '" + name + "'");
        }
        leading.control().cancelUpgrade(name);
        exchange.empty(204);
    }

    private static void builds(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException {
        InstalledBuilds builds = leading.store().read(view -> InstalledBuilds.of(view.nodes()));
        String payload =
                Base64.getEncoder()
                        .encodeToString(RecordCodec.of(InstalledBuilds.class).encode(builds));
        exchange.longJson(200, json -> json.object(o -> o.text("Payload", payload)));
    }
}
