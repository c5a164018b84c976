package belt.http.swarm.cluster;

import belt.core.json.JsonObject;
import belt.http.server.ClientRights;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.Cluster;
import belt.model.OperatorCertificate;
import belt.spec.ApiError;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The operators' certificates. They are made where the operator CA is: the API only gets what they say.
public final class OperatorsApi {
    private static final String PATH = "/belt/v1/operators";
    private static final int MAX_NAME = 64;

    private final LeaderGate gate;

    public OperatorsApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on("GET", PATH, gate.onLeader(OperatorsApi::list))
                .on("PUT", PATH + "/{serial}", gate.onLeader(OperatorsApi::put))
                .on("DELETE", PATH + "/{serial}", gate.onLeader(OperatorsApi::revoke));
    }

    private static void list(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException {
        List<OperatorCertificate> all =
                leading.store()
                        .read(view -> Optional.ofNullable(view.cluster()))
                        .map(Cluster::operators)
                        .orElse(List.of());
        exchange.longJson(
                200,
                json ->
                        json.array(
                                all,
                                (w, each) ->
                                        w.object(o -> {
                                            o.text("Serial", each.serial());
                                            o.text("Name", each.name());
                                            o.text("Role", each.role());
                                            o.text("Made", each.made().toString());
                                            o.text("Expires", each.expires().toString());
                                            o.textIfAny("Creator", each.creator());
                                            o.textIfAny("CreatorSerial", each.creatorSerial());
                                            o.textIfAny(
                                                    "KeysReceived",
                                                    Objects.toString(each.keysReceived(), ""));
                                            Instant revoked = each.revoked();
                                            o.text(
                                                    "Revoked",
                                                    revoked == null ? "" : revoked.toString());
                                        })));
    }

    private static void put(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        JsonObject body = Requests.body(exchange);
        String serial = parts.getFirst();
        if (!serial.matches("[0-9a-f]{1,40}")) {
            throw ApiError.badRequest("a serial number must have 1 to 40 hexadecimal digits");
        }
        String name = body.text("Name");
        if (name.isBlank() || name.length() > MAX_NAME) {
            throw ApiError.badRequest(
                    "an operator's name must have 1 to "
                            + MAX_NAME
                            + " characters: '"
                            + name
                            + "'");
        }
        String role = body.text("Role");
        if (Arrays.stream(Permission.values()).noneMatch(each -> each.toString().equals(role))) {
            throw ApiError.badRequest("invalid operator role: '" + role + "'");
        }
        // A client of the node's socket presents no certificate, so it names its own.
        String creator =
                Objects.requireNonNullElse(
                        ClientRights.forwarded(exchange), body.text("CreatorSerial"));
        leading.control()
                .addOperator(
                        new OperatorCertificate(
                                        serial,
                                        name,
                                        role,
                                        time(body, "Made"),
                                        time(body, "Expires"),
                                        null)
                                .createdBy("", creator));
        exchange.empty(200);
    }

    private static Instant time(JsonObject body, String name) {
        String text = body.text(name);
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw ApiError.badRequest("invalid " + name + ": '" + text + "'");
        }
    }

    private static void revoke(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        leading.control().revokeOperator(parts.getFirst());
        exchange.empty(200);
    }
}
