package belt.http.server;

import belt.http.json.JsonBodies;

/// The body of every error response.
final class ErrorBody {
    private ErrorBody() {}

    static byte[] of(String message) {
        return JsonBodies.bytes(json -> json.object(o -> o.text("message", message)));
    }
}
