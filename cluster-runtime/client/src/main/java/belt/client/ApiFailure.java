package belt.client;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.preview.Finding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Maps the API's errors to belt's exceptions. The API's message is kept, since Docker's users know it.
final class ApiFailure {
    /// Docker's API reports a version conflict as a plain 500, recognisable only by this text (swarm API, `version`
    /// parameter). beltd also returns 500, for compatibility with the docker CLI.
    private static final String OUT_OF_SEQUENCE = "update out of sequence";

    /// Managers without a reachable leader return this text with 500 (swarm-semantics §6.2), or in gRPC's form with
    /// 503, which nodes that are not managers return too. One that loses
    /// the leadership while it stores a change says that the outcome is unknown.
    private static final List<String> NO_LEADER =
            List.of(
                    "does not have a leader",
                    "is no longer the leader",
                    "is not the leader",
                    "rpc error: code = Unavailable");

    /// The API sends this for compatibility with Swarm. It tells an operator nothing.
    private static final String RPC_PREFIX = "rpc error: code = \\w+ desc = ";

    private static final String NO_ROUTE = "page not found";

    private ApiFailure() {}

    static BeltException of(int status, byte[] body, String place) {
        String message = message(body);
        String said =
                message.isEmpty()
                        ? place + " returned status " + status
                        : message.replaceAll(RPC_PREFIX, "");
        boolean leaderless = NO_LEADER.stream().anyMatch(message::contains);
        if (status == 409 && said.contains("is paused, unpause the container")) {
            return new BeltException.Conflict(ClientProblem.EXISTS, said)
                    .withDetail(
                            "belt pauses a container during a backup of its volume; run the command again afterward")
                    .withRemedy("belt volume ls");
        }
        return switch (status) {
            case 400 -> new BeltException.InvalidInput(ClientProblem.REFUSED, said);
            case 401, 403 -> new BeltException.MissingCredentials(ClientProblem.NOT_LET_IN, said);
            case 404 ->
                    message.equals(NO_ROUTE)
                            ? new BeltException.NotFound(
                                            ClientProblem.NOT_UNDERSTOOD,
                                            place
                                                    + " does not support this request: upgrade the cluster first")
                                    .withRemedy("belt upgrade")
                            : new BeltException.NotFound(ClientProblem.NOT_FOUND, said);
            case 409 ->
                    new BeltException.Conflict(
                            said.contains(OUT_OF_SEQUENCE) || said.contains(Finding.AROSE)
                                    ? ClientProblem.CONFLICT
                                    : ClientProblem.EXISTS,
                            said);
            case 503 ->
                    new BeltException.Unreachable(
                            leaderless ? ClientProblem.NO_LEADER : ClientProblem.UNAVAILABLE,
                            place + ": " + said);
            default -> of(said, place, leaderless);
        };
    }

    /// Whether a node refused a request about the cluster because it is no manager.
    static boolean isNoManager(BeltException.Unreachable problem) {
        return String.valueOf(problem.getMessage()).contains("This node is not a swarm manager");
    }

    /// Whether an error means that the node serves no request about the cluster now.
    static boolean cannotDecide(int status, byte[] body) {
        return of(status, body, "") instanceof BeltException.Unreachable problem
                && (problem.code() == ClientProblem.NO_LEADER || isNoManager(problem));
    }

    /// Whether a join outlasted its request and continues in the background.
    static boolean isJoinPending(BeltException problem) {
        return String.valueOf(problem.getMessage())
                .contains("The attempt to join the swarm will continue");
    }

    /// Whether an update was refused because the object has a newer version.
    static boolean isOutOfSequence(BeltException.Conflict problem) {
        return String.valueOf(problem.getMessage()).contains(OUT_OF_SEQUENCE);
    }

    private static BeltException of(String said, String place, boolean leaderless) {
        if (said.contains(OUT_OF_SEQUENCE)) {
            return new BeltException.Conflict(ClientProblem.CONFLICT, said);
        }
        return leaderless
                ? new BeltException.Unreachable(ClientProblem.NO_LEADER, place + ": " + said)
                : new BeltException.OperationFailed(ClientProblem.FAILED, said);
    }

    private static String message(byte[] body) {
        try {
            return JsonObject.parse(body).text("message");
        } catch (IOException _) {
            return new String(body, StandardCharsets.UTF_8).strip();
        }
    }
}
