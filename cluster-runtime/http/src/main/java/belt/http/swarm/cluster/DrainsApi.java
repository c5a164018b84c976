package belt.http.swarm.cluster;

import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.http.server.Exchange;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.NodeId;
import belt.model.drain.DrainRequest;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// `/belt/v1/drains`: starts and ends drains. They are read as resources.
public final class DrainsApi {
    private static final String PATH = "/belt/v1/drains";
    private static final Pattern NAME = Pattern.compile("[a-z0-9]{1,25}");
    private static final int MAX_REQUEST_BYTES = 400_000;

    private final LeaderGate gate;

    public DrainsApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on("POST", PATH, gate.onLeader(DrainsApi::start))
                .on("POST", PATH + "/cancel", gate.onLeader(DrainsApi::cancel))
                .on("POST", PATH + "/release", gate.onLeader(DrainsApi::release));
    }

    private static void start(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        DrainRequest request = decode(Requests.body(exchange).text("Payload"));
        if (!NAME.matcher(request.name()).matches()) {
            throw ApiError.badRequest("invalid drain name '" + request.name() + "'");
        }
        if (request.nodes().isEmpty() || request.nodes().size() > DrainRequest.MAX_NODES) {
            throw ApiError.badRequest(
                    "a drain takes 1 to "
                            + DrainRequest.MAX_NODES
                            + " nodes, not "
                            + request.nodes().size());
        }
        if (request.timeout().isNegative()) {
            throw ApiError.badRequest("invalid drain timeout " + request.timeout());
        }
        leading.control().startDrain(request);
        exchange.empty(204);
    }

    private static DrainRequest decode(String payload) {
        try {
            byte[] bytes = Base64.getDecoder().decode(payload);
            if (bytes.length > MAX_REQUEST_BYTES) {
                throw ApiError.badRequest(
                        "the drain has "
                                + bytes.length
                                + " bytes: the limit is "
                                + MAX_REQUEST_BYTES);
            }
            return RecordCodec.of(DrainRequest.class).decode(bytes);
        } catch (MalformedException | IllegalArgumentException e) {
            throw ApiError.badRequest("invalid drain payload: " + e.getMessage());
        }
    }

    private static void cancel(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        leading.control().cancelDrain(Requests.body(exchange).text("Name"));
        exchange.empty(204);
    }

    private static void release(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        List<String> ids = Requests.body(exchange).texts("Nodes");
        leading.control().releaseNodes(ids.stream().map(NodeId::new).collect(Collectors.toSet()));
        exchange.empty(204);
    }
}
