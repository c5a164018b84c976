package belt.http.server;

import belt.core.BeltException;
import java.util.Map;

/// Maps failures of other modules to Docker's responses: the category determines the status, and the gRPC prefix of
/// SwarmKit's texts.
final class StatusOf {
    /// Codes whose status in Docker differs from their category's, from modules that this one does not import.
    private static final Map<String, Integer> SPECIAL =
            Map.of(
                    "control.predefined-network",
                    403,
                    "control.not-attachable",
                    403,
                    "control.out-of-sequence",
                    500,
                    "control.unsupported",
                    501,
                    "pki.external-ca",
                    400,
                    "store.not-leader",
                    500,
                    "store.no-leader",
                    500,
                    "store.log-closed",
                    500);

    private StatusOf() {}

    static int problem(BeltException e) {
        Integer special = SPECIAL.get(e.code().id());
        return special != null ? special : category(e);
    }

    private static int category(BeltException e) {
        return switch (e) {
            case BeltException.InvalidInput _, BeltException.Refused _ -> 400;
            case BeltException.MissingCredentials _ -> 401;
            case BeltException.NotFound _ -> 404;
            case BeltException.Conflict _ -> 409;
            case BeltException.Unreachable _ -> 503;
            case BeltException.OperationFailed _,
                    BeltException.PartlyFailed _,
                    BeltException.StillRunning _,
                    BeltException.Bug _ ->
                    500;
        };
    }

    static String text(BeltException e) {
        String message = String.valueOf(e.getMessage());
        return e.detail().map(detail -> message + ": " + detail).orElse(message);
    }
}
