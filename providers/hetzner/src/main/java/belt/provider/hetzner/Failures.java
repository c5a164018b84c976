package belt.provider.hetzner;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.provider.ProviderProblem;

/// Maps Hetzner's errors to belt's.
final class Failures {
    private Failures() {}

    /// @param call `POST /servers`
    /// @param error empty if the answer had none
    static BeltException of(String call, int status, JsonObject error) {
        String code = error.text("code");
        String what = "Hetzner responded to " + call + " with " + (code.isEmpty() ? status : code);
        BeltException failure =
                switch (code) {
                    case "unauthorized" ->
                            new BeltException.MissingCredentials(
                                    ProviderProblem.CREDENTIALS, "Hetzner rejected the token");
                    case "token_readonly", "forbidden" ->
                            new BeltException.MissingCredentials(
                                    ProviderProblem.CREDENTIALS,
                                    "the token lacks permission for " + call);
                    case "not_found" -> new BeltException.NotFound(ProviderProblem.NOT_FOUND, what);
                    case "rate_limit_exceeded" ->
                            new BeltException.Unreachable(ProviderProblem.RATE_LIMITED, what);
                    case "resource_limit_exceeded" ->
                            new BeltException.Refused(
                                    ProviderProblem.QUOTA,
                                    "the Hetzner project has reached a resource limit");
                    case "resource_unavailable", "placement_error", "maintenance" ->
                            new BeltException.Refused(HetznerProblem.SOLD_OUT, what);
                    case "placement_group_member_limit_reached" ->
                            new BeltException.Refused(HetznerProblem.GROUP_FULL, what);
                    case "uniqueness_error" ->
                            new BeltException.Conflict(HetznerProblem.NAME_TAKEN, what);
                    case "conflict", "locked", "resource_in_use" ->
                            new BeltException.Conflict(HetznerProblem.BUSY, what);
                    default ->
                            status >= 500
                                    ? new BeltException.Unreachable(
                                            ProviderProblem.UNAVAILABLE, what)
                                    : code.isEmpty()
                                            ? new BeltException.OperationFailed(
                                                    HetznerProblem.ANSWER, what)
                                            : new BeltException.InvalidInput(
                                                    HetznerProblem.REFUSED, what);
                };
        return error.has("message") ? failure.withDetail(error.text("message")) : failure;
    }

    /// The error of an action that Hetzner had accepted.
    static BeltException ofAction(JsonObject action) {
        BeltException mapped = of(action.text("command"), 0, action.object("error"));
        return mapped instanceof BeltException.Refused
                ? mapped
                : new BeltException.OperationFailed(HetznerProblem.ACTION_FAILED, describe(action));
    }

    static String describe(JsonObject action) {
        JsonObject error = action.object("error");
        return "Hetzner's action "
                + action.text("command")
                + " failed: "
                + error.text("message")
                + " ("
                + error.text("code")
                + ")";
    }
}
