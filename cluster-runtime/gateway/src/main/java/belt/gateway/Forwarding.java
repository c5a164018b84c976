package belt.gateway;

import belt.http.relay.RemoteEngine;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;

/// Passes a request on to one engine, with its streams.
final class Forwarding {
    private Forwarding() {}

    /// @param path without a version
    /// @param query raw
    /// @throws ApiError 503 if the engine does not answer
    static void to(Member member, Exchange exchange, String path, String query)
            throws IOException, InterruptedException {
        try {
            member.engine()
                    .forward(exchange, member.target(exchange.version(), path + Target.raw(query)));
        } catch (RemoteEngine.Silent e) {
            member.failed(e);
            throw broken(member, e);
        } catch (IOException e) {
            if (member.trouble().isPresent()) {
                throw broken(member, e);
            }
            throw e;
        }
    }

    /// What a client gets if its container's node fails.
    static ApiError broken(Member member, IOException e) {
        return e instanceof Member.Refusal refusal
                ? new ApiError(refusal.status(), String.valueOf(refusal.getMessage()))
                : ApiError.unavailable("node " + member.name() + ": " + e.getMessage());
    }
}
