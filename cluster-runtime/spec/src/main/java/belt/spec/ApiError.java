package belt.spec;

/// An error response: a status and the text of `{"message": …}`. The server converts it to that JSON, and the client's
/// preflight check to the exception that this response would cause.
public final class ApiError extends RuntimeException {
    private final int status;

    /// @param status the HTTP status, 400 to 599
    /// @param message the exact text sent to the client
    public ApiError(int status, String message) {
        super(message);
        this.status = status;
    }

    /// 400, for invalid requests.
    public static ApiError badRequest(String message) {
        return new ApiError(400, message);
    }

    /// 404, for missing objects.
    public static ApiError notFound(String message) {
        return new ApiError(404, message);
    }

    /// 503, for requests that this node cannot serve at the moment.
    public static ApiError unavailable(String message) {
        return new ApiError(503, message);
    }

    /// The HTTP status.
    public int status() {
        return status;
    }

    /// The text for the client.
    public String text() {
        return String.valueOf(getMessage());
    }
}
