package belt.http.relay;

import belt.http.server.ApiVersion;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;

/// The engine, for a route that asks it in a client's place.
public record EngineForClient(Engine engine, Exchange client) {
    private static final String CREDENTIALS = "X-Registry-Auth";

    /// A target with the API version in which the client understands the response. Without one the engine answers in its
    /// newest, which lacks members that older clients read.
    public String versioned(String target) {
        try {
            return "/v" + engine.versions().nearest(client.version()) + target;
        } catch (IOException | ApiError e) {
            return target; // the request itself reports what is wrong with the engine
        }
    }

    /// As {@link Engine#get}, with the client's credentials for a registry if it sent any.
    public Engine.Answer getWithCredentials(String target) throws IOException {
        var head = new RequestHead("GET", target);
        String credentials = client.header(CREDENTIALS);
        return Engine.ask(
                engine.connect(),
                credentials == null ? head : head.header(CREDENTIALS, credentials),
                null);
    }

    /// @throws ApiError 400 if the engine is too old for the query of the client's request
    public void requireSupportedQuery() throws IOException {
        ApiVersion known = engine.versions().newest();
        if (known.compareTo(client.version()) < 0) {
            var _ = OlderEngineQuery.translate(client, known);
        }
    }
}
