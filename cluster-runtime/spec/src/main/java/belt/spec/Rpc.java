package belt.spec;

/// Errors with the prefix of SwarmKit's managers, which scripts match.
public final class Rpc {
    private Rpc() {}

    /// 400.
    public static ApiError invalidArgument(String text) {
        return new ApiError(400, "rpc error: code = InvalidArgument desc = " + text);
    }

    /// 501.
    public static ApiError unimplemented(String text) {
        return new ApiError(501, "rpc error: code = Unimplemented desc = " + text);
    }

    /// 503. Retrying may help.
    public static ApiError unavailable(String text) {
        return new ApiError(503, "rpc error: code = Unavailable desc = " + text);
    }

    /// 500, for errors that have no code in SwarmKit.
    public static ApiError unknown(String text) {
        return new ApiError(500, "rpc error: code = Unknown desc = " + text);
    }
}
