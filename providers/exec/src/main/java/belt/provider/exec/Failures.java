package belt.provider.exec;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.provider.ProviderProblem;

/// Maps a provider's failures to belt's.
final class Failures {
    private Failures() {}

    /// An error response, by its kind.
    static BeltException of(String provider, JsonObject error) {
        String kind = Messages.requireText(error, "kind");
        String message =
                "provider "
                        + provider
                        + ": "
                        + StderrTail.shortened(Messages.requireText(error, "message"));
        BeltException problem =
                switch (kind) {
                    case "auth" ->
                            new BeltException.MissingCredentials(
                                    ProviderProblem.CREDENTIALS, message);
                    case "quota" -> new BeltException.Refused(ProviderProblem.QUOTA, message);
                    case "rate" ->
                            new BeltException.Unreachable(ProviderProblem.RATE_LIMITED, message);
                    case "not-found" ->
                            new BeltException.NotFound(ProviderProblem.NOT_FOUND, message);
                    case "invalid" -> new BeltException.InvalidInput(ExecProblem.REFUSED, message);
                    case "unavailable" ->
                            new BeltException.Unreachable(ProviderProblem.UNAVAILABLE, message);
                    case "outcome-unknown" ->
                            new BeltException.Unreachable(ProviderProblem.OUTCOME_UNKNOWN, message);
                    case "not-ours" -> new BeltException.Refused(ProviderProblem.NOT_OURS, message);
                    case "not-supported" ->
                            new BeltException.Refused(ProviderProblem.NOT_SUPPORTED, message);
                    case "still-has-machines" ->
                            new BeltException.Refused(ProviderProblem.STILL_HAS_MACHINES, message);
                    case "failed" -> new BeltException.OperationFailed(ExecProblem.FAILED, message);
                    default ->
                            throw new ProtocolException(
                                    "sent an unknown " + error.placeOf() + ".kind: " + kind);
                };
        String detail = StderrTail.shortened(error.text("detail"));
        return detail.isEmpty() ? problem : problem.withDetail(detail);
    }

    /// The end of the process before the response.
    static BeltException of(
            String provider, Request request, RpcClient.Gone gone, String lastWords) {
        String message = "provider " + provider + " " + gone.what() + " during " + request;
        BeltException problem;
        if (request.changes() && gone.wasSent()) {
            problem = new BeltException.Unreachable(ProviderProblem.OUTCOME_UNKNOWN, message);
        } else if (gone.isProtocolError()) {
            problem = new BeltException.Unreachable(ExecProblem.BROKEN, message);
        } else {
            problem = new BeltException.Unreachable(ProviderProblem.UNAVAILABLE, message);
        }
        return problem.withDetail(lastWords);
    }

    /// An invalid response to a request.
    static BeltException of(String provider, Request request, ProtocolException violation) {
        String message =
                "provider " + provider + " " + violation.what() + " in response to " + request;
        return request.changes()
                ? new BeltException.Unreachable(ProviderProblem.OUTCOME_UNKNOWN, message, violation)
                : new BeltException.Unreachable(ExecProblem.BROKEN, message, violation);
    }
}
