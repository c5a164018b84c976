package belt.provider.exec;

import belt.core.json.JsonObject;

/// A provider's response to a request.
sealed interface Answer {
    /// The request succeeded.
    record Result(JsonObject fields) implements Answer {}

    /// The request failed, with the reason: `kind`, `message`, `detail`, `retryAfterSeconds`.
    record Declined(JsonObject error) implements Answer {}

    /// Parses a response.
    ///
    /// @throws ProtocolException unless it has exactly one of `result` and `error`
    static Answer of(JsonObject line) {
        boolean error = line.has("error");
        if (error == line.has("result")) {
            throw new ProtocolException(
                    "answered with "
                            + (error ? "both" : "neither")
                            + " a result "
                            + (error ? "and" : "nor")
                            + " an error");
        }
        String at = error ? "error" : "result";
        JsonObject value = Messages.of(at, line.find(at));
        return error ? new Declined(value) : new Result(value);
    }
}
