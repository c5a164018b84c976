package belt.http.swarm.service;

import belt.core.ClaimLabel;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.ClientRole;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.ProjectMount;
import belt.model.ResourceAccess;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeSnapshot;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// Begins and signals the restores and moves of volumes. Their progress is read as resources.
public final class HandoversApi {
    private static final String PATH = "/belt/v1/handovers";

    /// With its orders, a handover must fit into one entry of the log.
    private static final int MAX_BYTES = 100_000;

    private final LeaderGate gate;

    public HandoversApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(Permission.DEPLOY, "POST", PATH, gate.onLeader(HandoversApi::submit))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        PATH + "/{id}/{signal}",
                        gate.onLeader(HandoversApi::signal));
    }

    private static void submit(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        HandoverRequest request = decode(Requests.body(exchange).text("Payload"));
        check(request);
        if (needsAdmin(request.parts(), request.attended())) {
            ClientRole.of(exchange, leading.store())
                    .require(
                            ResourceAccess.Level.ADMIN,
                            "using a copy on a node's disk, or restoring a path of a node,");
        }
        leading.control().submitHandover(request);
        exchange.empty(204);
    }

    /// Only admins may read or change a node's disk directly.
    private static boolean needsAdmin(List<VolumeHandover.Part> parts, boolean attended) {
        return attended
                || parts.stream()
                        .anyMatch(part ->
                                !part.retained().isEmpty()
                                        || (part.snapshot() != null
                                                && ProjectMount.isNodePath(
                                                        part.snapshot().volume())));
    }

    private static HandoverRequest decode(String payload) {
        try {
            byte[] bytes = Base64.getDecoder().decode(payload);
            if (bytes.length > MAX_BYTES) {
                throw ApiError.badRequest(
                        "the request has %d bytes: the limit is %d"
                                .formatted(bytes.length, MAX_BYTES));
            }
            return RecordCodec.of(HandoverRequest.class).decode(bytes);
        } catch (MalformedException | IllegalArgumentException e) {
            throw ApiError.badRequest("invalid handover payload: " + e.getMessage());
        }
    }

    private static void check(HandoverRequest request) {
        if (!request.id().matches("[a-z0-9]{8,25}")) {
            throw ApiError.badRequest("invalid handover ID '" + request.id() + "'");
        }
        List<String> volumes = request.parts().stream().map(VolumeHandover.Part::volume).toList();
        if (volumes.isEmpty()
                || volumes.stream().distinct().count() < volumes.size()
                || !volumes.containsAll(request.copies().keySet())) {
            throw ApiError.badRequest("a handover must list each of its volumes once");
        }
        for (VolumeHandover.Part part : request.parts()) {
            String volume = part.volume();
            if (volume.contains("{") || !ClaimLabel.isClaimable(volume)) {
                throw ApiError.badRequest("'" + volume + "' is not a valid volume name");
            }
            VolumeSnapshot snapshot = part.snapshot();
            boolean hasCopy = request.copies().containsKey(volume);
            boolean retained = !part.retained().isEmpty();
            if (snapshot != null
                    ? hasCopy || retained
                    : retained ? !hasCopy : hasCopy && !request.attended()) {
                throw ApiError.badRequest(
                        "volume " + volume + " has contradictory sources for its new copy");
            }
            if (snapshot != null && part.isCopy()) {
                checkCopy(snapshot.volume(), volume, volumes);
            }
        }
    }

    private static void checkCopy(String source, String target, List<String> volumes) {
        if (volumes.contains(source)) {
            throw ApiError.badRequest("volume " + source + " is both a source and a target");
        }
        Optional<String> mismatch = VolumeHandover.Part.findMismatch(source, target);
        if (mismatch.isPresent()) {
            throw ApiError.badRequest(mismatch.get());
        }
    }

    private static void signal(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        VolumeHandover.Signal signal =
                switch (parts.getLast()) {
                    case "renew" -> VolumeHandover.Signal.RENEW;
                    case "precopied" -> VolumeHandover.Signal.PRECOPIED;
                    case "copied" -> VolumeHandover.Signal.COPIED;
                    case "cancel" -> VolumeHandover.Signal.CANCEL;
                    default -> throw ApiError.notFound("page not found");
                };
        String id = parts.getFirst();
        boolean restricted =
                leading
                        .store()
                        .read(view -> List.copyOf(view.resources(VolumeHandover.KIND)))
                        .stream()
                        .map(VolumeHandover.KIND::decode)
                        .filter(each -> each.id().equals(id))
                        .anyMatch(each ->
                                each.isRecovery()
                                        || needsAdmin(each.parts(), each.origin().attended()));
        if (restricted) {
            ClientRole.of(exchange, leading.store())
                    .require(
                            ResourceAccess.Level.ADMIN, "changing " + VolumeHandover.operation(id));
        }
        leading.control().signalHandover(id, signal);
        exchange.empty(204);
    }
}
